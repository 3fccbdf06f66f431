package dev.rensa.client.view;

import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Something that a wallet sent: coins, or operations on assets. The HTTP API calls it a transfer.
 *
 * @param json the wallet's whole answer
 */
public record Payment(JsonObject json) {

    /** Its id in the wallet. */
    public String id() {
        return json.text("id");
    }

    /** The wallet that pays. */
    public String walletId() {
        return json.text("walletId");
    }

    /** The address that pays. */
    public String sender() {
        return json.text("sender");
    }

    /** The address that gets the {@link #quantity}; without one, the sender. */
    public String recipient() {
        return json.text("recipient");
    }

    /** What it pays, in the coin or in an asset. Empty for a hold, for several operations, and for those that pay nobody. */
    public Optional<Quantity> quantity() {
        return json.findText("quantity").map(quantity -> Quantity.of(quantity, json.text("symbol")));
    }

    /** The coins that it pays; zero if it has operations. */
    public Coins coins() {
        return Coins.ofMon(json.number("amount"));
    }

    /** Its operations on assets; empty for a payment of coins. */
    public List<OperationDetails> operations() {
        return json.list("operations", OperationDetails::new);
    }

    /** The hold that it places, takes or releases. The id of a new hold can change until this payment is final. */
    public Optional<HoldDetails> hold() {
        return operations().stream().flatMap(each -> each.hold().stream()).findFirst();
    }

    /** The fee of its transaction. A raise or a cancellation makes it higher than the requested one. */
    public Coins fee() {
        return Coins.ofMon(json.findNumber("offeredFee").orElseGet(() -> json.number("fee")));
    }

    /** The memo, which may be empty. */
    public String memo() {
        return json.text("memo");
    }

    /** Its state when it was read. */
    public PaymentState state() {
        return PaymentState.of(json.text("state"));
    }

    /** Whether it is paid. */
    public boolean isFinal() {
        return state() == PaymentState.FINAL;
    }

    /** Why it waits or ended, for programs. */
    public Optional<String> reasonCode() {
        return json.findText("reasonCode");
    }

    /** Why it waits or ended, for people. */
    public Optional<String> reason() {
        return json.findText("reason");
    }

    /** The reference of its order. */
    public Optional<String> reference() {
        return json.findText("reference");
    }

    /** A text of its order's metadata. */
    public Optional<String> metadata(String name) {
        return json.findObject("metadata").flatMap(metadata -> metadata.findText(name));
    }

    /** The id under which the wallet logs its request. */
    public Optional<String> traceId() {
        return json.findText("traceId");
    }

    /** The key of its request. */
    public Optional<String> idempotencyKey() {
        return json.findText("idempotencyKey");
    }

    /** The id of its transaction, once it is signed. */
    public Optional<String> transactionId() {
        return json.findText("transactionId");
    }

    /** The height of its block, once it is in one. */
    public OptionalLong height() {
        return json.findNumber("height");
    }

    /** When the wallet accepted it. */
    public Instant createdAt() {
        return json.instant("createdAtMillis");
    }

    /** The time of its block. Only lists of payments and {@code PaymentJournal.get} tell it. */
    public Optional<Instant> blockTime() {
        return json.has("blockAtMillis") ? Optional.of(json.instant("blockAtMillis")) : Optional.empty();
    }

    /**
     * Whether the order only repeated an earlier one with the same key, so that nothing new was paid. {@link
     * #createdAt()} is the time of the earlier one. Only the result of an order tells, and not after a lost answer,
     * because the wallet may then replay the order's own first attempt.
     */
    public boolean isRepeated() {
        return json.has("repeated");
    }
}
