package dev.rensa.protocol.api;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * An account at the tip of the canonical chain, and what the mempool would change.
 *
 * @param balance in mon, at the tip
 * @param nextNonce nonce of its next transaction ignoring the mempool
 * @param pendingBalance balance once everything that is pending has been mined, in mon
 * @param pendingNextNonce nonce of its next transaction after all pending ones
 * @param pendingTransactions how many of its own transactions wait in the mempool, queued ones included
 * @param height height of the tip that this was read at
 * @param block hash of that tip
 */
public record AccountView(
        @Schema(pattern = TextFormats.WRITTEN_ADDRESS) String address,
        long balance,
        long nextNonce,
        long pendingBalance,
        long pendingNextNonce,
        int pendingTransactions,
        long height,
        String block) {}
