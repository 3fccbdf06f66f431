package dev.rensa.service.node;

import dev.rensa.protocol.api.Problem;

/** A node rejected a request and gave a reason. */
public final class NodeRefusalException extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient Problem problem;

    /** Has no stack trace, because any client can cause a rejection. */
    public NodeRefusalException(Problem problem) {
        super(problem.detail(), null, false, false);
        this.problem = problem;
    }

    /** The node's message and reason code. */
    public Problem problem() {
        return problem;
    }
}
