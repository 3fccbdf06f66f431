package dev.rensa.wallet.shop.customer;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.listing.PaymentFilter;
import dev.rensa.wallet.listing.PaymentLists;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.UnknownHistoryException;
import dev.rensa.wallet.node.UsedAccounts;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.Divergence;
import dev.rensa.wallet.transfer.dbrestore.ForgottenStore;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds what the ledger knows of an account that is not stored here. Thread-safe. */
@Singleton
public final class CustomerHistory {

    private static final int PAGE = 1_000;

    private final RecoveryPhase phase;
    private final Nodes nodes;
    private final PaymentLists payments;
    private final ReceivedStore received;
    private final ChainStore chainStore;
    private final ForgottenStore forgotten;
    private final Clock clock;

    public CustomerHistory(
            Nodes nodes,
            PaymentLists payments,
            ReceivedStore received,
            ChainStore chainStore,
            ForgottenStore forgotten,
            Clock clock,
            RecoveryPhase phase) {
        this.phase = phase;
        this.nodes = nodes;
        this.payments = payments;
        this.received = received;
        this.chainStore = chainStore;
        this.forgotten = forgotten;
        this.clock = clock;
    }

    /**
     * The past of an account.
     *
     * @param sent its transactions to accounts of this service, which include all shops of tills
     * @param first the block of the oldest of them
     */
    record Past(
            BlockHash network,
            PublicKey account,
            List<Transaction> sent,
            @Nullable Block first) {}

    /** Empty for an account that was never used. */
    Optional<Past> of(PublicKey account) {
        Network network = nodes.requireNetwork();
        // A stale node would show an earlier customer as a new one.
        phase.require(RecoveryNeed.COMPLETE_HISTORY);
        CanonicalChain chain = nodes.chain()
                .orElseThrow(() -> new NodeUnavailableException("no node can tell whether this customer has points"));
        String address = new Address(network.addressPrefix(), account).toString();
        AccountView view = chain.account(address);
        if (view.pendingNextNonce() > 0) {
            phase.require(() -> !chainStore.isBehind(network.hash(), account, view));
            return Optional.of(read(network.hash(), account, chain));
        }
        boolean hasReceived = view.pendingBalance() > 0
                || !forgotten.with(network.hash(), account).isEmpty()
                || new UsedAccounts(nodes).contains(account);
        return hasReceived ? Optional.of(new Past(network.hash(), account, List.of(), null)) : Optional.empty();
    }

    /** Call it in the transaction that adds the account, so that no repeated sale is paid in between. */
    void record(Past past) {
        Block first = past.first();
        if (first != null) {
            forgotten.add(
                    past.sent(),
                    Map.of(),
                    Divergence.ahead(past.network(), List.of(first), past.sent(), clock.millis()));
        }
        forgotten.examineAgain(past.account());
        received.requestSearch(past.network());
    }

    private Past read(BlockHash network, PublicKey account, CanonicalChain chain) {
        List<Transaction> sent = new ArrayList<>();
        Block first = null;
        for (long height : heights(network, account)) {
            Optional<Block> block = blockAt(chain, height);
            block.stream()
                    .flatMap(it -> it.transactions().stream())
                    .filter(each -> each.sender().equals(account))
                    .forEach(sent::add);
            if (first == null && !sent.isEmpty()) {
                first = block.orElseThrow();
            }
        }
        return new Past(network, account, sent, first);
    }

    /** Nodes do not list the transactions of an account, but the shops have received them. */
    private NavigableSet<Long> heights(BlockHash network, PublicKey account) {
        PaymentFilter filter =
                new PaymentFilter(network, List.of(), AssetChoice.EVERYTHING, null, null, account, BookPeriod.ALWAYS);
        NavigableSet<Long> heights = new TreeSet<>();
        List<ReceivedPayment> page = payments.received(filter, null, null, PAGE);
        while (!page.isEmpty()) {
            page.forEach(payment -> heights.add(payment.height()));
            page = payments.received(filter, null, page.getLast(), PAGE);
        }
        return heights;
    }

    /** A block that all nodes have deleted must not keep a customer from the points. */
    private static Optional<Block> blockAt(CanonicalChain chain, long height) {
        try {
            return chain.block(height);
        } catch (UnknownHistoryException e) {
            if (!chain.everyNodeAnswered()) {
                throw new NodeUnavailableException("a node that may have this customer's sales does not answer", e);
            }
            return Optional.empty();
        }
    }
}
