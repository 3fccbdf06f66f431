package dev.rensa.node.discovery;

import dev.rensa.node.peer.AddressGroups;
import dev.rensa.node.peer.message.PeerAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Orders the candidates so that an attacker cannot choose a node's peers. Addresses from the operator's sources
 * alternate with those from other nodes, however many of those there are. Within each kind, address groups take turns,
 * starting with those that have the fewest outbound links. The order within a group is random. Host names from other
 * nodes form one group that comes last, because names are free and may all point to one host.
 */
final class DialOrder {

    /** A candidate and whether only other nodes reported it. */
    record Due(PeerAddress address, boolean fromPeers) {}

    /** No host has such a name. */
    private static final String NAMES_FROM_PEERS = "(names)";

    private final RandomGenerator random;

    DialOrder(RandomGenerator random) {
        this.random = random;
    }

    /** All of the given candidates, best first. */
    List<PeerAddress> of(List<Due> due, List<PeerAddress> outbound) {
        Map<String, Integer> linked = new HashMap<>();
        outbound.forEach(address -> linked.merge(groupOf(address, false), 1, Integer::sum));
        Deque<PeerAddress> own = spread(due, false, linked);
        Deque<PeerAddress> fromPeers = spread(due, true, linked);
        List<PeerAddress> order = new ArrayList<>(due.size());
        while (!own.isEmpty() || !fromPeers.isEmpty()) {
            takeFirst(own, order);
            takeFirst(fromPeers, order);
        }
        return order;
    }

    private static String groupOf(PeerAddress address, boolean fromPeers) {
        String group = AddressGroups.of(address.host());
        return fromPeers && group.equals(address.host()) ? NAMES_FROM_PEERS : group;
    }

    private static void takeFirst(Deque<PeerAddress> queue, List<PeerAddress> order) {
        PeerAddress first = queue.poll();
        if (first != null) {
            order.add(first);
        }
    }

    private Deque<PeerAddress> spread(List<Due> due, boolean fromPeers, Map<String, Integer> linked) {
        Map<String, List<PeerAddress>> groups = new HashMap<>();
        for (Due each : due) {
            if (each.fromPeers() == fromPeers) {
                groups.computeIfAbsent(groupOf(each.address(), fromPeers), _ -> new ArrayList<>())
                        .add(each.address());
            }
        }
        List<String> names = new ArrayList<>(groups.keySet());
        Collections.sort(names);
        Collections.shuffle(names, random);
        names.sort(Comparator.comparingInt(
                name -> name.equals(NAMES_FROM_PEERS) ? Integer.MAX_VALUE : linked.getOrDefault(name, 0)));
        names.forEach(name -> Collections.shuffle(groups.getOrDefault(name, List.of()), random));
        Deque<PeerAddress> order = new ArrayDeque<>();
        for (int round = 0; !names.isEmpty(); round++) {
            for (var each = names.iterator(); each.hasNext(); ) {
                List<PeerAddress> members = groups.getOrDefault(each.next(), List.of());
                if (round < members.size()) {
                    order.add(members.get(round));
                } else {
                    each.remove();
                }
            }
        }
        return order;
    }
}
