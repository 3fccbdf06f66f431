package dev.rensa.wallet.books;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.transfer.FollowedBlock;
import java.util.Base64;
import java.util.Optional;

/**
 * The last row of a page. It also holds the end of the statement, so that all pages have the same closing balance while
 * the chain grows.
 */
public record StatementCursor(long atMillis, long place, BookEnd end) {

    private static final int BYTES = 5 * Long.BYTES + BlockHash.LENGTH + 1;

    /** Empty if the text is not a cursor. */
    public static Optional<StatementCursor> parse(String text) {
        try {
            return Optional.of(ByteReader.decodeAll(Base64.getUrlDecoder().decode(text), StatementCursor::read));
        } catch (IllegalArgumentException | MalformedException e) {
            return Optional.empty();
        }
    }

    private static StatementCursor read(ByteReader reader) {
        return new StatementCursor(
                reader.readU63(),
                reader.readU63(),
                new BookEnd(
                        reader.readU63(),
                        reader.readU63(),
                        new FollowedBlock(reader.readU63(), reader.readFixed(BlockHash.LENGTH, BlockHash::of)),
                        reader.readU8() != 0));
    }

    public String toText() {
        ByteWriter writer = new ByteWriter(BYTES)
                .writeU63(atMillis)
                .writeU63(place)
                .writeU63(end.place())
                .writeU63(end.timeMillis())
                .writeU63(end.anchor().height())
                .writeFixed(end.anchor().hash())
                .writeU8(end.isSettled() ? 1 : 0);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(writer.toBytes());
    }
}
