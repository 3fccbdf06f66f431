package dev.rensa.node.maintenance;

import java.util.Locale;

/** How a command has ended. Programs rely on these codes, which docs/reference/node-program.md lists. */
public enum ResultCode {
    DONE,
    /** The node has fewer blocks than the backup or than the trusted block. */
    NODE_BEHIND,
    /** The node's blocks contradict the backup or the trusted block. */
    OTHER_HISTORY,
    /** The node has blocks that a restore has given up. */
    LOST_HISTORY,
    /** The backup was extended, but a node has further blocks that it could not give. */
    BLOCKS_MISSING,
    /** The backup has all blocks, but lacks a state that was due. */
    STATE_NOT_SAVED,
    /** The backup is complete, but a node may delete later blocks before the next run. */
    NOT_HELD,
    DAMAGED_JOIN_TEXT,
    PEER_UNREACHABLE,
    /** The inviting node does not permit this node's key. */
    JOIN_REFUSED,
    /** The inviting node refuses for a reason that passes. */
    PEER_BUSY,
    OTHER_PEER_KEY,
    TLS_FAILED,
    /** The node at the address of a join text has another genesis or peer group. */
    WRONG_NETWORK,
    /** The inviting node has sent something that fails a check. */
    WRONG_ANSWER,
    USAGE,
    /** Any other failure, including every fault of the backup itself. */
    FAILED;

    /** Whether it says that the node has no block which belongs into the backup. */
    boolean addsNothing() {
        return this == NODE_BEHIND || this == OTHER_HISTORY || this == LOST_HISTORY;
    }

    String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
