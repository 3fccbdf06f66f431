package dev.rensa.wallet.shop.sale.totals;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.shop.sale.Seller;

/**
 * 24 hours of one asset at a till, or at all tills of a shop if the seller is no till.
 *
 * @param begins the hour of the day at which they begin, from 0 to 23
 */
public record TillDay(BlockHash network, Seller seller, AssetDefinition asset, Day day, int begins) {

    static final int HOURS = 24;
    static final long HOUR_MILLIS = 3_600_000;

    /** The day whose 24 hours contain a time. */
    public static Day dayAt(AssetDefinition asset, long millis, int begins) {
        return asset.dayAt(millis - begins * HOUR_MILLIS);
    }

    /** Hours are counted from the beginning of the asset's day 0. */
    static int hourAt(AssetDefinition asset, long millis) {
        Day day = asset.dayAt(millis);
        return day.number() * HOURS + (int) ((millis - asset.startMillis(day)) / HOUR_MILLIS);
    }

    public int firstHour() {
        return day.number() * HOURS + begins;
    }

    public int lastHour() {
        return firstHour() + HOURS - 1;
    }

    public long fromMillis() {
        return asset.startMillis(day) + begins * HOUR_MILLIS;
    }

    /** The first millisecond after it. */
    public long untilMillis() {
        return fromMillis() + HOURS * HOUR_MILLIS;
    }

    boolean hasHour(int hour) {
        return hour >= firstHour() && hour <= lastHour();
    }

    boolean hasTill(String till) {
        return !seller.isTill() || seller.till().equals(till);
    }
}
