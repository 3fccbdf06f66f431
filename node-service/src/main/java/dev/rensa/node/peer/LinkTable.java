package dev.rensa.node.peer;

import dev.rensa.node.peer.link.LinkRule;
import dev.rensa.node.peer.link.PeerEvents;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jboss.logging.Logger;

/**
 * The connected peers, with one link per node key (P-10) and a limit on the total (P-11). Only this class reports
 * connects and disconnects to {@link PeerEvents}. It does so in order and under its lock, so the writer never sees two
 * links to one key.
 *
 * <p>Thread-safe.
 */
public final class LinkTable {
    /** A small share of the places that the writer's queue keeps for peers. */
    private static final int FEW_TASKS = 1_024;

    /** Maximum number of unfinished inbound handshakes, in total and per remote address. */
    static final int MAX_HANDSHAKES = 128;

    public static final int MAX_HANDSHAKES_PER_ADDRESS = 32;

    private static final Logger LOG = Logger.getLogger(LinkTable.class);

    private final NodeKey ownKey;
    private final PeerLimits limits;
    private final BanList bans;
    private final LinkRule rule;
    private final PeerEvents events;
    private final Executor writer;
    private final AtomicInteger untaken = new AtomicInteger();

    private final Map<NodeKey, PeerConnection> links = new ConcurrentHashMap<>();
    private final Map<NodeKey, PeerConnection> dials = new HashMap<>();
    private final Map<String, Integer> handshakes = new HashMap<>();
    private int handshakeCount;
    private boolean closed;

    LinkTable(NodeKey ownKey, PeerLimits limits, BanList bans, LinkRule rule, PeerEvents events, Executor writer) {
        this.ownKey = ownKey;
        this.limits = limits;
        this.bans = bans;
        this.rule = rule;
        this.events = events;
        this.writer = writer;
    }

    /** Links that are open, in no order. */
    List<PeerConnection> open() {
        return links.values().stream().filter(link -> !link.isClosing()).toList();
    }

    Collection<PeerConnection> all() {
        return links.values();
    }

    /** Whether there is room for one more inbound handshake. An address without one finds room beyond the total. */
    synchronized boolean beginHandshake(String address) {
        int fromThere = handshakes.getOrDefault(address, 0);
        int maxCount = fromThere == 0 ? 2 * MAX_HANDSHAKES : MAX_HANDSHAKES;
        if (closed || handshakeCount >= maxCount || fromThere >= MAX_HANDSHAKES_PER_ADDRESS) {
            return false;
        }
        handshakes.put(address, fromThere + 1);
        handshakeCount++;
        return true;
    }

    synchronized void endHandshake(String address) {
        handshakes.computeIfPresent(address, (_, count) -> count == 1 ? null : count - 1);
        handshakeCount--;
    }

    boolean isReserved(NodeKey key) {
        return rule.reserved().contains(key);
    }

    /** The nodes that have a reserved place and no link. */
    Set<NodeKey> missing() {
        Set<NodeKey> missing = new HashSet<>(rule.reserved());
        open().forEach(link -> missing.remove(link.key()));
        return missing;
    }

    /** How many more nodes may be dialled. */
    int freePlaces() {
        List<PeerConnection> open = open();
        int outbound =
                (int) open.stream().filter(link -> link.info().outbound()).count();
        return Math.max(0, Math.min(limits.maxOutbound() - outbound, limits.maxPeers() - open.size()));
    }

    /** The reason not to dial now, if any. */
    Optional<Rejection> checkDialing() {
        List<PeerConnection> open = open();
        long outbound = open.stream().filter(link -> link.info().outbound()).count();
        if (outbound >= limits.maxOutbound()) {
            return Optional.of(new Rejection(
                    RejectionReason.TOO_MANY_PEERS,
                    "this node has reached its limit of " + limits.maxOutbound() + " outbound peers"));
        }
        return open.size() >= limits.maxPeers() ? Optional.of(tooMany()) : Optional.empty();
    }

    /**
     * The dialer's check before it proves its own key. It spares the listener a connection that would fail anyway. If
     * several addresses of one node are dialled at once, the first to get here holds the key until {@link #endDial}.
     */
    synchronized Optional<Rejection> checkProven(NodeKey key, PeerConnection link) {
        if (bans.isBanned(key)) {
            return Optional.of(banned());
        }
        Optional<Rejection> ruledOut = rule.judge(key);
        if (ruledOut.isPresent()) {
            return ruledOut;
        }
        PeerConnection present = links.get(key);
        if ((present != null && !present.isClosing()) || dials.containsKey(key)) {
            return Optional.of(alreadyConnected(key));
        }
        long outbound = open().stream().filter(other -> other.info().outbound()).count()
                + dials.keySet().stream()
                        .filter(dialled -> !links.containsKey(dialled))
                        .count();
        if (outbound >= limits.maxOutbound() && !isReserved(key)) {
            return Optional.of(enough());
        }
        dials.put(key, link);
        return Optional.empty();
    }

    /** The dial that may hold this key has ended, successfully or not. */
    synchronized void endDial(NodeKey key, PeerConnection link) {
        dials.remove(key, link);
    }

    /**
     * Makes a proven connection a link, or says why not.
     *
     * @param beforeNotifying runs if it was admitted, before the writer is notified; it sends the listener's first message
     */
    synchronized Optional<Rejection> admit(PeerConnection link, Runnable beforeNotifying) {
        NodeKey key = link.key();
        if (closed) {
            return Optional.of(new Rejection(RejectionReason.SHUTTING_DOWN, "this node is shutting down"));
        }
        if (bans.isBanned(key)) {
            return Optional.of(banned());
        }
        Optional<Rejection> ruledOut = rule.judge(key);
        if (ruledOut.isPresent()) {
            return ruledOut;
        }
        PeerConnection present = links.get(key);
        if (present != null && !present.isClosing() && !replaces(link, present)) {
            return Optional.of(alreadyConnected(key));
        }
        Optional<Rejection> noPlace = present == null && !isReserved(key) ? makePlace(link) : Optional.empty();
        if (noPlace.isPresent()) {
            return noPlace;
        }
        if (present != null) {
            dismiss(present, alreadyConnected(key));
        }
        links.put(key, link);
        beforeNotifying.run();
        tell(() -> events.connected(link));
        return Optional.empty();
    }

    /** Inbound peers never get all slots, so the node can always have peers that it chose itself. */
    private Optional<Rejection> makePlace(PeerConnection link) {
        if (link.info().outbound()) {
            return links.size() >= limits.maxPeers() ? Optional.of(tooMany()) : Optional.empty();
        }
        String host = link.info().remoteAddress().host();
        List<PeerConnection> inbound = links.values().stream()
                .filter(other -> !other.info().outbound())
                .toList();
        long fromThere = inbound.stream()
                .filter(other -> other.info().remoteAddress().host().equals(host))
                .count();
        if (fromThere >= limits.maxPerAddress() && !AddressGroups.isLoopback(host)) {
            return Optional.of(new Rejection(
                    RejectionReason.TOO_MANY_PEERS,
                    "the limit of " + limits.maxPerAddress() + " connections from " + host + " is reached"));
        }
        if (links.size() < limits.maxPeers() && inbound.size() < limits.maxInbound()) {
            return Optional.empty();
        }
        Set<NodeKey> reserved = rule.reserved();
        Optional<PeerConnection> victim = InboundEviction.chooseVictim(
                inbound.stream()
                        .filter(other -> !reserved.contains(other.key()))
                        .map(LinkTable::place)
                        .toList(),
                AddressGroups.of(host));
        victim.ifPresent(other -> {
            links.remove(other.key(), other);
            dismiss(other, tooMany());
        });
        return victim.isPresent() ? Optional.empty() : Optional.of(tooMany());
    }

    private static InboundEviction.Place<PeerConnection> place(PeerConnection link) {
        return new InboundEviction.Place<>(
                link,
                AddressGroups.of(link.info().remoteAddress().host()),
                link.ageMillis(),
                link.status().latencyMillis().orElse(Double.POSITIVE_INFINITY));
    }

    private void dismiss(PeerConnection link, Rejection rejection) {
        reportDisconnected(link, rejection);
        link.disconnect(rejection);
    }

    /**
     * Whether a new connection replaces an existing one to the same node. Both nodes must come to the same answer. When
     * both dialled at about the same moment, the connection whose dialer has the lower key is kept. A node never dials
     * a connected node. So if the existing link is older than any handshake can last, the peer has lost it.
     */
    private boolean replaces(PeerConnection link, PeerConnection present) {
        boolean stale = present.ageMillis() > 2L * limits.handshakeTimeoutMillis();
        boolean sameDialer = link.info().outbound() == present.info().outbound();
        boolean dialerIsLower = link.info().outbound() == (ownKey.compareTo(link.key()) < 0);
        return stale || sameDialer || dialerIsLower;
    }

    /** Forgets a link whose connection has ended. */
    synchronized void remove(PeerConnection link, Rejection rejection) {
        if (links.remove(link.key(), link)) {
            reportDisconnected(link, rejection);
        }
    }

    /** Stops admitting connections. */
    synchronized void close() {
        closed = true;
    }

    private void reportDisconnected(PeerConnection link, Rejection rejection) {
        tell(() -> {
            link.endDelivery();
            events.disconnected(link, rejection);
        });
    }

    /** Whether so few tasks of peers wait that {@link #tell} will not block. */
    boolean isWriterKeepingUp() {
        return untaken.get() < FEW_TASKS;
    }

    /** Passes a task to the writer, or drops it if the writer has stopped. */
    void tell(Runnable task) {
        untaken.incrementAndGet();
        try {
            writer.execute(() -> {
                untaken.decrementAndGet();
                task.run();
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("the writer has stopped; an event is dropped", e);
        }
    }

    private static Rejection banned() {
        return new Rejection(RejectionReason.BANNED, "the node is temporarily banned for misbehaviour");
    }

    private static Rejection alreadyConnected(NodeKey key) {
        return new Rejection(RejectionReason.ALREADY_CONNECTED, "there is another connection to node " + key);
    }

    private Rejection tooMany() {
        return new Rejection(
                RejectionReason.TOO_MANY_PEERS,
                "the limit of " + limits.maxPeers() + " peers, at most " + limits.maxInbound()
                        + " of them inbound, is reached");
    }

    /** The goodbye of a dialer that has enough peers or was only probing. */
    static Rejection enough() {
        return new Rejection(
                RejectionReason.TOO_MANY_PEERS, "the node is reachable, but this node has enough outbound peers");
    }
}
