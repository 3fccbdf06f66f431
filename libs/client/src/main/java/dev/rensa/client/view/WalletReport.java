package dev.rensa.client.view;

import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.time.Instant;
import java.util.Optional;

/**
 * The statement of a wallet for the coin or one asset. The opening balance and the rows of all pages add up to the
 * closing balance. Every quantity has the symbol of the asset or of the coin.
 *
 * @param rows the first page of the changes, oldest first
 */
public record WalletReport(Page<Row> rows) {

    /**
     * One change of the balance.
     *
     * @param json all its fields
     * @param symbol of the asset or the coin
     */
    public record Row(JsonObject json, String symbol) {

        /** When it happened. */
        public Instant time() {
            return json.instant("atMillis");
        }

        /** Its kind, such as {@code payment}, {@code fee}, {@code issue}, {@code redeem} or {@code expiry}. */
        public String kind() {
            return json.text("kind");
        }

        /** The change; negative if the balance fell. */
        public Quantity change() {
            return Quantity.of(json.text("quantity"), symbol);
        }

        /** The balance after it. */
        public Quantity balance() {
            return Quantity.of(json.object("balance").text("quantity"), symbol);
        }

        /** The other address, if there is one. */
        public Optional<String> counterparty() {
            return json.findText("counterparty");
        }

        /** The memo, which may be empty. */
        public String memo() {
            return json.text("memo");
        }

        /** The id of its transaction, if a transaction caused it. */
        public Optional<String> transactionId() {
            return json.findText("transactionId");
        }
    }

    /** The balance when the period begins. */
    public Quantity opening() {
        return balance("opening");
    }

    /** The balance when it ends, or now if it has not ended. */
    public Quantity closing() {
        return balance("closing");
    }

    /** Whether the statement can no longer change. */
    public boolean isSettled() {
        return json().flag("settled");
    }

    /** The wallet's whole answer, with the first page of rows. */
    public JsonObject json() {
        return rows.json();
    }

    private Quantity balance(String field) {
        return Quantity.of(json().object(field).text("quantity"), json().text("symbol"));
    }
}
