package dev.rensa.node.discovery;

import dev.rensa.node.peer.AddressGroups;
import dev.rensa.node.peer.DialOutcome;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Verifies where the nodes listen that have dialled this one from other machines, and saves those addresses. A node
 * whose own address changes can then dial them. Belongs to the thread of the search.
 */
public final class CallerAddresses {

    /** Each check costs a handshake. */
    private static final int MAX_PER_RUN = 4;

    private final Discovery.Network network;
    private final AddressBook book;
    private final InstantSource clock;

    /** When each connected address was last tried, because a firewall may block it for good. */
    private final Map<PeerAddress, Long> triedMillis = new HashMap<>();

    public CallerAddresses(Discovery.Network network, AddressBook book, InstantSource clock) {
        this.network = network;
        this.book = book;
        this.clock = clock;
    }

    /** Begins the checks that are due, and does not wait for them. */
    public void check() {
        Connected connected = Connected.of(network.links());
        long now = clock.millis();
        triedMillis.keySet().retainAll(connected.byAddress().keySet());
        triedMillis.values().removeIf(tried -> now - tried >= CandidateTable.MAX_PAUSE_MILLIS);
        List<PeerAddress> due = connected.byAddress().keySet().stream()
                .filter(address -> !connected.outbound().contains(address)
                        && !AddressGroups.isLoopback(address.host())
                        && !triedMillis.containsKey(address)
                        && !book.isProvedWithin(address, Discovery.PROVED_MILLIS))
                .limit(MAX_PER_RUN)
                .toList();
        for (PeerAddress address : due) {
            triedMillis.put(address, now);
            var _ = network.feel(address).thenAccept(outcome -> {
                if (outcome instanceof DialOutcome.Refused(var _, Optional<NodeKey> proved)) {
                    proved.filter(connected.keys()::contains).ifPresent(key -> book.proved(address, key));
                }
            });
        }
    }
}
