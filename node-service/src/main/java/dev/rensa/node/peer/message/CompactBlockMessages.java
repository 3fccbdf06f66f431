package dev.rensa.node.peer.message;

import dev.rensa.node.peer.message.Message.BlockTransactions;
import dev.rensa.node.peer.message.Message.CompactBlock;
import dev.rensa.node.peer.message.Message.GetBlockTransactions;
import dev.rensa.node.peer.message.Message.Prefilled;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.protocol.work.Work;
import java.util.List;

/** Encodes compact blocks and the messages that complete them (docs/internals/protocol-peers.md, section 5). */
final class CompactBlockMessages {

    /** A compact block without transactions. */
    static final int EMPTY_BYTES = BlockHeader.BYTES + Work.LENGTH + Long.BYTES + 2 * Integer.BYTES;

    static final BodyCodec<CompactBlock> BLOCK = new BodyCodec<>(
            CompactBlock.class, CompactBlockMessages::write, CompactBlockMessages::read, CompactBlockMessages::bytesOf);

    static final BodyCodec<GetBlockTransactions> REQUEST = new BodyCodec<>(
            GetBlockTransactions.class,
            CompactBlockMessages::write,
            CompactBlockMessages::readRequest,
            request -> BlockHash.LENGTH + request.indexes().size() * Integer.BYTES);

    static final BodyCodec<BlockTransactions> ANSWER = new BodyCodec<>(
            BlockTransactions.class,
            CompactBlockMessages::write,
            CompactBlockMessages::readAnswer,
            answer -> BlockHash.LENGTH + TransactionMessages.sizeOf(answer.transactions()));

    private CompactBlockMessages() {}

    private static void write(ByteWriter writer, CompactBlock block) {
        block.header().write(writer);
        writer.writeBytes(block.work().toBytes()).writeLong(block.salt());
        block.ids().write(writer, Block.MAX_TRANSACTIONS);
        writer.writeList(
                block.prefilled(), (w, prefilled) -> prefilled.transaction().write(w.writeU31(prefilled.index())));
    }

    private static CompactBlock read(ByteReader reader) {
        BlockHeader header = BlockHeader.readAnyVersion(reader);
        Work work = Work.fromBytes(reader.readBytes(Work.LENGTH));
        long salt = reader.readLong();
        ShortIds ids = ShortIds.read(reader, Block.MAX_TRANSACTIONS);
        List<Prefilled> prefilled = reader.readList(
                Block.MAX_TRANSACTIONS - ids.size(),
                Integer.BYTES + Transaction.SMALLEST_BYTES,
                r -> new Prefilled(r.readU31(), Transaction.read(r)));
        requireAscending(prefilled.stream().mapToInt(Prefilled::index).toArray(), ids.size() + prefilled.size());
        return new CompactBlock(header, work, salt, ids, prefilled);
    }

    private static void write(ByteWriter writer, GetBlockTransactions request) {
        writer.writeFixed(request.block()).writeList(request.indexes(), ByteWriter::writeU31);
    }

    private static GetBlockTransactions readRequest(ByteReader reader) {
        BlockHash block = reader.readFixed(BlockHash.LENGTH, BlockHash::of);
        List<Integer> indexes = reader.readList(Block.MAX_TRANSACTIONS, Integer.BYTES, ByteReader::readU31);
        requireAscending(indexes.stream().mapToInt(index -> index).toArray(), Block.MAX_TRANSACTIONS);
        return new GetBlockTransactions(block, indexes);
    }

    private static void write(ByteWriter writer, BlockTransactions answer) {
        writer.writeFixed(answer.block());
        Block.writeBody(writer, answer.transactions());
    }

    private static BlockTransactions readAnswer(ByteReader reader) {
        return new BlockTransactions(reader.readFixed(BlockHash.LENGTH, BlockHash::of), Block.readBody(reader));
    }

    private static int bytesOf(CompactBlock block) {
        int bytes = EMPTY_BYTES + block.ids().size() * ShortIds.BYTES;
        for (Prefilled prefilled : block.prefilled()) {
            bytes += Integer.BYTES + prefilled.transaction().size();
        }
        return bytes;
    }

    /** Requires ascending indexes, so that each appears once and the encoding is canonical. */
    private static void requireAscending(int[] indexes, int end) {
        int last = -1;
        for (int index : indexes) {
            if (index <= last || index >= end) {
                throw new MalformedException(
                        RejectionReason.NOT_CANONICAL,
                        "transaction indexes must ascend and be below " + end + ", found " + index + " after " + last);
            }
            last = index;
        }
    }
}
