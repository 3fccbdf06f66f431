package dev.rensa.wallet.node;

import dev.rensa.service.node.NodeUnavailableException;
import java.io.Serial;

/** A node refused a whole submission and gave a reason. It is of no more use than a node that is down. */
public final class SubmissionRefusedException extends NodeUnavailableException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final String code;

    public SubmissionRefusedException(String code, String message) {
        super(message);
        this.code = code;
    }

    /** The node's reason code. */
    public String code() {
        return code;
    }
}
