package dev.rensa.protocol.api.asset;

import java.util.List;

/**
 * The figures of an asset day by day.
 *
 * @param opening the totals when the day {@code from} begins
 * @param days the days from {@code from} to {@code to} on which any figure is not 0
 */
public record AssetDaysView(
        String asset, String from, String to, String today, TotalsView opening, List<DayFigures> days) {

    /**
     * One day.
     *
     * @param issued less {@code revoked}
     * @param redeemed less {@code refunded}
     * @param due what expired at the end of this day, or will expire unless it is redeemed first
     */
    public record DayFigures(String day, long issued, long redeemed, long due, long refunded, long revoked) {}
}
