package dev.rensa.node.quorum.finality;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Seal;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.List;
import java.util.Map;

/**
 * Consecutive headers from a checkpoint or block 0 on. The second one has the seal, so the hash of the last one fixes the
 * validators.
 *
 * @param ballots those after the first header
 * @param headers at least two
 */
record SealedHeaders(Map<PublicKey, PublicKey> ballots, List<BlockHeader> headers) {

    /** Two of the longest intervals that have seals. */
    static final int MAX_HEADERS = 4_000;

    BlockHeader first() {
        return headers.getFirst();
    }

    BlockHeader last() {
        return headers.getLast();
    }

    ByteWriter write(ByteWriter writer) {
        return Seal.writeBallots(writer, ballots).writeList(headers, (w, header) -> header.write(w));
    }

    static SealedHeaders read(ByteReader reader) {
        Map<PublicKey, PublicKey> ballots = Seal.readBallots(reader);
        List<BlockHeader> headers = reader.readList(MAX_HEADERS, BlockHeader.BYTES, BlockHeader::readAnyVersion);
        if (headers.size() < 2) {
            throw new MalformedException(RejectionReason.MALFORMED, "a checkpoint arrived without its seal");
        }
        return new SealedHeaders(ballots, headers);
    }
}
