package dev.rensa.wallet.asset;

import dev.rensa.protocol.asset.AssetTotals;
import dev.rensa.protocol.asset.Day;

/**
 * The values that a requested operation has where the wallet decides later. Request hashes and the column
 * {@code operations} contain them, so they must never change.
 */
public final class Placeholders {

    /** The lot of a transfer, a redemption, a reclaim or a refund. The wallet chooses the real ones. */
    public static final Day NO_LOT = Day.NEVER;

    /** The last day of an issue that is to get the default validity of its asset. No request can name this day. */
    public static final Day DEFAULT_LAST_DAY = new Day(0);

    /** The last day of held points whose lot the wallet chooses. No request can name this day. */
    public static final Day ANY_LOT = DEFAULT_LAST_DAY;

    /** The salt of a hold in the hash of its request. The preparer draws the real one. */
    public static final long NO_SALT = 0;

    /** The amount of a reclaim that takes all unexpired lots. */
    public static final long EVERYTHING = Long.MAX_VALUE;

    /** The totals of a {@code certify}. The planner fills in the real ones. */
    public static final AssetTotals NO_TOTALS = AssetTotals.ZERO;

    private Placeholders() {}
}
