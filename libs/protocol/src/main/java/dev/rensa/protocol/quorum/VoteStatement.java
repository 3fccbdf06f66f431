package dev.rensa.protocol.quorum;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.Sha256;

/**
 * The content of a vote.
 *
 * @param epoch {@link Validators#epochId}: a vote counts only for the validators that its signer considered current
 * @param slot from 1; each slot has one leader
 * @param kind the kind of vote
 * @param block the block; 32 zero bytes in a vote to skip
 */
public record VoteStatement(Hash epoch, long slot, VoteKind kind, BlockHash block) {

    /** Width in bytes. */
    public static final int BYTES = Hash.LENGTH + Long.BYTES + 1 + BlockHash.LENGTH;

    /** Reads the canonical form. */
    public static VoteStatement read(ByteReader reader) {
        return new VoteStatement(
                reader.readFixed(Hash.LENGTH, Hash::of),
                reader.readU63(),
                VoteKind.ofNumber(reader.readU8()),
                reader.readFixed(BlockHash.LENGTH, BlockHash::of));
    }

    public void write(ByteWriter writer) {
        writer.writeFixed(epoch).writeU63(slot).writeU8(kind.number()).writeFixed(block);
    }

    /** The 32 bytes that a validator of this network signs. */
    public byte[] signingHash(BlockHash networkHash) {
        ByteWriter writer = new ByteWriter(BYTES);
        write(writer);
        return Sha256.taggedHash("rensa/vote", networkHash.toBytes(), writer.toBytes());
    }
}
