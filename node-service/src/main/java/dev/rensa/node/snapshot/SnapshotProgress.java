package dev.rensa.node.snapshot;

/**
 * The progress of a snapshot join.
 *
 * @param baseHeight of the block whose accounts are, or were, imported; 0 if there is none
 * @param chunksDone sixty-fourths of the accounts that are stored
 */
public record SnapshotProgress(State state, long baseHeight, int chunksDone) {

    /** The whole state. */
    public static final int CHUNKS_TOTAL = 64;

    /** The phase of the join. */
    public enum State {
        /** Nothing: this node applies every block from its base on, or from block 0. */
        NONE,
        /** Waits for headers and peers, to find out from which block to start. */
        CHOOSING,
        /** Fetches bucket roots. */
        ROOTS,
        /** Fetches accounts. */
        CHUNKS,
        /** Has all accounts and puts the head there. */
        INSTALLING,
        /** No peer delivered the rest in time. Restores the accounts of block 0 to apply every block. */
        RETURNING
    }
}
