package dev.rensa.service.proof;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.node.ProofSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the proofs of all nodes of one service share. Thread-safe. */
public final class Proofs {

    /** A service follows one network. Each node can name further ones. */
    private static final int MAX_LEDGERS = 8;

    private final TrustAnchor anchor;
    private final WorkRule workRule;
    private final LongSupplier clock;
    private final Map<BlockHash, LedgerSlot> ledgers = new ConcurrentHashMap<>();
    private final Map<ProvenReads, NodeChain> chains = new ConcurrentHashMap<>();
    private final Set<ProvenReads> failing = ConcurrentHashMap.newKeySet();
    private final LongAdder nanos = new LongAdder();
    private final LongAdder requests = new LongAdder();
    private volatile Supplier<Optional<BlockHash>> served = Optional::empty;
    private volatile Predicate<String> isOwn = _ -> false;
    private Consumer<List<String>> listener = _ -> {};

    /** Takes a clock in milliseconds. No block can be read before {@link #serve}. */
    public Proofs(TrustAnchor anchor, WorkRule workRule, LongSupplier clock) {
        this.anchor = anchor;
        this.workRule = workRule;
        this.clock = clock;
    }

    /** Names the service's network. A node could otherwise prove blocks by a genesis of its own. */
    public void serve(Supplier<Optional<BlockHash>> network) {
        served = network;
    }

    /** Names the operator's nodes by their addresses. */
    public void trust(Predicate<String> own) {
        isOwn = own;
    }

    /** The addresses of the nodes that have failed the proof, and have not passed it since. */
    public List<String> failingNodes() {
        return failing.stream().map(ProvenReads::toString).sorted().distinct().toList();
    }

    /** Tells a listener these addresses, now and at each change. */
    public synchronized void onFailures(Consumer<List<String>> next) {
        listener = next;
        next.accept(failingNodes());
    }

    /** The time spent on hashes and signatures. */
    public double seconds() {
        return nanos.sum() / 1e9;
    }

    /** The requests that only proofs have needed. */
    public long requestCount() {
        return requests.sum();
    }

    /** Returns whether that is news. */
    synchronized boolean setFailing(ProvenReads node, boolean fails) {
        boolean isNews = fails ? failing.add(node) : failing.remove(node);
        if (isNews) {
            listener.accept(failingNodes());
        }
        return isNews;
    }

    boolean serves(BlockHash network) {
        return served.get().equals(Optional.of(network));
    }

    /** The chain of a node that names a network. */
    NodeChain join(ProvenReads owner, ProofSource node, BlockHash network) {
        NodeChain chain = chains.get(owner);
        if (chain == null || !chain.ledger().hash().equals(network)) {
            if (ledgers.size() >= MAX_LEDGERS) {
                ledgers.keySet().removeIf(hash -> !serves(hash));
            }
            KnownLedger ledger =
                    ledgers.computeIfAbsent(network, _ -> new LedgerSlot()).get(node, network);
            chain = new NodeChain(node, ledger, this);
            chains.put(owner, chain);
        }
        return chain;
    }

    Optional<NodeChain> chainOf(ProvenReads owner) {
        return Optional.ofNullable(chains.get(owner));
    }

    void forget(ProvenReads owner) {
        chains.remove(owner);
        setFailing(owner, false);
    }

    /** The last final block that each node of a network has proven. A node that is down keeps its block. */
    Stream<ProvenHeader.Certified> finalTips(BlockHash network) {
        return chains.values().stream()
                .filter(chain -> chain.ledger().hash().equals(network))
                .filter(chain -> !isLeftBehind(chain))
                .map(NodeChain::tip)
                // Former validators can sign any change or restore, and would get the other nodes refused.
                .filter(anchor::isEpochReachedBy)
                .filter(ProvenHeader.Certified.class::isInstance)
                .map(ProvenHeader.Certified.class::cast);
    }

    /** Whether a node is down, and an own node has proven a restore since its last block. */
    private boolean isLeftBehind(NodeChain chain) {
        return chain.isSilent()
                && chains.entrySet().stream()
                        .anyMatch(other -> other.getValue().isRestoredAfter(chain)
                                && isOwn.test(other.getKey().toString()));
    }

    TrustAnchor anchor() {
        return anchor;
    }

    WorkRule workRule() {
        return workRule;
    }

    long now() {
        return clock.getAsLong();
    }

    <T> T request(Supplier<T> call) {
        requests.increment();
        return call.get();
    }

    <T> T timed(Supplier<T> check) {
        long start = System.nanoTime();
        try {
            return check.get();
        } finally {
            nanos.add(System.nanoTime() - start);
        }
    }

    /** Lets one node at a time send a genesis, which can be large. */
    private static final class LedgerSlot {

        private @Nullable KnownLedger ledger;

        synchronized KnownLedger get(ProofSource node, BlockHash network) {
            KnownLedger known = ledger == null ? new KnownLedger(node.genesis()) : ledger;
            if (!known.hash().equals(network)) {
                throw UnprovenException.forgery("its genesis does not hash to the network that it names");
            }
            ledger = known;
            return known;
        }
    }
}
