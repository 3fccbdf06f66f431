package dev.rensa.node.gossip;

/** Counts relay traffic. Called on the writer thread; it must return immediately. */
public interface RelayListener {

    /** What happened to transactions on links. */
    enum TransactionEvent {
        /** Announced to a peer. */
        ANNOUNCED,
        /** Requested from a peer. */
        REQUESTED,
        /** Came from a peer and was new. */
        RECEIVED,
        /** Received from a peer, but already known. */
        DUPLICATE,
        /** Sent to a peer. */
        SENT
    }

    /** How a block that came in compact form was completed. */
    enum CompactOutcome {
        /** From known transactions only. */
        REBUILT,
        /** With a second round trip for what was missing. */
        ASKED,
        /** It could not be completed, so the whole body is fetched. */
        WHOLE
    }

    /** Counts an event for a number of transactions. */
    default void transactionsRelayed(TransactionEvent event, int count) {}

    /** Called once for each block that arrived in compact form. */
    default void compactBlockEnded(CompactOutcome outcome) {}

    /**
     * A block of another node joined the canonical chain.
     *
     * @param millis since a peer first announced it
     */
    default void blockPropagated(long millis) {}
}
