package dev.rensa.protocol.block;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.protocol.work.CompactTarget;

/**
 * A block header.
 *
 * <pre>
 * offset 0     4       12      44                76         108              116         120     152    160
 *        u32   u64     32      32                32         u64              u32         32      u64
 *        ver   height  parent  transactionsRoot  stateRoot  timestampMillis  targetBits  miner   nonce
 * </pre>
 *
 * @param version the {@link RulesVersion} of the block
 * @param height distance from block 0
 * @param parent the block before; for block 0 the genesis hash
 * @param transactionsRoot RFC 6962 root over the ids of the block's transactions
 * @param stateRoot commitment to all accounts at checkpoint heights, elsewhere 32 zero bytes
 * @param timestampMillis milliseconds since 1970-01-01 UTC
 * @param target what the hash must not exceed
 * @param miner the account that receives subsidy and fees
 * @param nonce 0 to 2⁶³ − 1, free for the miner to choose
 */
public record BlockHeader(
        int version,
        long height,
        BlockHash parent,
        Hash transactionsRoot,
        Hash stateRoot,
        long timestampMillis,
        CompactTarget target,
        PublicKey miner,
        long nonce) {

    /** Width in bytes. */
    public static final int BYTES = 160;

    /** The offset of the nonce, for miners that increment it in place. */
    public static final int NONCE_OFFSET = 152;

    /** A header under rules 1. */
    public BlockHeader(
            long height,
            BlockHash parent,
            Hash transactionsRoot,
            Hash stateRoot,
            long timestampMillis,
            CompactTarget target,
            PublicKey miner,
            long nonce) {
        this(RulesVersion.COIN, height, parent, transactionsRoot, stateRoot, timestampMillis, target, miner, nonce);
    }

    /**
     * Decodes exactly one header.
     *
     * @throws MalformedException if the form is not canonical
     */
    public static BlockHeader decode(byte[] bytes) {
        return ByteReader.decodeAll(bytes, BlockHeader::read);
    }

    /**
     * Reads one header; bytes may follow it.
     *
     * @throws MalformedException if the form is not canonical
     */
    public static BlockHeader read(ByteReader reader) {
        // R-H1: the version is known.
        int version = reader.readInt();
        if (!RulesVersion.isKnown(version)) {
            throw new MalformedException(
                    RejectionReason.UNKNOWN_VERSION,
                    "block version " + Integer.toUnsignedString(version)
                            + " is unknown; this program knows versions up to " + RulesVersion.NEWEST);
        }
        return readFields(version, reader);
    }

    /** Reads a header that may have later rules. All versions keep the layout, so that old nodes see a switch. */
    public static BlockHeader readAnyVersion(ByteReader reader) {
        return readFields(reader.readU31(), reader);
    }

    private static BlockHeader readFields(int version, ByteReader reader) {
        long height = reader.readU63();
        BlockHash parent = reader.readFixed(BlockHash.LENGTH, BlockHash::of);
        Hash transactionsRoot = reader.readFixed(Hash.LENGTH, Hash::of);
        Hash stateRoot = reader.readFixed(Hash.LENGTH, Hash::of);
        long timestampMillis = reader.readU63();
        CompactTarget target = CompactTarget.read(reader);
        PublicKey miner = reader.readFixed(PublicKey.LENGTH, PublicKey::of);
        long nonce = reader.readU63();
        return new BlockHeader(
                version, height, parent, transactionsRoot, stateRoot, timestampMillis, target, miner, nonce);
    }

    public void write(ByteWriter writer) {
        writer.writeInt(version)
                .writeU63(height)
                .writeFixed(parent)
                .writeFixed(transactionsRoot)
                .writeFixed(stateRoot)
                .writeU63(timestampMillis)
                .writeInt(target.bits())
                .writeFixed(miner)
                .writeU63(nonce);
    }

    /** The canonical 160 bytes. */
    public byte[] toBytes() {
        ByteWriter writer = new ByteWriter(BYTES);
        write(writer);
        return writer.toBytes();
    }

    /** SHA-256 twice over the canonical bytes. Computed at every call: keep it where it is needed often. */
    public BlockHash hash() {
        return BlockHash.of(Sha256.doubleHash(toBytes()));
    }

    /** The same header with another content of the field for the state root. */
    public BlockHeader withStateRoot(Hash newStateRoot) {
        return new BlockHeader(
                version, height, parent, transactionsRoot, newStateRoot, timestampMillis, target, miner, nonce);
    }

    /** The same header under other rules. */
    public BlockHeader withVersion(int rules) {
        return new BlockHeader(
                rules, height, parent, transactionsRoot, stateRoot, timestampMillis, target, miner, nonce);
    }

    /** The same header with another nonce. */
    public BlockHeader withNonce(long newNonce) {
        return new BlockHeader(
                version, height, parent, transactionsRoot, stateRoot, timestampMillis, target, miner, newNonce);
    }
}
