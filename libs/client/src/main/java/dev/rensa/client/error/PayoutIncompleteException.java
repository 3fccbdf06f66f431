package dev.rensa.client.error;

import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.PayoutSummary;
import org.jspecify.annotations.Nullable;

/** Not every line of a payout is final: some ended unpaid, or the wait ended first. The final lines stay paid. */
public final class PayoutIncompleteException extends RensaException {
    private static final long serialVersionUID = 1;

    private final String payout;

    /**
     * Creates one.
     *
     * @param cause why the wallet could not be asked any more, or null
     */
    public PayoutIncompleteException(PayoutSummary payout, @Nullable Throwable cause) {
        super(
                "payout " + payout.id() + " has " + payout.finalLines() + " final, " + payout.unpaidLines()
                        + " unpaid and " + payout.openLines() + " open lines",
                cause);
        this.payout = payout.json().toJson();
    }

    /** The payout as it was last seen. */
    public PayoutSummary payout() {
        return new PayoutSummary(JsonObject.parse(payout));
    }
}
