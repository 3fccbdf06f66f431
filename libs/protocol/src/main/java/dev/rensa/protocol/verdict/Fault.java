package dev.rensa.protocol.verdict;

/** The party responsible for a rejection. It determines how the rejection is handled. */
public enum Fault {
    /** The data breaks a rule. Never retry it, and penalise the peer that sent it. */
    SENDER,
    /** The data may become valid later. Keep it and request what is missing. */
    TOO_EARLY,
    /** This node could not validate the data, or reached one of its own limits. Never penalise the peer. */
    OURS
}
