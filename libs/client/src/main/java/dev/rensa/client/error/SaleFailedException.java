package dev.rensa.client.error;

import dev.rensa.client.json.JsonObject;

/** A sale or a refund was accepted, and has ended without effect. A new attempt at a sale needs a new order number. */
public final class SaleFailedException extends RensaException {
    private static final long serialVersionUID = 1;

    private final String code;

    /**
     * Creates one.
     *
     * @param what such as {@code order 4712}
     * @param outcome the sale or the refund, with its reason
     */
    public SaleFailedException(String what, JsonObject outcome) {
        super(
                what + " has failed"
                        + outcome.findText("reason")
                                .map(reason -> ": " + reason)
                                .orElse(""),
                null);
        this.code = outcome.findText("reasonCode").orElse("failed");
    }

    /** The cause for programs. */
    public String code() {
        return code;
    }

    /** The cause as a constant, such as {@link RefusalReason#ACCOUNT_FROZEN}. */
    public RefusalReason reason() {
        return RefusalReason.of(code);
    }
}
