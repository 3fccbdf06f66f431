package dev.rensa.node.chain.storage;

import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.block.BlockState;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.protocol.work.Work;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Encodes and decodes stored values with the canonical codec. */
public final class Records {
    /** The value of a key whose presence is the only information. */
    public static final byte[] PRESENT = new byte[0];

    /** Maximum number of bytes of a rejection's sentence that are stored. */
    private static final int MAX_DETAIL_BYTES = 512;

    private static final int HEADER_RECORD_BYTES = BlockHeader.BYTES + Work.LENGTH + 10;

    private Records() {}

    /** A position on the canonical chain; the block is the canonical one at that height. */
    public record Place(long height, int index) {}

    public static byte[] height(long height) {
        return new ByteWriter(Long.BYTES).writeU63(height).toBytes();
    }

    public static long decodeHeight(byte[] bytes) {
        return decode(bytes, ByteReader::readU63);
    }

    public static byte[] bucket(int bucket) {
        return new byte[] {(byte) (bucket >>> 8), (byte) bucket};
    }

    /** The first key after an entry's. */
    public static byte[] keyAfter(StateKey key) {
        byte[] bytes = key.toBytes();
        return Arrays.copyOf(bytes, bytes.length + 1);
    }

    public static byte[] child(BlockHash parent, BlockHash child) {
        return new ByteWriter(2 * BlockHash.LENGTH)
                .writeFixed(parent)
                .writeFixed(child)
                .toBytes();
    }

    public static byte[] encode(HeaderRecord record) {
        ByteWriter writer = new ByteWriter(HEADER_RECORD_BYTES);
        record.header().write(writer);
        return writer.writeBytes(record.work().toBytes())
                .writeU8(record.state().number())
                .writeU8(record.complete() ? 1 : 0)
                .writeU63(record.anchorTimestampMillis())
                .toBytes();
    }

    public static HeaderRecord decodeHeader(BlockHash hash, byte[] bytes) {
        return decode(bytes, reader -> {
            BlockHeader header = BlockHeader.readAnyVersion(reader);
            Work work = Work.fromBytes(reader.readBytes(Work.LENGTH));
            BlockState state = BlockState.ofNumber(reader.readU8());
            boolean complete = reader.readU8() == 1;
            return new HeaderRecord(new BlockEntry(hash, header, work, state), reader.readU63(), complete);
        });
    }

    public static byte[] encodeBody(Block block) {
        ByteWriter writer = new ByteWriter(block.size());
        Block.writeBody(writer, block.transactions());
        return writer.toBytes();
    }

    public static List<Transaction> decodeBody(byte[] bytes) {
        return decode(bytes, Block::readBody);
    }

    public static byte[] encode(Place place) {
        return new ByteWriter(Long.BYTES + Integer.BYTES)
                .writeU63(place.height())
                .writeU31(place.index())
                .toBytes();
    }

    public static Place decodePlace(byte[] bytes) {
        return decode(bytes, reader -> new Place(reader.readU63(), reader.readU31()));
    }

    /** An undo record: the entries that a block changed, as they were before it. */
    public static byte[] encodeUndo(List<StateEntry> previous) {
        return new ByteWriter(Integer.BYTES + previous.size() * StateEntry.MIN_BYTES)
                .writeList(previous, (writer, entry) -> entry.write(writer))
                .toBytes();
    }

    public static List<StateEntry> decodeUndo(byte[] bytes) {
        return decode(
                bytes,
                reader -> reader.readList(Integer.MAX_VALUE, StateEntry.MIN_BYTES, StateEntry::readPossiblyEmpty));
    }

    public static byte[] encode(Rejection rejection) {
        byte[] detail = rejection.detail().getBytes(StandardCharsets.UTF_8);
        return new ByteWriter(64)
                .writeU8(rejection.reason().number())
                .writeBytes(Arrays.copyOf(detail, Math.min(detail.length, MAX_DETAIL_BYTES)))
                .toBytes();
    }

    public static Rejection decodeRejection(byte[] bytes) {
        return decode(bytes, reader -> {
            RejectionReason reason = RejectionReason.ofNumber(reader.readU8()).orElse(RejectionReason.INVALID_ANCESTOR);
            return new Rejection(reason, new String(reader.readBytes(reader.remaining()), StandardCharsets.UTF_8));
        });
    }

    /**
     * Decodes a stored value.
     *
     * @throws StorageException if it does not have its form
     */
    public static <T> T decode(byte[] bytes, Function<ByteReader, T> decoder) {
        return decoding(() -> ByteReader.decodeAll(bytes, decoder));
    }

    /**
     * Decodes a value that is stored under several keys.
     *
     * @throws StorageException if it does not have its form
     */
    public static <T> T decoding(Supplier<T> decoder) {
        try {
            return decoder.get();
        } catch (MalformedException | IndexOutOfBoundsException | IllegalArgumentException | ArithmeticException e) {
            throw new StorageException(
                    "the store is damaged: a value cannot be decoded. Restore the data directory, or delete"
                            + " it and let the node catch up from its peers",
                    e);
        }
    }
}
