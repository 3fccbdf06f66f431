package dev.rensa.node.mempool;

import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountState;

/**
 * A summary of one sender's waiting transactions.
 *
 * @param account the sender at the chain's head
 * @param pendingBalance the balance after all pending transactions
 * @param pendingNextNonce the lowest nonce that is not pending
 * @param transactions pending and queued
 */
public record SenderView(AccountState account, Amount pendingBalance, long pendingNextNonce, int transactions) {

    /** How many of them are pending. */
    int pendingCount() {
        return Math.toIntExact(pendingNextNonce - account.nextNonce());
    }
}
