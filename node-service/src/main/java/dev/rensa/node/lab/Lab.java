package dev.rensa.node.lab;

import dev.rensa.node.peer.link.PeerEvents;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.api.LinkFaultRequest;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;

/**
 * The active faults of a node's links, by node key. The lab sits between the transport and the node's logic, so it
 * works with any transport. Faults end with the process. Writer thread only, unless stated otherwise.
 */
public final class Lab implements PeerEvents {

    /** Maximum number of link faults. It exceeds the number of links of any node. */
    public static final int MAX_FAULTS = LinkFaultRequest.MAX_LINKS;

    /** Bytes that are held back on all links together. */
    static final long MAX_HELD_BYTES = 32L << 20;

    private static final Rejection CUT =
            new Rejection(RejectionReason.CUT_BY_LAB, "the lab of this node has cut the link: heal it (/lab/links)");

    private final PeerEvents node;
    private final InstantSource clock;
    private final Timers timers;
    private final LongFunction<RandomGenerator> randomness;
    private final HeldBytes held = new HeldBytes(MAX_HELD_BYTES);
    private final IdentityHashMap<PeerLink, FaultyLink> links = new IdentityHashMap<>();

    private Runnable whenHealed = () -> {};

    /** Replaced as a whole by the writer. */
    private volatile Map<NodeKey, ActiveFault> faults = Map.of();

    /**
     * Creates a lab without faults.
     *
     * @param node receives the transport's events
     * @param clock wall-clock time
     * @param randomness a generator for a seed
     */
    public Lab(PeerEvents node, InstantSource clock, Timers timers, LongFunction<RandomGenerator> randomness) {
        this.node = node;
        this.clock = clock;
        this.timers = timers;
        this.randomness = randomness;
    }

    /** Sets the listener for when links may have become possible again. To be called before the writer starts. */
    public void whenHealed(Runnable listener) {
        whenHealed = listener;
    }

    /** The active faults, in the order in which they were set. From any thread. */
    public Map<NodeKey, ActiveFault> faults() {
        return faults;
    }

    /** The reason why a link to that node is forbidden; empty if it is allowed. From any thread. */
    public Optional<Rejection> check(NodeKey key) {
        ActiveFault active = faults.get(key);
        return active != null && active.fault().cut() ? Optional.of(CUT) : Optional.empty();
    }

    /**
     * Sets a fault on the links to some nodes, connected or not. It replaces any earlier fault.
     *
     * @param forMillis how long; until it is healed if empty
     * @return why nothing was done; empty if it was
     */
    public Optional<Rejection> disturb(Collection<NodeKey> keys, LinkFault fault, OptionalLong forMillis) {
        OptionalLong until =
                forMillis.isPresent() ? OptionalLong.of(clock.millis() + forMillis.getAsLong()) : OptionalLong.empty();
        ActiveFault active = new ActiveFault(fault, until);
        Map<NodeKey, ActiveFault> next = new LinkedHashMap<>(faults);
        keys.forEach(key -> next.put(key, active));
        if (next.size() > MAX_FAULTS) {
            return Optional.of(new Rejection(
                    RejectionReason.SENDER_LIMIT,
                    "the lab allows faults on " + MAX_FAULTS + " links at most; heal some of them first"));
        }
        stand(next);
        forMillis.ifPresent(millis -> timers.after(millis, () -> expire(keys, active)));
        return Optional.empty();
    }

    /** Heals the link to one node. */
    public void heal(NodeKey key) {
        Map<NodeKey, ActiveFault> next = new LinkedHashMap<>(faults);
        next.remove(key);
        stand(next);
    }

    /** Heals all links. */
    public void healAll() {
        stand(Map.of());
    }

    private void expire(Collection<NodeKey> keys, ActiveFault active) {
        Map<NodeKey, ActiveFault> next = new LinkedHashMap<>(faults);
        keys.forEach(key -> next.computeIfPresent(key, (_, now) -> now.equals(active) ? null : now));
        stand(next);
    }

    private void stand(Map<NodeKey, ActiveFault> next) {
        Map<NodeKey, ActiveFault> before = faults;
        faults = Collections.unmodifiableMap(next);
        links.values().stream()
                .filter(link -> !Objects.equals(before.get(link.key()), next.get(link.key())))
                .toList()
                .forEach(this::apply);
        if (before.entrySet().stream().anyMatch(each -> each.getValue().fault().cut() && !isCut(each.getKey()))) {
            whenHealed.run();
        }
    }

    private boolean isCut(NodeKey key) {
        return check(key).isPresent();
    }

    private void apply(FaultyLink link) {
        link.applyFault(faultOf(link.key()));
        check(link.key()).ifPresent(link::disconnect);
    }

    private LinkFault faultOf(NodeKey key) {
        ActiveFault active = faults.get(key);
        return active == null ? LinkFault.NONE : active.fault();
    }

    @Override
    public void connected(PeerLink link) {
        FaultyLink faulty = new FaultyLink(link, clock, timers, randomness, held);
        faulty.applyFault(faultOf(link.key()));
        links.put(link, faulty);
        node.connected(faulty);
        // It may have been admitted just before the fault was set.
        check(link.key()).ifPresent(faulty::disconnect);
    }

    @Override
    public void received(PeerLink link, Message message) {
        FaultyLink faulty = links.get(link);
        if (faulty != null) {
            node.received(faulty, message);
        }
    }

    @Override
    public void disconnected(PeerLink link, Rejection rejection) {
        FaultyLink faulty = links.remove(link);
        if (faulty != null) {
            faulty.end();
            node.disconnected(faulty, rejection);
        }
    }
}
