package dev.rensa.service.node;

/** A quorum node of release 0.2, which cannot prove its blocks. */
public final class NodeTooOldException extends NodeUnavailableException {

    private static final long serialVersionUID = 1L;

    public NodeTooOldException() {
        super("the node is too old to list certificates: upgrade it to release 0.3 or later");
    }
}
