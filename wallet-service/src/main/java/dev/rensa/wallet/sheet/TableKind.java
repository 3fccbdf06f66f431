package dev.rensa.wallet.sheet;

import dev.rensa.wallet.sheet.Columns.Heading;
import java.util.List;
import java.util.Set;

/** What a table lists. That decides which columns it has. */
public enum TableKind {
    COINS(Columns.AMOUNT, Columns.COINS, Columns.FEE, Columns.MEMO, Columns.RECIPIENT),
    /** Its column {@code quantity} is read as {@link Columns#COINS}. */
    ASSET(Columns.AMOUNT, Columns.COINS, Columns.FEE, Columns.LAST_DAY, Columns.MEMO, Columns.RECIPIENT),
    /** The balances of an asset that another system has exported. The customer is the recipient. */
    CUSTOMERS(Columns.AMOUNT, Columns.COINS, Columns.LAST_DAY, Columns.MEMO, Columns.NAME, Columns.RECIPIENT);

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<String> columns;

    TableKind(String... columns) {
        this.columns = Set.of(columns);
    }

    boolean has(String column) {
        return columns.contains(column);
    }

    /** The names of its usual columns, for messages. */
    String names() {
        return switch (this) {
            case COINS -> "[amount, coins, fee, memo, recipient]";
            case ASSET -> "[amount, lastDay, memo, quantity, recipient]";
            case CUSTOMERS -> "[balance, customer, lastDay, memo, name]";
        };
    }

    /** The heading of the column that every table has. */
    String key() {
        return this == CUSTOMERS ? "customer" : Columns.RECIPIENT;
    }

    Heading heading(String cell) {
        return switch (this) {
            case COINS -> Heading.of(cell);
            case ASSET -> Heading.ofAsset(cell);
            case CUSTOMERS -> Heading.ofCustomers(cell);
        };
    }

    /** Whether these cells name the columns. A title may have the word for a customer, but names no amounts. */
    boolean isHead(List<String> cells) {
        boolean namesRecipient = cells.stream().map(Heading::of).anyMatch(Heading::namesRecipient);
        return namesRecipient
                || (this == CUSTOMERS
                        && cells.stream().map(Heading::ofCustomers).anyMatch(Heading::namesRecipient)
                        && cells.stream().map(Heading::ofCustomers).anyMatch(Heading::namesNumbers));
    }
}
