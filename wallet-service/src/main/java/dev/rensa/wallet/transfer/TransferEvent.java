package dev.rensa.wallet.transfer;

/**
 * A line of the audit log.
 *
 * @param version the transfer's version after this step
 * @param atMillis milliseconds since 1970-01-01 UTC
 * @param actor {@code wallet}, or the client that requested the step
 */
public record TransferEvent(
        TransferId transfer, int version, long atMillis, TransferState state, String actor, String cause) {}
