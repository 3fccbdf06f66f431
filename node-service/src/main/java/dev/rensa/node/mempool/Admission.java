package dev.rensa.node.mempool;

import dev.rensa.protocol.verdict.Rejection;

/** The result of offering a transaction to the mempool. */
public sealed interface Admission {

    /** Accepted, and minable now. */
    record Pending() implements Admission {}

    /**
     * Accepted, but not minable yet.
     *
     * @param missingNonce the sender's lowest nonce that is not minable: its transaction is missing, or the balance
     *     does not cover it after the earlier ones
     */
    record Queued(long missingNonce) implements Admission {}

    /** It is already in the mempool or mined. */
    record Known() implements Admission {}

    record Refused(Rejection rejection) implements Admission {}
}
