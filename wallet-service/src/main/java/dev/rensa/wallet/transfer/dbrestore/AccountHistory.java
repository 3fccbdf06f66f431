package dev.rensa.wallet.transfer.dbrestore;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.UnknownHistoryException;
import dev.rensa.wallet.transfer.tracking.NonceHistory;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import dev.rensa.wallet.transfer.writer.WriterState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import org.jboss.logging.Logger;

/** Finds a transaction for each used nonce of an account, before that account pays. For the tracker thread. */
final class AccountHistory implements NonceHistory {

    /**
     * The most forgotten transactions to search, because each later request is compared with all of them. An account
     * with more waits until an operator releases it.
     */
    private static final long MAX_TRANSACTIONS = 100_000;

    private static final Logger LOG = Logger.getLogger(AccountHistory.class);

    private final Network network;
    private final Nodes nodes;
    private final ForgottenStore store;
    private final NonceSearch search;
    private final TransferWriter writer;

    AccountHistory(Network network, Nodes nodes, ForgottenStore store, NonceSearch search, TransferWriter writer) {
        this.network = network;
        this.nodes = nodes;
        this.store = store;
        this.search = search;
        this.writer = writer;
    }

    @Override
    public void beginCheck() {
        search.resetLimits();
    }

    @Override
    public OptionalLong unexplainedNonce(WriterState state, PublicKey sender, AccountView view, CanonicalChain chain) {
        return state.open()
                .queue(sender)
                .mismatch()
                .map(mismatch -> mismatch.check(state, sender, view, () -> mayPayWithoutHistory(sender, chain)))
                .orElse(OptionalLong.empty());
    }

    /** All wallets of a test network pay from the faucet's account. */
    private boolean mayPayWithoutHistory(PublicKey sender, CanonicalChain chain) {
        boolean isFaucet = network.development() && sender.equals(DevelopmentGenesis.faucet());
        return isFaucet || (nodes.trusts(chain) && store.isReleased(network.hash(), sender));
    }

    @Override
    public void explain(PublicKey sender, long nonce, AccountView view, CanonicalChain chain, long height) {
        try {
            if (view.nextNonce() - nonce > MAX_TRANSACTIONS) {
                notFound(sender);
            } else if (search.find(sender, nonce, chain, height).isPresent()) {
                writer.run(
                        network.hash(),
                        state -> state.open().queue(sender).mismatch().ifPresent(mismatch -> mismatch.found(nonce)));
            }
        } catch (UnknownHistoryException e) {
            LOG.debugf("nonce %s of %s stays unexplained: %s", nonce, sender, e.getMessage());
            notFound(sender);
        }
    }

    private void notFound(PublicKey sender) {
        writer.run(
                network.hash(),
                state -> state.open().queue(sender).mismatch().ifPresent(mismatch -> mismatch.notFound(state, sender)));
    }

    @Override
    public LongFunction<List<Transaction>> storedByNonce(PublicKey sender) {
        Map<Long, List<TransactionId>> ids = store.noncesOf(network.hash(), sender);
        return nonce -> store.byId(network.hash(), ids.getOrDefault(nonce, List.of()));
    }

    @Override
    public Optional<Transaction> findInBlocks(PublicKey sender, long nonce, CanonicalChain chain, long highest) {
        return search.find(sender, nonce, chain, highest);
    }

    @Override
    public void retain(List<PublicKey> senders) {
        search.retain(senders);
    }

    @Override
    public void blocksSkipped() {
        store.setReleased(network.hash(), null);
        store.restartSearches(network.hash());
    }
}
