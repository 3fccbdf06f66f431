package dev.rensa.node.peer.message;

import dev.rensa.protocol.crypto.PublicKey;

/**
 * Identity of a node: the BIP-340 key it proves to hold in every handshake. It stays the same when the node's address
 * changes.
 */
public record NodeKey(PublicKey key) implements Comparable<NodeKey> {

    public static NodeKey fromHex(String hex) {
        return new NodeKey(PublicKey.fromHex(hex));
    }

    @Override
    public int compareTo(NodeKey other) {
        return key.compareTo(other.key);
    }

    @Override
    public String toString() {
        return key.toHex();
    }
}
