package dev.rensa.client.view;

import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.time.Instant;

/**
 * The balance of a wallet at some time.
 *
 * @param json the wallet's whole answer
 */
public record DatedBalance(JsonObject json) {

    /** The balance with the symbol of its asset or of the coin. */
    public Quantity quantity() {
        return Quantity.of(json.text("quantity"), json.text("symbol"));
    }

    /** The balance in coins. It throws {@link IllegalStateException} for the balance of an asset. */
    public Coins coins() {
        if (json.has("asset")) {
            throw new IllegalStateException(quantity() + " is not an amount of coins");
        }
        return Coins.ofMon(json.number("amount"));
    }

    /** The moment of the balance. It is earlier than the requested one if that has not come yet. */
    public Instant time() {
        return json.instant("timeMillis");
    }

    /** Whether the figure can no longer change. */
    public boolean isSettled() {
        return json.flag("settled");
    }
}
