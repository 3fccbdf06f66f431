package dev.rensa.protocol.api.asset;

import java.util.List;

/**
 * The statement of an asset for a period of days. Opening outstanding + issued − redeemed − expired is the closing
 * outstanding.
 *
 * @param closed whether a final block is dated after the period. The figures never change then. Otherwise they are
 *     those up to {@code timeMillis}
 * @param opening the totals when the first day begins
 * @param closing the totals at the end of the last day
 * @param issued during the period, like {@code redeemed} and {@code expired}
 * @param shops the redemptions of the period per shop, the largest first
 * @param unlisted the part of {@code redeemed} that {@code shops} lacks, because the list is limited or the node started
 *     from a snapshot. A {@link ShopsPage} has the shops beyond the limit
 * @param height of the block that this was read at
 * @param timeMillis the ledger time that this was read at
 */
public record StatementView(
        String asset,
        DefinitionView definition,
        String from,
        String to,
        boolean closed,
        TotalsView opening,
        TotalsView closing,
        long issued,
        long redeemed,
        long expired,
        List<ShopView> shops,
        long unlisted,
        long height,
        long timeMillis) {

    /** What holders redeemed at one shop. */
    public record ShopView(String shop, long redeemed) {}
}
