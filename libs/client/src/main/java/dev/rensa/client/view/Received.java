package dev.rensa.client.view;

import dev.rensa.client.amount.Coins;
import dev.rensa.client.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Something that a wallet received: coins, a mining reward, or operations on assets. Deliver goods when it is final,
 * and once for each id and each {@link #requestId}.
 *
 * @param json the wallet's whole answer
 */
public record Received(JsonObject json) {

    /** Its id. For coins that is the id of the transaction, and for a reward the block's hash. */
    public String id() {
        return json.text("id");
    }

    /** The id of its transaction; empty for a reward. */
    public Optional<String> transactionId() {
        return json.findText("transactionId").or(() -> sender().map(sender -> id()));
    }

    /** Names its request, if the same wallet service sent it. It stays the same after a restore of the ledger. */
    public Optional<String> requestId() {
        return json.findText("requestId");
    }

    /** The wallet that received it. */
    public String walletId() {
        return json.text("walletId");
    }

    /** The address that paid; empty for a reward. */
    public Optional<String> sender() {
        return json.findText("sender");
    }

    /** The address that received it. */
    public String recipient() {
        return json.text("recipient");
    }

    /** The coins; zero if it has operations. */
    public Coins coins() {
        return Coins.ofMon(json.number("amount"));
    }

    /** The operations that concern the account, one for each lot; empty for coins. Check their kind: they include
     * redemptions and refunds at a shop, what an issuer reclaims or revokes, and holds, which are not paid yet. */
    public List<OperationDetails> operations() {
        return json.list("operations", OperationDetails::new);
    }

    /** What the sender wrote. */
    public String memo() {
        return json.text("memo");
    }

    /** {@code MINED}, {@code FINAL} or {@code ORPHANED}. */
    public PaymentState state() {
        return PaymentState.of(json.text("state"));
    }

    /** Whether it is paid. */
    public boolean isFinal() {
        return state() == PaymentState.FINAL;
    }

    /** The height of its block. */
    public long height() {
        return json.number("height");
    }

    /** The time of its block. */
    public Instant time() {
        return json.instant("atMillis");
    }
}
