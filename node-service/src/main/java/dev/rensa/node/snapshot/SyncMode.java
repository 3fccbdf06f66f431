package dev.rensa.node.snapshot;

/** How an empty data directory is filled. */
public enum SyncMode {

    /** Like {@link #SNAPSHOT} for a validator, with a window of history, or if no peer has block 1. Needs rules 3. */
    AUTO,

    /** With every block from block 0. */
    FULL,

    /** With the accounts at a recent checkpoint. */
    SNAPSHOT
}
