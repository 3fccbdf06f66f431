package dev.rensa.service.node;

/**
 * A node is older than the previous release. The message does not quote the node's version, because releases 0.2 and
 * 0.3 report 0.1.
 */
public final class NodeTooOldException extends NodeUnavailableException {

    private static final long serialVersionUID = 1L;

    public NodeTooOldException() {
        super("the node is too old for this service: upgrade it to release " + NodeRelease.OLDEST + " or later");
    }
}
