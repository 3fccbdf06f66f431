package dev.rensa.wallet.policy;

import java.io.Serial;

/** A wallet's policy does not permit a payment. */
public final class PolicyRefusalException extends RuntimeException {

    /** The recipient is not on the policy's list. */
    public static final String RECIPIENT_NOT_ALLOWED = "recipient-not-allowed";

    /** More than the limit for one transfer. */
    public static final String TRANSFER_LIMIT = "transfer-limit";

    /** More than is left for 24 hours. */
    public static final String DAY_LIMIT = "day-limit";

    /** Another person must approve it. */
    public static final String APPROVAL_NEEDED = "approval-needed";

    /** An earlier request for the same payment is not answered yet. */
    public static final String BUSY = "busy";

    /** The codes that can refuse any payment, even an approved one, as the API description lists them. */
    public static final String LIMIT_CODES = RECIPIENT_NOT_ALLOWED + ", " + TRANSFER_LIMIT + ", " + DAY_LIMIT;

    @Serial
    private static final long serialVersionUID = 1L;

    private final String code;

    PolicyRefusalException(String code, String message) {
        super(message);
        this.code = code;
    }

    /** The problem's code. */
    public String code() {
        return code;
    }
}
