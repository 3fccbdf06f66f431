package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.UnknownHistoryException;
import dev.rensa.wallet.transfer.ReconciliationStore;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import dev.rensa.wallet.transfer.writer.WriterState;
import java.util.OptionalLong;
import org.jboss.logging.Logger;

/** Finds a transaction for each used nonce of an account, before that account pays. For the tracker thread. */
final class AccountHistory {

    /** Each later request is compared with all of them, so an account with more waits for its release. */
    private static final long MAX_TRANSACTIONS = 100_000;

    private static final Logger LOG = Logger.getLogger(AccountHistory.class);

    private final Network network;
    private final Nodes nodes;
    private final ReconciliationStore store;
    private final NonceSearch search;
    private final TransferWriter writer;

    AccountHistory(Network network, Nodes nodes, ReconciliationStore store, NonceSearch search, TransferWriter writer) {
        this.network = network;
        this.nodes = nodes;
        this.store = store;
        this.search = search;
        this.writer = writer;
    }

    /** Ends the account's mismatch if it can, on the writer thread. Returns the nonce to search otherwise. */
    OptionalLong check(WriterState state, PublicKey sender, AccountView view, CanonicalChain chain) {
        return state.open()
                .queue(sender)
                .mismatch()
                .map(mismatch -> mismatch.check(state, sender, view, store, () -> isExcused(sender, chain)))
                .orElse(OptionalLong.empty());
    }

    /** All wallets of a test network pay from the faucet's account. */
    private boolean isExcused(PublicKey sender, CanonicalChain chain) {
        boolean isFaucet = network.development() && sender.equals(DevelopmentGenesis.faucet());
        return isFaucet || (nodes.trusts(chain) && store.isReleased(network.hash(), sender));
    }

    /** Takes the next steps back from a height. */
    void search(PublicKey sender, long nonce, AccountView view, CanonicalChain chain, long height) {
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
}
