package dev.rensa.node.discovery;

import dev.rensa.node.peer.AddressGroups;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Unverified addresses received from peers. Each peer has a few slots. When the table is full, entries are evicted from
 * the address group whose peers sent the most, because keys are free but addresses in many networks are not. An address
 * expires unless it is sent again. Thread-safe.
 */
public final class ExchangeSource implements CandidateSource {

    /** Maximum number of addresses. The oldest one from the network that sent the most is evicted. */
    static final int MAX_ADDRESSES = 1_024;

    /** Maximum number of addresses from one peer. Its oldest one is evicted. */
    static final int MAX_PER_SENDER = 64;

    /** How long an address is kept unless it is sent again. */
    static final long FORGET_MILLIS = 3 * 3_600_000L;

    private final InstantSource clock;
    private final Predicate<PeerAddress> isSelf;
    private final Map<PeerAddress, Report> reports = new LinkedHashMap<>();

    /** The addresses from each peer, oldest first. */
    private final Map<NodeKey, Set<PeerAddress>> bySender = new HashMap<>();

    /** The addresses from each network of peers, oldest first. */
    private final Map<String, Set<PeerAddress>> byGroup = new HashMap<>();

    private record Report(NodeKey by, String group, long atMillis) {}

    /** Takes this node's own addresses, which are ignored. */
    public ExchangeSource(InstantSource clock, Predicate<PeerAddress> isSelf) {
        this.clock = clock;
        this.isSelf = isSelf;
    }

    /** Remembers addresses that a peer sent. From any thread. */
    public synchronized void learned(PeerInfo by, List<PeerAddress> addresses) {
        String group = AddressGroups.of(by.remoteAddress().host());
        long now = clock.millis();
        for (PeerAddress address : addresses) {
            Report before = reports.get(address);
            // The first sender keeps the slot, so a peer cannot take over addresses by repeating them.
            Report after =
                    before == null ? new Report(by.key(), group, now) : new Report(before.by(), before.group(), now);
            forget(address);
            if (before == null && senderOf(after).size() >= MAX_PER_SENDER) {
                forget(senderOf(after).iterator().next());
            }
            remember(address, after);
        }
        while (reports.size() > MAX_ADDRESSES) {
            forget(fullest().iterator().next());
        }
    }

    @Override
    public String name() {
        return "exchange";
    }

    @Override
    public CompletionStage<List<PeerAddress>> find(Predicate<PeerAddress> leaveOut) {
        // Listing the machine's addresses is slow, and must not block the writer from adding addresses.
        return CompletableFuture.completedFuture(
                remembered().stream().filter(leaveOut.or(isSelf).negate()).toList());
    }

    private synchronized List<PeerAddress> remembered() {
        long now = clock.millis();
        List<PeerAddress> old = new ArrayList<>();
        reports.forEach((address, report) -> {
            if (now - report.atMillis() > FORGET_MILLIS) {
                old.add(address);
            }
        });
        old.forEach(this::forget);
        return List.copyOf(reports.keySet());
    }

    private void remember(PeerAddress address, Report report) {
        reports.put(address, report);
        bySender.computeIfAbsent(report.by(), _ -> new LinkedHashSet<>()).add(address);
        byGroup.computeIfAbsent(report.group(), _ -> new LinkedHashSet<>()).add(address);
    }

    private void forget(PeerAddress address) {
        Report report = reports.remove(address);
        if (report != null) {
            removeFrom(bySender, report.by(), address);
            removeFrom(byGroup, report.group(), address);
        }
    }

    private static <K> void removeFrom(Map<K, Set<PeerAddress>> sets, K key, PeerAddress address) {
        sets.computeIfPresent(key, (_, set) -> {
            set.remove(address);
            return set.isEmpty() ? null : set;
        });
    }

    private Set<PeerAddress> senderOf(Report report) {
        return bySender.getOrDefault(report.by(), Set.of());
    }

    private Set<PeerAddress> fullest() {
        return byGroup.values().stream()
                .max(Comparator.comparingInt(Set::size))
                .orElseThrow(() -> new IllegalStateException("an address has no source peer"));
    }
}
