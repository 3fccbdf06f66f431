package dev.rensa.explorer.index;

import dev.rensa.protocol.crypto.PublicKey;
import org.jspecify.annotations.Nullable;

/**
 * Selects entries of an account.
 *
 * @param coins whether to list what it sent, the coins that it received, also from holds, and its rewards
 * @param assets whether to list the transactions whose operations name it
 * @param symbol of the only asset; null for all
 * @param memo the whole memo of a transfer or an operation, with or without the marks of a sale
 * @param fromHeight included, like {@code toHeight}
 */
public record EntryFilter(
        boolean coins,
        boolean assets,
        @Nullable String symbol,
        @Nullable String memo,
        @Nullable PublicKey counterparty,
        long fromHeight,
        long toHeight) {

    /** Above every height that the index can hold. */
    public static final long HIGHEST = 1L << 44;

    public static final EntryFilter COINS = new EntryFilter(true, false, null, null, null, 0, HIGHEST);
    public static final EntryFilter ASSETS = new EntryFilter(false, true, null, null, null, 0, HIGHEST);
    public static final EntryFilter EVERYTHING = new EntryFilter(true, true, null, null, null, 0, HIGHEST);

    public static EntryFilter ofAsset(String symbol) {
        return new EntryFilter(false, true, symbol, null, null, 0, HIGHEST);
    }

    public EntryFilter with(@Nullable String wholeMemo, @Nullable PublicKey other) {
        return new EntryFilter(coins, assets, symbol, wholeMemo, other, fromHeight, toHeight);
    }

    public EntryFilter between(long lowest, long highest) {
        return new EntryFilter(coins, assets, symbol, memo, counterparty, lowest, highest);
    }
}
