package dev.rensa.node.mempool;

import dev.rensa.node.chain.block.ChainChange;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.execution.StateTransition;
import dev.rensa.protocol.state.AccountKey;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A chain change from the mempool's point of view.
 *
 * @param accounts whose balance or nonce may have changed
 * @param connected transactions that were mined
 * @param abandoned transactions of abandoned blocks, in their original order
 */
record FollowedChange(Set<PublicKey> accounts, Set<TransactionId> connected, List<Transaction> abandoned) {

    /** A change that does not affect the mempool. */
    static final FollowedChange NONE = new FollowedChange(Set.of(), Set.of(), List.of());

    static FollowedChange of(ChainChange change) {
        Set<PublicKey> accounts = new HashSet<>();
        Set<TransactionId> connected = new HashSet<>();
        List<Transaction> abandoned = new ArrayList<>();
        for (Block block : change.connected()) {
            addAccounts(block, accounts);
            block.transactions().forEach(transaction -> connected.add(transaction.id()));
        }
        for (Block block : change.disconnected().reversed()) {
            addAccounts(block, accounts);
            abandoned.addAll(block.transactions());
        }
        return new FollowedChange(accounts, connected, abandoned);
    }

    boolean connects(TransactionId id) {
        return connected.contains(id);
    }

    private static void addAccounts(Block block, Set<PublicKey> accounts) {
        for (StateKey key : StateTransition.keysOf(block)) {
            if (key instanceof AccountKey(PublicKey account)) {
                accounts.add(account);
            }
        }
    }
}
