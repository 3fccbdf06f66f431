package dev.rensa.client.view;

import dev.rensa.client.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A payment that needs a second person.
 *
 * @param json the wallet's whole answer
 */
public record PaymentApproval(JsonObject json) {

    /** Its id, which is not that of the payment. */
    public String id() {
        return json.text("id");
    }

    /** The wallet that would pay. */
    public String walletId() {
        return json.text("walletId");
    }

    /** Its state, such as {@code awaiting-approval}, {@code approved} or {@code refused}. */
    public String state() {
        return json.text("state");
    }

    /** What it would do with assets; empty for a payment of coins. */
    public List<OperationDetails> operations() {
        return json.list("operations", OperationDetails::new);
    }

    /** The idempotency key of the request, if it had one. */
    public Optional<String> idempotencyKey() {
        return json.findText("idempotencyKey");
    }

    /** The reference of its order. */
    public Optional<String> reference() {
        return json.findText("reference");
    }

    /** A text of its order's metadata. */
    public Optional<String> metadata(String name) {
        return json.findObject("metadata").flatMap(metadata -> metadata.findText(name));
    }

    /** Who asked for the payment. */
    public String requestedBy() {
        return json.text("requestedBy");
    }

    /** Who decided, if somebody has. */
    public Optional<String> decidedBy() {
        return json.findText("decidedBy");
    }

    /** The payment that it has become. */
    public Optional<String> paymentId() {
        return json.findText("transferId");
    }

    /** When it was requested. */
    public Instant createdAt() {
        return json.instant("createdAtMillis");
    }
}
