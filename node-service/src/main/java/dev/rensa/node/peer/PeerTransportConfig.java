package dev.rensa.node.peer;

import dev.rensa.node.peer.message.Hello;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.node.peer.tls.PeerTls;
import dev.rensa.protocol.crypto.BlockHash;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of the peer transport.
 *
 * @param network the result of {@link PeerGroup#identify}; nodes of another network are refused
 * @param ungrouped the hash of block 0, if nodes without a group may dial this node although it has one
 * @param bindHost address to listen on, {@code 0.0.0.0} or {@code ::} for all
 * @param bindPort 0 lets the system choose
 * @param advertisedHost name or address that others should dial; empty: where our connections come from
 * @param name display name, at most 64 characters of printable ASCII
 * @param agent software and version, with the same limits
 * @param allowedKeys if not empty, every other node is refused
 * @param maxBlockBytes maximum number of bytes of transactions a block of the network may have; longer answers are
 *     refused unread
 * @param tls the certificate authority; empty: the node keys alone authenticate TLS
 */
public record PeerTransportConfig(
        BlockHash network,
        Optional<BlockHash> ungrouped,
        String bindHost,
        int bindPort,
        Optional<String> advertisedHost,
        String name,
        String agent,
        Set<NodeKey> allowedKeys,
        int maxBlockBytes,
        Optional<PeerTls> tls,
        PeerLimits limits) {

    /**
     * Rejects values that peers would refuse in this node's hello.
     *
     * @throws IllegalArgumentException with a message that names the value
     */
    public PeerTransportConfig {
        allowedKeys = Set.copyOf(allowedKeys);
        if (bindPort < 0 || bindPort > PeerAddress.MAX_PORT) {
            throw new IllegalArgumentException("the peer port " + bindPort + " is not in 0…" + PeerAddress.MAX_PORT);
        }
        if (!Hello.isText(name) || !Hello.isText(agent)) {
            throw new IllegalArgumentException(
                    "name and agent must each be at most " + Hello.MAX_TEXT_LENGTH + " characters of printable ASCII");
        }
        advertisedHost = advertisedHost.map(host -> new PeerAddress(host, PeerAddress.MAX_PORT).host());
    }

    /** A port on loopback is useless for another machine, which would pass it on with this machine's address. */
    boolean isReachableFrom(String host) {
        return advertisedHost.isPresent() || !AddressGroups.isLoopback(bindHost) || AddressGroups.isLoopback(host);
    }
}
