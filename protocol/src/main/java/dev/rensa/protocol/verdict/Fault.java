package dev.rensa.protocol.verdict;

/** The party responsible for a rejection. It determines how the rejection is handled. */
public enum Fault {
    /** What was sent breaks a rule: never retry it, score the peer that sent it. */
    SENDER,
    /** What was sent may become valid once something else is known: keep it, ask for what is missing. */
    TOO_EARLY,
    /** We could not validate it, or it only meets one of our own limits: never blame the peer. */
    OURS
}
