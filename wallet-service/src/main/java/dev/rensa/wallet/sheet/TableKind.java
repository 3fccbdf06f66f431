package dev.rensa.wallet.sheet;

import java.util.List;
import java.util.Set;

/** What a table lists. That decides which columns it has. */
public enum TableKind {
    COINS(Columns.AMOUNT, Columns.COINS, Columns.FEE, Columns.MEMO, Columns.RECIPIENT),
    /** Its column {@code quantity} is read as {@link Columns#COINS}. */
    ASSET(Columns.AMOUNT, Columns.COINS, Columns.FEE, Columns.LAST_DAY, Columns.MEMO, Columns.RECIPIENT),
    /** The balances of an asset that another system has exported. The customer is the recipient. */
    CUSTOMERS(Columns.COINS, Columns.LAST_DAY, Columns.MEMO, Columns.NAME, Columns.RECIPIENT);

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<String> columns;

    TableKind(String... columns) {
        this.columns = Set.of(columns);
    }

    boolean has(String column) {
        return columns.contains(column);
    }

    /** The names of its usual columns, for messages. */
    List<String> names() {
        return columns.stream()
                .filter(column -> this == COINS || !column.equals(Columns.FEE))
                .map(this::nameOf)
                .sorted()
                .toList();
    }

    /** What the manual calls a column. */
    public String nameOf(String column) {
        if (column.equals(Columns.COINS) && this != COINS) {
            return this == ASSET ? "quantity" : "balance";
        }
        return column.equals(Columns.RECIPIENT) && this == CUSTOMERS ? "customer" : column;
    }
}
