package dev.rensa.node.discovery;

import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.limit.BoundedMap;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/** Recently received beacons, limited in number and rate. Thread-safe. */
final class HeardBeacons {

    /** Addresses that are remembered; the one heard longest ago is evicted. */
    static final int MAX_ADDRESSES = 256;

    /** Ports at one address: the nodes of one machine. */
    static final int MAX_PORTS_PER_ADDRESS = 16;

    /** Maximum number of datagrams processed per second, from all senders together. */
    static final int MAX_PER_SECOND = 200;

    private static final long SECOND_MILLIS = 1_000;

    private final InstantSource clock;
    private final BlockHash network;
    private final NodeKey ownKey;
    private final long forgetMillis;
    private final Map<PeerAddress, Long> heard = BoundedMap.fifo(MAX_ADDRESSES);
    private long secondBegunMillis;
    private int inThisSecond;

    HeardBeacons(InstantSource clock, BlockHash network, NodeKey ownKey, long forgetMillis) {
        this.clock = clock;
        this.network = network;
        this.ownKey = ownKey;
        this.forgetMillis = forgetMillis;
    }

    /** Takes a datagram that came from a literal address. */
    synchronized void received(String host, byte[] datagram) {
        long now = clock.millis();
        if (now - secondBegunMillis >= SECOND_MILLIS || now < secondBegunMillis) {
            secondBegunMillis = now;
            inThisSecond = 0;
        }
        if (++inThisSecond > MAX_PER_SECOND) {
            return;
        }
        Beacon.parse(datagram)
                .filter(beacon ->
                        beacon.network().equals(network) && !beacon.nodeKey().equals(ownKey))
                .ifPresent(beacon -> remember(new PeerAddress(host, beacon.port()), now));
    }

    private void remember(PeerAddress address, long now) {
        boolean known = heard.remove(address) != null;
        long there = heard.keySet().stream()
                .filter(other -> other.host().equals(address.host()))
                .count();
        if (known || there < MAX_PORTS_PER_ADDRESS) {
            heard.put(address, now);
        }
    }

    synchronized List<PeerAddress> lately() {
        long now = clock.millis();
        heard.values().removeIf(at -> now - at > forgetMillis);
        return List.copyOf(heard.keySet());
    }
}
