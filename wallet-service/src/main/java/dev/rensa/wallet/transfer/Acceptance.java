package dev.rensa.wallet.transfer;

/**
 * The result of an accepted request.
 *
 * @param replayed whether the same request was accepted before, and this is its transfer
 */
public record Acceptance(Transfer transfer, boolean replayed) {}
