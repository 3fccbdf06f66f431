package dev.rensa.node.peer.message;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.state.BucketRoots;
import dev.rensa.protocol.state.StateBucket;
import dev.rensa.protocol.verdict.RejectionReason;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The bodies of the messages that carry account states (docs/internals/protocol-peers.md §3). */
final class StateMessages {

    /** A u16 length, a bitmap of 32 bytes, 256 roots. */
    static final int MAX_PAGE_BYTES = Short.BYTES + 32 + 256 * 32;

    /** First bucket, number of buckets, part: a u16 each. */
    static final int RANGE_BYTES = 3 * Short.BYTES;

    private static final int MIN_PAGE_BYTES = Short.BYTES;

    static final BodyCodec<Message.GetStateRoots> ROOTS_REQUEST = new BodyCodec<>(
            Message.GetStateRoots.class,
            (writer, request) -> writer.writeFixed(request.block()),
            reader -> new Message.GetStateRoots(reader.readFixed(BlockHash.LENGTH, BlockHash::of)),
            _ -> BlockHash.LENGTH);

    static final BodyCodec<Message.StateRoots> ROOTS = new BodyCodec<>(
            Message.StateRoots.class, StateMessages::write, StateMessages::readRoots, StateMessages::size);

    static final BodyCodec<Message.GetStateChunk> CHUNK_REQUEST = new BodyCodec<>(
            Message.GetStateChunk.class,
            StateMessages::write,
            StateMessages::readRequest,
            _ -> BlockHash.LENGTH + RANGE_BYTES);

    static final BodyCodec<Message.StateChunk> CHUNK = new BodyCodec<>(
            Message.StateChunk.class, StateMessages::write, StateMessages::readChunk, StateMessages::size);

    static final BodyCodec<Message.GetBase> BASE_REQUEST = new BodyCodec<>(
            Message.GetBase.class,
            (writer, request) -> writer.writeU63(request.trustedHeight()),
            reader -> new Message.GetBase(reader.readU63()),
            _ -> Long.BYTES);

    static final BodyCodec<Message.Base> BASE = new BodyCodec<>(
            Message.Base.class,
            (writer, base) -> writeSized(writer.writeU63(base.baseHeight()), base.proof()),
            reader -> new Message.Base(reader.readU63(), readSized(reader)),
            base -> Long.BYTES + Integer.BYTES + base.proof().remaining());

    static final BodyCodec<Message.GetPast> PAST_REQUEST = new BodyCodec<>(
            Message.GetPast.class,
            (writer, request) -> writer.writeU63(request.top()).writeFlag(request.wantsBodies()),
            reader -> new Message.GetPast(reader.readU63(), reader.readFlag()),
            _ -> Long.BYTES + 1);

    static final BodyCodec<Message.Past> PAST = new BodyCodec<>(
            Message.Past.class,
            (writer, past) -> writeSized(writer, past.page()),
            reader -> new Message.Past(readSized(reader)),
            past -> Integer.BYTES + past.page().remaining());

    private StateMessages() {}

    static void writeSized(ByteWriter writer, ByteBuffer bytes) {
        writer.writeU31(bytes.remaining()).writeBytes(copyOf(bytes));
    }

    static ByteBuffer readSized(ByteReader reader) {
        return ByteBuffer.wrap(reader.readBytes(reader.readU31())).asReadOnlyBuffer();
    }

    static byte[] copyOf(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }

    private static void write(ByteWriter writer, Message.StateRoots roots) {
        writer.writeFixed(roots.block()).writeList(roots.pages(), (w, page) -> w.writeSized16(copyOf(page)));
    }

    private static Message.StateRoots readRoots(ByteReader reader) {
        BlockHash block = reader.readFixed(BlockHash.LENGTH, BlockHash::of);
        List<ByteBuffer> pages = reader.readList(
                BucketRoots.PAGES,
                MIN_PAGE_BYTES,
                r -> ByteBuffer.wrap(r.readSized16(MAX_PAGE_BYTES)).asReadOnlyBuffer());
        if (!pages.isEmpty() && pages.size() != BucketRoots.PAGES) {
            throw new MalformedException(
                    RejectionReason.MALFORMED,
                    "bucket roots must have " + BucketRoots.PAGES + " pages or none, not " + pages.size());
        }
        return new Message.StateRoots(block, pages);
    }

    private static void write(ByteWriter writer, Message.GetStateChunk request) {
        writer.writeFixed(request.block())
                .writeU16(request.first())
                .writeU16(request.count())
                .writeU16(request.part());
    }

    private static Message.GetStateChunk readRequest(ByteReader reader) {
        BlockHash block = reader.readFixed(BlockHash.LENGTH, BlockHash::of);
        int first = reader.readU16();
        int count = reader.readU16();
        requireRange(first, count, 1);
        int part = reader.readU16();
        if (part > 0 && count > 1) {
            throw new MalformedException(
                    RejectionReason.MALFORMED, "a part must belong to one bucket, not to " + count);
        }
        return new Message.GetStateChunk(block, first, count, part);
    }

    private static void write(ByteWriter writer, Message.StateChunk chunk) {
        writer.writeFixed(chunk.block())
                .writeU16(chunk.first())
                .writeU16(chunk.buckets().size());
        chunk.buckets().forEach(bucket -> bucket.write(writer));
        writer.writeU16(chunk.part()).writeList(chunk.partRoots(), ByteWriter::writeFixed);
    }

    private static Message.StateChunk readChunk(ByteReader reader) {
        BlockHash block = reader.readFixed(BlockHash.LENGTH, BlockHash::of);
        int first = reader.readU16();
        int count = reader.readU16();
        requireRange(first, count, 0);
        List<StateBucket> buckets = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            buckets.add(StateBucket.read(reader, first + i));
        }
        int part = reader.readU16();
        List<Hash> partRoots =
                reader.readList(MessageLimits.MAX_BUCKET_PARTS, Hash.LENGTH, r -> r.readFixed(Hash.LENGTH, Hash::of));
        Message.StateChunk chunk = new Message.StateChunk(block, first, buckets, part, partRoots);
        requireWholeOrPart(chunk);
        return chunk;
    }

    private static void requireWholeOrPart(Message.StateChunk chunk) {
        int parts = chunk.partRoots().size();
        boolean canonical = chunk.isPart()
                ? parts > 1 && chunk.part() < parts && chunk.buckets().size() == 1 && isFull(chunk)
                : chunk.part() == 0;
        if (!canonical) {
            throw new MalformedException(
                    RejectionReason.NOT_CANONICAL,
                    "part " + chunk.part() + " of " + parts + " with "
                            + chunk.buckets().size() + " buckets is out of range or has an invalid number of accounts");
        }
    }

    /** Only the last part may have fewer entries, but not none. */
    private static boolean isFull(Message.StateChunk chunk) {
        int entries = chunk.buckets().getFirst().entries().size();
        return entries == StateBucket.PART_ENTRIES
                || (entries > 0 && chunk.part() == chunk.partRoots().size() - 1);
    }

    private static int size(Message.StateRoots roots) {
        return BlockHash.LENGTH
                + roots.pages().stream()
                        .mapToInt(page -> Short.BYTES + page.remaining())
                        .sum();
    }

    private static int size(Message.StateChunk chunk) {
        return BlockHash.LENGTH
                + RANGE_BYTES
                + Integer.BYTES
                + chunk.partRoots().size() * Hash.LENGTH
                + chunk.buckets().stream().mapToInt(StateBucket::size).sum();
    }

    private static void requireRange(int first, int count, int least) {
        if (count < least || count > MessageLimits.MAX_CHUNK_BUCKETS || first + count > BucketRoots.BUCKETS) {
            throw new MalformedException(
                    RejectionReason.MALFORMED,
                    "a chunk of " + count + " buckets starting at " + first + " is out of range");
        }
    }
}
