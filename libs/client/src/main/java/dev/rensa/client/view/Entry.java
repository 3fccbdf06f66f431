package dev.rensa.client.view;

import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One change of one account, in the coin or in one asset, whoever has signed it. Every quantity is signed, and has the
 * symbol of the coin or of the asset.
 *
 * @param json the wallet's whole answer
 */
public record Entry(JsonObject json) {

    /** Its id. Book each id once. */
    public String id() {
        return json.text("id");
    }

    /** In the event {@code entry.reversed}, the id of the entry that the ledger has lost. The quantities are opposite. */
    public Optional<String> reverses() {
        return json.findText("reverses");
    }

    /** The wallet that has the account. */
    public String walletId() {
        return json.text("walletId");
    }

    /** The index of the account. */
    public int account() {
        return json.integer("account");
    }

    /** The address of the account. */
    public String address() {
        return json.text("address");
    }

    /** When it happened. */
    public Instant time() {
        return json.instant("atMillis");
    }

    /** Its kind, such as {@code payment}, {@code fee}, {@code redeem}, {@code hold}, {@code take} or {@code expiry}. */
    public String kind() {
        return json.text("kind");
    }

    /** The change of what the account can spend. */
    public Quantity change() {
        return quantity("quantity");
    }

    /** The change of what the account has on hold. */
    public Quantity heldChange() {
        return quantity("heldQuantity");
    }

    /** What the account has gained or lost: the sum of {@link #change} and {@link #heldChange}. */
    public Quantity netChange() {
        return quantity("netQuantity");
    }

    /** The other address, if there is one. */
    public Optional<String> counterparty() {
        return json.findText("counterparty");
    }

    /** The memo, which may be empty. */
    public String memo() {
        return json.findText("memo").orElse("");
    }

    /** The last day of its lot; empty for what never expires. */
    public Optional<LocalDate> lastDay() {
        return json.findText("lastDay").map(LocalDate::parse);
    }

    /** The height of its block; empty for an expiry at the end of a day. */
    public OptionalLong height() {
        return json.findNumber("height");
    }

    /** The id of its transaction, if a transaction caused it. */
    public Optional<String> transactionId() {
        return json.findText("transactionId");
    }

    /** The id of the hold that it belongs to. */
    public Optional<String> holdId() {
        return json.findText("hold");
    }

    /** The id of the {@link Payment} that caused it, if this wallet service sent that. */
    public Optional<String> paymentId() {
        return json.findText("transferId");
    }

    /** The private reference of that payment. */
    public Optional<String> reference() {
        return json.findText("reference");
    }

    /** The private metadata of that payment. */
    public JsonObject metadata() {
        return json.findObject("metadata").orElse(JsonObject.EMPTY);
    }

    /** Whether its block is final. */
    public boolean isFinal() {
        return json.flag("final");
    }

    private Quantity quantity(String field) {
        return Quantity.of(json.text(field), json.text("symbol"));
    }
}
