package dev.rensa.node.peer.message;

import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.ValidatorKeyText;

/**
 * Identity of a node: the BIP-340 key it proves to hold in every handshake. It stays the same when the node's address
 * changes.
 */
public record NodeKey(PublicKey key) implements Comparable<NodeKey> {

    public static NodeKey fromHex(String hex) {
        return new NodeKey(PublicKey.fromHex(hex));
    }

    /**
     * Reads 64 hexadecimal digits, or the form {@code validator1p…}.
     *
     * @throws dev.rensa.protocol.member.InvalidMemberException for any other text
     */
    public static NodeKey parse(String text) {
        return text.matches(TextFormats.HASH) ? fromHex(text) : new NodeKey(ValidatorKeyText.parse(text));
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
