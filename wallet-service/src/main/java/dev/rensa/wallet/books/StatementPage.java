package dev.rensa.wallet.books;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Some rows of a statement, oldest first. The balances are those of the whole period.
 *
 * @param next null on the last page
 */
public record StatementPage(
        long opening,
        long closing,
        long openingHeld,
        long closingHeld,
        BookEnd end,
        List<StatementRow> rows,
        @Nullable StatementCursor next) {}
