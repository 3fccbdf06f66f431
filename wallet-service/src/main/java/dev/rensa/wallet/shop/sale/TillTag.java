package dev.rensa.wallet.shop.sale;

/**
 * Names the till of a redemption in the milliseconds of its deadline. The memo cannot name it, because shops compare
 * that with their order numbers. A tag only chooses among the tills of one shop, and two of them may share it. Blocks
 * contain it, so it must never change.
 */
public final class TillTag {

    private static final int TAGS = 1_000;

    private TillTag() {}

    /** The latest time up to a deadline that has the tag of a till. */
    static long on(long deadlineMillis, String till) {
        return deadlineMillis - Math.floorMod(deadlineMillis - till.hashCode(), TAGS);
    }

    public static boolean isOn(long deadlineMillis, String till) {
        return on(deadlineMillis, till) == deadlineMillis;
    }
}
