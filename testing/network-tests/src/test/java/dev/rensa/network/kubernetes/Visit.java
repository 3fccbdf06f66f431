package dev.rensa.network.kubernetes;

import java.util.List;
import java.util.stream.Stream;

/** What a customer does at a till. Customers earn and spend in turn, and always earn more. */
record Visit(int till, int number, boolean showsCard) {

    /** The order's number, which is also its idempotency key and its memo. */
    String key() {
        return Sale.PREFIX + till + "-" + number;
    }

    long spent() {
        return number % 2 == 0 ? 0 : 1 + number % 11;
    }

    /** With a card, spending earns a point too. */
    long earned() {
        if (spent() == 0) {
            return 20L + number % 7;
        }
        return showsCard ? 1 : 0;
    }

    /** Whether the till undoes the sale at once. */
    boolean isUndone() {
        return showsCard && number % 10 == 9;
    }

    List<Sale> sales() {
        return Stream.of(
                        new Sale(key(), "redeem", spent()),
                        new Sale(key(), "issue", earned()),
                        new Sale(key(), "refund", isUndone() ? spent() : 0),
                        new Sale(key(), "revoke", isUndone() ? earned() : 0))
                .filter(sale -> sale.points() > 0)
                .toList();
    }
}
