package dev.rensa.explorer.observe;

import dev.rensa.explorer.observe.NodeView.Report;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.crypto.BlockHash;
import java.net.URI;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The latest view of every node, by node key. A node that answers at two addresses is one node; an address where
 * another node answers now is another node. Guarded by its own lock; readers get copies.
 */
public final class NodeDirectory {

    /** Maximum number of nodes that are remembered; beyond it the one that has been silent for longest is forgotten. */
    static final int MAX_NODES = 256;

    /** How long a node that is no longer followed is still shown, so that users can see that it left. */
    static final long REMEMBER_MILLIS = 3_600_000;

    /**
     * Minimum age of a view before one from another address replaces it. This prevents flapping between two addresses.
     */
    private static final long STALE_MILLIS = 5_000;

    /**
     * How long a network may be unreachable before the explorer switches to another one. A restart must not cause a
     * switch.
     */
    static final long NETWORK_TIMEOUT_MILLIS = 60_000;

    /** The own node is still asked first while it is so many blocks behind, or lacks only the blocks of this time. */
    private static final long MAX_OWN_LAG_BLOCKS = 20;

    private static final long MAX_OWN_LAG_MILLIS = 2_000;

    private final LongSupplier clock;
    private final Map<String, Entry> byIdentity = new LinkedHashMap<>();
    private @Nullable BlockHash network;
    private long networkSeenMillis;
    private volatile Optional<URI> own = Optional.empty();

    /** Whether another node has named the network before the own one has answered. */
    private boolean isProvisional;

    private record Entry(NodeView view, ObservedNode client) {}

    /**
     * An empty directory.
     *
     * @param clock milliseconds since 1970-01-01 UTC
     * @param network the network that was followed before the last stop, which is waited for
     */
    public NodeDirectory(LongSupplier clock, @Nullable BlockHash network) {
        this.clock = clock;
        this.network = network;
        this.isProvisional = network == null;
        this.networkSeenMillis = clock.getAsLong();
    }

    /**
     * Takes a new view of the node that answers, or should answer, at the view's address.
     *
     * @return how the same node was seen before, wherever that was; empty if it was not, or another address is its own
     */
    synchronized Optional<NodeView> record(NodeView view, ObservedNode client) {
        String identity = view.identity();
        if (view.reported() != null) {
            byIdentity.remove(view.url().toString());
        }
        Entry known = byIdentity.get(identity);
        if (known != null
                && !known.view().url().equals(view.url())
                && known.view().reachable()) {
            boolean stale = clock.getAsLong() - known.view().lastSeenMillis() > STALE_MILLIS;
            if (!view.reachable() || !stale) {
                return Optional.empty();
            }
        }
        NodeView kept = known == null ? view : view.knownSince(known.view().firstSeenMillis());
        byIdentity.put(identity, new Entry(kept, client));
        markReplacedAt(view.url(), identity);
        evictOldest();
        chooseNetwork();
        return Optional.ofNullable(known).map(Entry::view);
    }

    /** Whether the node is listed at this view's address. Its other addresses would report everything a second time. */
    synchronized boolean isListed(NodeView view) {
        Entry known = byIdentity.get(view.identity());
        return known != null && known.view().url().equals(view.url());
    }

    /** Lists a reachable node at the view's address, if it is listed at {@code from} now. */
    synchronized void move(URI from, NodeView view, ObservedNode client) {
        Entry known = byIdentity.get(view.identity());
        if (known != null && known.view().url().equals(from) && known.view().reachable() && view.reachable()) {
            byIdentity.put(
                    view.identity(), new Entry(view.knownSince(known.view().firstSeenMillis()), client));
        }
    }

    /**
     * A node's key is only a claim. An address that has less work later is another node, and must not hide the one of
     * this earlier view.
     */
    synchronized void reclaim(NodeView earlier, ObservedNode client) {
        Entry known = byIdentity.get(earlier.identity());
        if (known == null || network == null || !earlier.isReachableOn(network)) {
            return;
        }
        NodeView listed = known.view();
        if (!listed.isReachableOn(network)
                || (listed.lastSeenMillis() - listed.latencyMillis() > earlier.lastSeenMillis()
                        && head(listed).work().compareTo(head(earlier).work()) < 0)) {
            move(listed.url(), earlier, client);
        }
    }

    /** Names the address of the operator's own node. */
    void setOwn(URI url) {
        own = Optional.of(url);
    }

    private boolean isOwn(NodeView view) {
        return own.equals(Optional.of(view.url()));
    }

    /** Records that an address is no longer followed. */
    synchronized void release(URI url, String reason) {
        byIdentity.remove(url.toString());
        byIdentity.replaceAll((identity, entry) ->
                entry.view().url().equals(url) ? new Entry(entry.view().lost(reason), entry.client()) : entry);
    }

    private void markReplacedAt(URI url, String identity) {
        byIdentity.replaceAll((other, entry) -> other.equals(identity)
                        || !entry.view().url().equals(url)
                        || !entry.view().reachable()
                ? entry
                : new Entry(entry.view().lost("another node answers at its address now"), entry.client()));
    }

    private void evictOldest() {
        long now = clock.getAsLong();
        byIdentity
                .values()
                .removeIf(entry -> !entry.view().reachable()
                        && entry.view().lastSeenMillis() > 0
                        && now - entry.view().lastSeenMillis() > REMEMBER_MILLIS);
        while (byIdentity.size() > MAX_NODES) {
            byIdentity.entrySet().stream()
                    .min(Comparator.comparingLong(
                            entry -> entry.getValue().view().lastSeenMillis()))
                    .map(Map.Entry::getKey)
                    .ifPresent(byIdentity::remove);
        }
    }

    /**
     * Stays with a network while any of its nodes answers; nodes of another genesis are shown, but not followed. A switch
     * deletes the index, so only the own node can cause it, if there is one.
     */
    private void chooseNetwork() {
        long now = clock.getAsLong();
        Map<BlockHash, Integer> reachable = new LinkedHashMap<>();
        for (Entry entry : byIdentity.values()) {
            Report report = entry.view().reported();
            if (entry.view().reachable() && report != null) {
                if (isProvisional
                        || own.isEmpty()
                        || isOwn(entry.view())
                        || report.network().equals(network)) {
                    reachable.merge(report.network(), 1, Integer::sum);
                }
                if (isProvisional && isOwn(entry.view())) {
                    isProvisional = false;
                    network = report.network();
                }
            }
        }
        if (network != null && reachable.containsKey(network)) {
            networkSeenMillis = now;
        } else if (network == null || now - networkSeenMillis > NETWORK_TIMEOUT_MILLIS) {
            reachable.entrySet().stream().max(Map.Entry.comparingByValue()).ifPresent(most -> {
                network = most.getKey();
                networkSeenMillis = now;
            });
        }
    }

    /** The network that is followed: block 0's hash. Empty until a node has answered for the first time. */
    public synchronized Optional<BlockHash> network() {
        return Optional.ofNullable(network);
    }

    /** Every node known, by name and key; addresses that never answered come last. */
    public synchronized List<NodeView> views() {
        return byIdentity.values().stream()
                .map(Entry::view)
                .sorted(Comparator.<NodeView, Boolean>comparing(view -> view.reported() == null)
                        .thenComparing(NodeView::name)
                        .thenComparing(NodeView::identity))
                .toList();
    }

    /** The nodes of the followed network that answered last time. */
    public List<NodeView> reachable() {
        Optional<BlockHash> followed = network();
        return followed.map(hash -> views().stream()
                        .filter(view -> view.isReachableOn(hash))
                        .toList())
                .orElse(List.of());
    }

    /** The client of a node by its identity. */
    public synchronized Optional<ObservedNode> client(NodeView view) {
        return Optional.ofNullable(byIdentity.get(view.identity())).map(Entry::client);
    }

    /** The reachable nodes of the followed network, best chain first by the fork choice. */
    public List<NodeView> bestFirst() {
        return reachable().stream()
                .sorted(Comparator.comparing(NodeDirectory::head, Head.BY_FORK_CHOICE)
                        .reversed())
                .toList();
    }

    /** The same for answers that no proof covers. With validators, the own node comes first while it keeps up. */
    public List<NodeView> ownFirst() {
        List<NodeView> all = bestFirst();
        return all.stream()
                .sorted(Comparator.comparing(view -> !(isOwn(view) && keepsUp(view, all.getFirst()))))
                .toList();
    }

    private static boolean keepsUp(NodeView view, NodeView best) {
        StatusView status = view.report().orElseThrow().status();
        return StatusView.QUORUM.equals(status.consensus())
                && status.ready()
                && (head(best).height() - status.height() <= MAX_OWN_LAG_BLOCKS
                        || head(best).timestampMillis() - status.tipTimestampMillis() <= MAX_OWN_LAG_MILLIS);
    }

    /** The best head that a reachable node of the followed network has. */
    public Optional<Head> bestHead() {
        return best(reachable());
    }

    /** The best head among the given views by the fork choice. */
    private static Optional<Head> best(Collection<NodeView> views) {
        return views.stream()
                .flatMap(view -> view.report().stream())
                .map(Report::head)
                .max(Head.BY_FORK_CHOICE);
    }

    private static Head head(NodeView view) {
        return view.report().orElseThrow().head();
    }
}
