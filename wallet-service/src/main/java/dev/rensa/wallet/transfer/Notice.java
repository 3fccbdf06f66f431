package dev.rensa.wallet.transfer;

/** An immutable event for streams and webhooks. */
public sealed interface Notice permits TransferNotice, ReceivedNotice {

    /** The sequence number, from 1. */
    long sequence();

    NoticeType type();

    /** The time of the event, in milliseconds since 1970-01-01 UTC. */
    long atMillis();

    /** A unique id. It includes the time, because a restored wallet reuses version numbers for different events. */
    String name();
}
