package dev.rensa.node.mempool;

import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.verdict.Rejection;
import java.util.Optional;

/**
 * The outcome of a transaction that is neither in the mempool nor mined.
 *
 * @param cause why it left or was rejected
 * @param waited whether it had been accepted before
 * @param timeMillis when, milliseconds since 1970-01-01 UTC
 * @param replacedBy the transaction that took its nonce
 */
public record Fate(Rejection cause, boolean waited, long timeMillis, Optional<TransactionId> replacedBy) {}
