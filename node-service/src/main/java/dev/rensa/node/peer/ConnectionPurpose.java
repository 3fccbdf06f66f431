package dev.rensa.node.peer;

/** The direction and purpose of a connection. */
enum ConnectionPurpose {
    ACCEPTED,
    DIALED,
    /** Dialled to learn which node listens there, and closed as soon as that is proved. */
    FEELER
}
