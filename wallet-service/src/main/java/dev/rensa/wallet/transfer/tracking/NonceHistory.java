package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.UnknownHistoryException;
import dev.rensa.wallet.transfer.writer.WriterState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;

/**
 * Finds the transactions behind nonces that an account has used without a transfer of this database. An account normally
 * has no such nonce. For the tracker thread.
 */
public interface NonceHistory {

    /** Begins a check of several accounts, which share one limit on the work. */
    void beginCheck();

    /** Ends the account's mismatch if possible, or returns the nonce to search. Runs on the writer thread. */
    OptionalLong unexplainedNonce(WriterState state, PublicKey sender, AccountView view, CanonicalChain chain);

    /** Continues the search for an unexplained nonce, backwards from a height. */
    void explain(PublicKey sender, long nonce, AccountView view, CanonicalChain chain, long height);

    /** A sender's forgotten transactions by nonce. The returned function shares one read of the nonces. */
    LongFunction<List<Transaction>> storedByNonce(PublicKey sender);

    /**
     * Continues the search for the transaction with a nonce. The result is empty while the search runs.
     *
     * @throws UnknownHistoryException if the transaction may be in a block that no node has
     */
    Optional<Transaction> findInBlocks(PublicKey sender, long nonce, CanonicalChain chain, long highest);

    /** Ends the searches of all other senders. */
    void retain(List<PublicKey> senders);

    /** The wallet skips blocks, which an operator's earlier release of accounts does not cover. */
    void blocksSkipped();
}
