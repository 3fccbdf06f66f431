package dev.rensa.wallet.transfer;

import org.jspecify.annotations.Nullable;

/** An immutable event for streams and webhooks. */
public sealed interface Notice permits TransferNotice, ReceivedNotice, DivergenceNotice, EntryNotice, ProposalNotice {

    /** The sequence number, from 1. */
    long sequence();

    NoticeType type();

    /** The time of the event, in milliseconds since 1970-01-01 UTC. */
    long atMillis();

    /** Tells this event from one that a database which went back has given the same number. */
    default long stamp() {
        return atMillis();
    }

    /** An id that follows from what happened. It is the same if the wallet forgets the event and notices it again. */
    String name();

    /** The trace of the request that has caused it, if the event names one. */
    default @Nullable String traceId() {
        return null;
    }
}
