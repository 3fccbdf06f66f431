package dev.rensa.node.core;

import dev.rensa.node.peer.AddressGroups;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.random.RandomGenerator;

/**
 * Shares addresses between peers. A new peer gets the addresses of others, and some others get its address. Each peer
 * also gets some addresses periodically, because messages get lost and table entries expire.
 *
 * <p>Only the addresses of connected nodes are shared. An address thus travels one hop, and fake ones do not spread.
 * For the same reason, a host that a peer advertises is shared only after this node has reached the peer there. Writer
 * thread only.
 */
final class PeerExchange {

    /** How often addresses are sent to each peer again. */
    static final long REPEAT_MILLIS = 300_000;

    /** The number of addresses sent to a new peer: enough to choose from. */
    static final int SENT_TO_NEW = 64;

    /**
     * How many peers get a new peer's address, and how many addresses a periodic message has. In a large network,
     * addresses spread in steps.
     */
    static final int SENT_AT_ONCE = 8;

    /** Addresses that a peer may send at once: one full message. */
    static final int HEARD_AT_ONCE = 256;

    /**
     * The time after which a peer may send one more address. Honest nodes send one at a time, or a few every few
     * minutes.
     */
    static final long HEARD_MILLIS = 1_000;

    private final Map<NodeKey, Neighbour> neighbours = new LinkedHashMap<>();
    private final RandomGenerator random;
    private final Timers timers;
    private final InstantSource clock;
    private final BiPredicate<PeerAddress, NodeKey> proved;

    private static final class Neighbour {
        private final PeerLink link;
        private long left = HEARD_AT_ONCE;
        private long regainedMillis;

        Neighbour(PeerLink link, long nowMillis) {
            this.link = link;
            this.regainedMillis = nowMillis;
        }

        /** How many of the given addresses the rate limit allows now. */
        int take(int addresses, long nowMillis) {
            long regained = Math.max(0, nowMillis - regainedMillis) / HEARD_MILLIS;
            regainedMillis += regained * HEARD_MILLIS;
            left = Math.min(HEARD_AT_ONCE, left + regained);
            int taken = (int) Math.min(left, addresses);
            left -= taken;
            return taken;
        }
    }

    /**
     * Creates an instance.
     *
     * @param proved whether this node dialled that address and met the node with that key
     */
    PeerExchange(RandomGenerator random, Timers timers, InstantSource clock, BiPredicate<PeerAddress, NodeKey> proved) {
        this.random = random;
        this.timers = timers;
        this.clock = clock;
        this.proved = proved;
    }

    /** Starts the periodic exchange. Call it once. */
    void start() {
        timers.after(REPEAT_MILLIS / 2 + random.nextLong(REPEAT_MILLIS), this::repeat);
    }

    void connected(PeerLink link) {
        tell(link, SENT_TO_NEW);
        addressOf(link)
                .ifPresent(address -> sample(SENT_AT_ONCE).forEach(other -> {
                    if (AddressGroups.mayShare(
                            address, other.info().remoteAddress().host())) {
                        other.send(new Message.Peers(List.of(address)));
                    }
                }));
        neighbours.put(link.key(), new Neighbour(link, clock.millis()));
    }

    void disconnected(NodeKey key) {
        neighbours.remove(key);
    }

    /** Selects the addresses from a peer that may be worth dialling, within its rate limit. */
    List<PeerAddress> heard(PeerLink from, List<PeerAddress> addresses) {
        Neighbour neighbour = neighbours.get(from.key());
        if (neighbour == null) {
            return List.of();
        }
        String sender = from.info().remoteAddress().host();
        return addresses.stream()
                .limit(neighbour.take(addresses.size(), clock.millis()))
                .filter(address -> AddressGroups.mayShare(address, sender))
                .toList();
    }

    /** The peer's advertised host, if it differs from its connection's address. It is worth dialling. */
    Optional<PeerAddress> claimed(PeerLink link) {
        PeerInfo info = link.info();
        return info.listenAddress()
                .filter(address -> !isWhereItSits(info, address))
                .flatMap(address -> heard(link, List.of(address)).stream().findFirst());
    }

    private void repeat() {
        start();
        neighbours.values().forEach(each -> tell(each.link, SENT_AT_ONCE));
    }

    private void tell(PeerLink link, int most) {
        List<PeerAddress> others = sample(most + 1).stream()
                .filter(other -> !other.key().equals(link.key()))
                .flatMap(other -> addressOf(other).stream())
                .filter(address -> AddressGroups.mayShare(
                        address, link.info().remoteAddress().host()))
                .limit(most)
                .toList();
        if (!others.isEmpty()) {
            link.send(new Message.Peers(others));
        }
    }

    /** Some links, chosen at random. */
    private List<PeerLink> sample(int most) {
        List<PeerLink> all = new ArrayList<>(neighbours.size());
        neighbours.values().forEach(each -> all.add(each.link));
        int count = Math.min(most, all.size());
        for (int i = 0; i < count; i++) {
            Collections.swap(all, i, i + random.nextInt(all.size() - i));
        }
        return all.subList(0, count);
    }

    /**
     * The address to share for a listening peer: its advertised one if that is verified, otherwise the one that this
     * node dialled.
     */
    private Optional<PeerAddress> addressOf(PeerLink link) {
        PeerInfo info = link.info();
        return info.listenAddress().flatMap(said -> {
            if (proved.test(said, info.key())) {
                return Optional.of(said);
            }
            if (info.outbound()) {
                return Optional.of(info.remoteAddress());
            }
            return isWhereItSits(info, said) ? Optional.of(said) : Optional.empty();
        });
    }

    private static boolean isWhereItSits(PeerInfo info, PeerAddress address) {
        return address.host().equals(info.remoteAddress().host());
    }
}
