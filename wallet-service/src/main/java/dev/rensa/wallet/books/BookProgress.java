package dev.rensa.wallet.books;

import org.jspecify.annotations.Nullable;

/**
 * How far the books are written.
 *
 * @param token changes with every write
 * @param searched the last older block that was read for accounts that came later; null without a search
 * @param hasOpenings whether any account has got {@link OpeningBalances}
 */
public record BookProgress(
        long token, BookBlock tip, @Nullable BookBlock searched, boolean hasOpenings) {}
