package dev.rensa.client.event;

import dev.rensa.client.amount.Coins;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.Entry;
import dev.rensa.client.view.OperationDetails;
import dev.rensa.client.view.PaymentState;
import java.util.List;
import java.util.Optional;

/**
 * An entry, a step of a sent or received payment, or a gap in the stream.
 *
 * @param id from a stream, the position at which to resume. From a webhook, the id that is the same in every attempt
 * @param json all its fields
 */
public record RensaEvent(String id, JsonObject json) {

    static final String GAP = "gap";

    /** The subject and the new state, such as {@code received.final} or {@code asset-transfer.failed}; or {@code gap}. */
    public String type() {
        return json.text("type");
    }

    /**
     * Whether events may be missing before this point, because the wallet's database was restored or does not know the
     * position. Reload what you keep from the lists. A gap has none of the following fields.
     */
    public boolean isGap() {
        return type().equals(GAP);
    }

    /** The entry of {@code entry.final} or {@code entry.reversed}; empty for other types. */
    public Optional<Entry> entry() {
        return type().startsWith("entry.") ? Optional.of(new Entry(json)) : Optional.empty();
    }

    /** The digest of the proposal in an event {@code proposal}; empty for other types. */
    public Optional<String> proposalDigest() {
        return type().startsWith("proposal.") ? json.findText("digest") : Optional.empty();
    }

    /** Whether a wallet received this payment, in coins or in assets. */
    public boolean isReceived() {
        return type().startsWith("received.") || type().startsWith("asset-received.");
    }

    /** Its number in the wallet's log. Webhooks can arrive in another order. */
    public long sequence() {
        return json.number("sequence");
    }

    /** The wallet that sent or received the payment. */
    public String walletId() {
        return json.text("walletId");
    }

    /** The id of the sent or received payment. */
    public String paymentId() {
        return json.findText("transferId").orElseGet(() -> json.text("id"));
    }

    /**
     * Names the request behind a received payment, if the same wallet service sent it. Unlike {@link #paymentId}, it stays
     * the same when the request is paid again after a restore of the ledger.
     */
    public Optional<String> requestId() {
        return json.findText("requestId");
    }

    /** The state that the payment came to; {@code UNKNOWN} for a gap. */
    public PaymentState state() {
        return PaymentState.of(json.findText("state").orElse(""));
    }

    /** The address that paid; empty for a mining reward. */
    public Optional<String> sender() {
        return json.findText("sender");
    }

    /** The coins; zero if the payment has operations. */
    public Coins coins() {
        return Coins.ofMon(json.number("amount"));
    }

    /** The operations on assets and holds; empty for a payment of coins. A hold that arrives is not paid yet. */
    public List<OperationDetails> operations() {
        return json.list("operations", OperationDetails::new);
    }

    /** The payment's memo. */
    public String memo() {
        return json.text("memo");
    }

    /** The reference of the order behind a sent payment or an entry. */
    public Optional<String> reference() {
        return json.findText("reference");
    }

    /** A text of the metadata of the order behind a sent payment or an entry. */
    public Optional<String> metadata(String name) {
        return json.findObject("metadata").flatMap(metadata -> metadata.findText(name));
    }

    /** The key of the request, for a payment that a wallet sent. */
    public Optional<String> idempotencyKey() {
        return json.findText("idempotencyKey");
    }
}
