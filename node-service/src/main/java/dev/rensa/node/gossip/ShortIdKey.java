package dev.rensa.node.gossip;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.crypto.SipHash;
import dev.rensa.protocol.crypto.TransactionId;
import java.nio.ByteBuffer;

/**
 * Computes the short transaction ids of one compact block of one sender (docs/internals/protocol-peers.md, section 5;
 * based on BIP 152). The key is derived from the block, which takes work to make, and from the sender's salt. An
 * attacker therefore cannot prepare collisions, and an accidental collision affects only one node.
 */
public record ShortIdKey(long key0, long key1) {

    /** P-12: the key for a block and a salt. */
    public static ShortIdKey of(BlockHash block, long salt) {
        byte[] saltBytes = ByteBuffer.allocate(Long.BYTES).putLong(salt).array();
        ByteBuffer key = ByteBuffer.wrap(Hash.of(Sha256.taggedHash("rensa/short-id", block.toBytes(), saltBytes))
                .toBytes());
        return new ShortIdKey(key.getLong(), key.getLong());
    }

    public long shortId(TransactionId id) {
        return SipHash.hash(key0, key1, id);
    }
}
