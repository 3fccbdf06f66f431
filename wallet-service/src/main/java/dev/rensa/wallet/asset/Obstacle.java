package dev.rensa.wallet.asset;

import dev.rensa.protocol.verdict.RejectionReason;

/**
 * Why an operation of a request cannot be carried out.
 *
 * @param index of the operation among those that its transfer wants
 */
public record Obstacle(int index, RejectionReason reason, String detail) {}
