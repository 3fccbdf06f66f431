package dev.rensa.node.discovery;

import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A snapshot of the connected peers.
 *
 * @param byAddress addresses that certainly lead to a connected node
 * @param outbound addresses of those that this node dialled
 */
record Connected(Set<NodeKey> keys, Map<PeerAddress, NodeKey> byAddress, List<PeerAddress> outbound) {

    static Connected of(List<PeerLink> links) {
        Set<NodeKey> keys = new HashSet<>();
        Map<PeerAddress, NodeKey> byAddress = new HashMap<>();
        List<PeerAddress> outbound = new ArrayList<>();
        for (PeerLink link : links) {
            PeerInfo info = link.info();
            keys.add(info.key());
            if (info.outbound()) {
                byAddress.put(info.remoteAddress(), info.key());
                outbound.add(info.remoteAddress());
            } else {
                // A peer can advertise any address, so trust only the one that its connection comes from.
                info.listenAddress()
                        .filter(claimed ->
                                claimed.host().equals(info.remoteAddress().host()))
                        .ifPresent(address -> byAddress.put(address, info.key()));
            }
        }
        return new Connected(Set.copyOf(keys), Map.copyOf(byAddress), List.copyOf(outbound));
    }
}
