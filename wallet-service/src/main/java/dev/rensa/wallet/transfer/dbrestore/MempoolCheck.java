package dev.rensa.wallet.transfer.dbrestore;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.MempoolPage;
import dev.rensa.protocol.api.TransactionView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.OwnNode;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.recovery.Mempools;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Asks every own node for its pending transactions after the database went back. For the tracker thread.
 *
 * <p>Example: the database has lost a request, whose transaction has nonce 1 and waits only at a stopped node. The
 * wallet would pay the repeated request with nonce 0, and the returning node would then pay it again.
 *
 * <ol>
 *   <li>A restore or a noticed rollback is stored, so it outlasts a restart, and all replicas see it.
 *   <li>No account signs until all own nodes have listed their mempools.
 *   <li>The lists count when the wallet has stored the blocks that those nodes had then. A transaction that has left a
 *       mempool is in one of these blocks.
 *   <li>Only an account with a listed transaction that the database lacks waits on, until blocks have used its nonce.
 *   <li>The rollback ends when no such transaction is left.
 * </ol>
 */
public final class MempoolCheck {
    /** Rounds between two readings while some accounts wait. They do not wait for the next reading. */
    static final int PAUSE_ROUNDS = 10;

    private static final String ANY_NODE = "an own node";

    private final ForgottenStore store;
    private final ChainStore chainStore;
    private final TransferStore transfers;
    private final Nodes nodes;
    private final RecoveryPhase phase;
    private final Clock clock;

    private long generation = -1;
    private @Nullable OwnNodeNames names;
    private long rollback;
    private int pause;

    /** A reading whose blocks the wallet has not stored yet. */
    private @Nullable Reading early;

    /** The result of the last reading that counts; null before the first. */
    private @Nullable Map<PublicKey, Long> nextNonces;

    private record Listed(long height, List<TransactionView> transactions) {}

    private record Reading(long height, Map<PublicKey, Long> nextNonces) {}

    MempoolCheck(
            ForgottenStore store,
            ChainStore chainStore,
            TransferStore transfers,
            Nodes nodes,
            RecoveryPhase phase,
            Clock clock) {
        this.store = store;
        this.chainStore = chainStore;
        this.transfers = transfers;
        this.nodes = nodes;
        this.phase = phase;
        this.clock = clock;
    }

    /** Continues the check, and returns whether all accounts must wait. Without a rollback it asks no node. */
    public boolean holdsAllAccounts(RecoveryPhase.State before, Network network) {
        if (names == null || generation != before.generation()) {
            names = new OwnNodeNames(store, network.hash(), clock.millis());
            generation = before.generation();
            rollback = 0;
        }
        OwnNodeNames known = names;
        Optional<ForgottenStore.Rollback> open = store.openRollback();
        List<OwnNode> own = nodes.ownNodes();
        known.note(own, clock.millis(), open.isEmpty());
        if (open.isEmpty()) {
            phase.settle();
            return false;
        }
        if (rollback != open.get().number()) {
            rollback = open.get().number();
            early = null;
            nextNonces = null;
        }
        List<String> missing = new ArrayList<>(nodes.findsOwnNodesByDns() ? known.absentFrom(own) : List.of());
        if (early != null && chainStore.covers(network.hash(), early.height())) {
            count(early);
        } else if (nextNonces == null || --pause <= 0) {
            pause = PAUSE_ROUNDS;
            read(network, own, missing, open.get().skipsMissingNodes()).ifPresent(it -> take(network, it));
        }
        Map<PublicKey, Long> waiting = nextNonces;
        if (waiting == null) {
            phase.report(before, new Mempools(open.get().skipsMissingNodes() ? List.of() : missing, Map.of()));
            return true;
        }
        phase.report(before, new Mempools(List.of(), Map.copyOf(waiting)));
        if (waiting.isEmpty()) {
            store.endRollback(open.get());
        }
        return false;
    }

    /** With fast blocks every new reading is ahead of the wallet, so the lowest one is kept. */
    private void take(Network network, Reading reading) {
        if (chainStore.covers(network.hash(), reading.height())) {
            count(reading);
        } else if (early == null || reading.height() < early.height()) {
            early = reading;
        }
    }

    private void count(Reading reading) {
        nextNonces = reading.nextNonces();
        early = null;
    }

    /** Adds the nodes that do not report to the missing ones. Empty unless the result may do without these. */
    private Optional<Reading> read(Network network, List<OwnNode> own, List<String> missing, boolean skipsMissing) {
        own.stream()
                .filter(each -> !each.canReport())
                .forEach(each -> missing.add(each.node().url()));
        if (own.isEmpty() && missing.isEmpty()) {
            missing.add(ANY_NODE);
        }
        List<Listed> lists = new ArrayList<>();
        for (OwnNode each : own) {
            if (each.canReport() && (missing.isEmpty() || skipsMissing)) {
                try {
                    lists.add(list(each));
                } catch (NodeUnavailableException e) {
                    missing.add(each.node().url());
                }
            }
        }
        long height = lists.stream().mapToLong(Listed::height).max().orElse(0);
        return missing.isEmpty() || skipsMissing
                ? Optional.of(new Reading(height, unknownIn(network, lists)))
                : Optional.empty();
    }

    /** The height is read last. That of a node on another chain means nothing to the wallet. */
    private static Listed list(OwnNode own) {
        MempoolPage page = own.node().mempool(null);
        List<TransactionView> transactions = new ArrayList<>(page.transactions());
        while (page.next() != null) {
            page = own.node().mempool(page.next());
            transactions.addAll(page.transactions());
        }
        return new Listed(own.health().usable() ? own.node().status().height() : 0, transactions);
    }

    /**
     * For each sender, the nonce after its listed transactions that no open transfer has. Unknown senders count too,
     * because a lost wallet can return at any time.
     */
    private Map<PublicKey, Long> unknownIn(Network network, List<Listed> lists) {
        Map<PublicKey, List<TransactionView>> bySender = lists.stream()
                .flatMap(each -> each.transactions().stream())
                .collect(Collectors.groupingBy(each ->
                        Address.parse(each.sender(), network.addressPrefix()).key()));
        Set<PublicKey> senders = new HashSet<>(bySender.keySet());
        // All wallets of a test network pay from the faucet's account.
        senders.remove(DevelopmentGenesis.faucet());
        Set<String> known = transfers.open(network.hash(), senders).stream()
                .flatMap(transfer -> transfer.transactions().stream())
                .map(transaction -> transaction.id().toHex())
                .collect(Collectors.toSet());
        Map<PublicKey, Long> former = nextNonces;
        Map<PublicKey, Long> next = new HashMap<>();
        for (PublicKey sender : senders) {
            // A later reading only ends waits, because other programs may never stop sending.
            long end = former == null ? Long.MAX_VALUE : former.getOrDefault(sender, 0L);
            bySender.getOrDefault(sender, List.of()).stream()
                    .filter(each -> each.nonce() < end && !known.contains(each.id()))
                    .forEach(each -> next.merge(sender, each.nonce() + 1, Math::max));
        }
        return next;
    }
}
