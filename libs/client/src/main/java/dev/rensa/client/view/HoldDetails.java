package dev.rensa.client.view;

import dev.rensa.client.json.JsonObject;
import java.time.Instant;
import java.util.Optional;

/**
 * The terms of a hold: what a payer has reserved for one payee. A hold is not a payment until the payee takes it.
 *
 * @param json all its fields
 */
public record HoldDetails(JsonObject json) {

    /**
     * The hash of the terms, so one id always means the same terms. It can change until the hold's payment is final.
     *
     * @throws IllegalArgumentException if the hold is only requested; see {@link #hasId()}
     */
    public String id() {
        return json.text("id");
    }

    /** False for a hold that waits for an approval, or that was never placed. */
    public boolean hasId() {
        return json.has("id");
    }

    /** The address that has reserved it. */
    public String payer() {
        return json.text("payer");
    }

    /** The only address that can take it. */
    public String payee() {
        return json.text("payee");
    }

    /** What is reserved. */
    public HoldAmount held() {
        return new HoldAmount(json.object("held"));
    }

    /** What the payee must pay for all of it; empty unless the hold is the offer of an exchange. */
    public Optional<HoldAmount> price() {
        return json.findObject("price").map(HoldAmount::new);
    }

    /** The latest ledger time at which the payee can take it; empty while a requested duration has not begun. */
    public Optional<Instant> deadline() {
        return json.find("deadlineMillis").map(millis -> json.instant("deadlineMillis"));
    }

    /** The payer's memo, which may be empty. */
    public String memo() {
        return json.text("memo");
    }
}
