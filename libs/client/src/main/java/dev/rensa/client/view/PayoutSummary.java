package dev.rensa.client.view;

import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A payout, and how far its lines have come.
 *
 * @param json the wallet's whole answer
 */
public record PayoutSummary(JsonObject json) {

    /** Its id. */
    public String id() {
        return json.text("id");
    }

    /** The wallet that pays. */
    public String walletId() {
        return json.text("walletId");
    }

    /** The key of its request. */
    public String idempotencyKey() {
        return json.text("idempotencyKey");
    }

    /** Whether the wallet had accepted it earlier. Only the results of an order tell. See {@link Payment#isRepeated()}. */
    public boolean isRepeated() {
        return json.has("repeated");
    }

    /** The number of all lines. */
    public int lines() {
        return json.integer("lines");
    }

    /** The number of lines that are paid. */
    public int finalLines() {
        return count(state -> state == PaymentState.FINAL);
    }

    /** The number of lines that ended unpaid. */
    public int unpaidLines() {
        return count(PaymentState::isUnpaid);
    }

    /** The number of lines that may still be paid. */
    public int openLines() {
        return lines() - count(PaymentState::hasEnded);
    }

    /** The coins of all lines and fees together. A payout of an asset has only fees here. */
    public Coins total() {
        return Coins.ofMon(json.number("total"));
    }

    /** The sum of all lines of a payout of an asset. */
    public Optional<Quantity> quantity() {
        return json.findText("quantity").map(quantity -> Quantity.of(quantity, json.text("symbol")));
    }

    /** When the wallet accepted it. */
    public Instant createdAt() {
        return json.instant("createdAtMillis");
    }

    private int count(Predicate<PaymentState> counts) {
        JsonObject states = json.object("states");
        return states.names().stream()
                .filter(state -> counts.test(PaymentState.of(state)))
                .mapToInt(states::integer)
                .sum();
    }
}
