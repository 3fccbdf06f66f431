package dev.rensa.wallet.shop.sale.totals;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.shop.sale.Seller;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;

/**
 * One day of one asset at a till, or at all tills of a shop if the seller is no till. It has 23 or 25 hours when summer
 * time begins or ends. Sums are kept by the asset's hours, so it begins at the first of those that is not too early.
 *
 * @param begins the hour of the day at which it begins, from 0 to 23
 * @param zone of the day and that hour
 */
public record TillDay(BlockHash network, Seller seller, AssetDefinition asset, Day day, int begins, ZoneId zone) {

    static final int HOURS = 24;
    static final long HOUR_MILLIS = 3_600_000;

    /** A day in the asset's own offset from UTC. */
    public TillDay(BlockHash network, Seller seller, AssetDefinition asset, Day day, int begins) {
        this(network, seller, asset, day, begins, asset.offset());
    }

    /** The day that contains a time. */
    public static Day dayAt(AssetDefinition asset, long millis, int begins, ZoneId zone) {
        long day = LocalDate.ofInstant(Instant.ofEpochMilli(millis), zone).toEpochDay();
        boolean hasBegun = firstHour(asset, day, begins, zone) <= hourAt(asset, millis);
        return new Day(Math.clamp(hasBegun ? day : day - 1, 0, Day.LAST.number()));
    }

    /** Hours are counted from the beginning of the asset's day 0. */
    static int hourAt(AssetDefinition asset, long millis) {
        Day day = asset.dayAt(millis);
        return day.number() * HOURS + (int) ((millis - asset.startMillis(day)) / HOUR_MILLIS);
    }

    private static int firstHour(AssetDefinition asset, long day, int begins, ZoneId zone) {
        long millis = LocalDate.ofEpochDay(day)
                .atTime(begins, 0)
                .atZone(zone)
                .toInstant()
                .toEpochMilli();
        return (int) Math.max(0, Math.ceilDiv(millis - asset.startMillis(new Day(0)), HOUR_MILLIS));
    }

    public int firstHour() {
        return firstHour(asset, day.number(), begins, zone);
    }

    public int lastHour() {
        return firstHour(asset, day.number() + 1L, begins, zone) - 1;
    }

    /** The number of the asset's day in which it begins. */
    public int firstAssetDay() {
        return firstHour() / HOURS;
    }

    public long fromMillis() {
        return startMillis(firstHour());
    }

    /** The first millisecond after it. */
    public long untilMillis() {
        return startMillis(lastHour() + 1);
    }

    private long startMillis(int hour) {
        return asset.startMillis(new Day(0)) + hour * HOUR_MILLIS;
    }

    boolean hasHour(int hour) {
        return hour >= firstHour() && hour <= lastHour();
    }

    boolean hasTill(String till) {
        return !seller.isTill() || seller.till().equals(till);
    }
}
