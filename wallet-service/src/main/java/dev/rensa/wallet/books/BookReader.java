package dev.rensa.wallet.books;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.key.WalletId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One consistent state of the books. Use it only inside {@link BookStore#read}. */
public interface BookReader {

    /** The last block of the books; empty unless the tracker has recorded the same block. */
    Optional<BookBlock> tip(BlockHash network);

    /** The height of the last block that the tracker has recorded. */
    long followedHeight(BlockHash network);

    /** The block at a height. Old blocks without entries are not stored. */
    Optional<BookBlock> block(long height);

    /** The first stored block that counts at or after a time. */
    Optional<BookBlock> firstBlockFrom(long timeMillis);

    /**
     * The accounts of a wallet by their keys, with their indexes.
     *
     * @param index selects one account
     * @return empty if the books do not cover all of them, or more accounts of imported words may be found
     */
    Optional<Map<PublicKey, Integer>> accounts(WalletId wallet, @Nullable Integer index);

    /** Where the books of all those accounts have begun; empty if they begin with the genesis. */
    Optional<Start> start(WalletId wallet, @Nullable Integer index);

    /** The block of opening balances. Only later figures are known. */
    record Start(long height, long atMillis) {}

    /**
     * The books of some accounts just before a place.
     *
     * @param asset null for coins
     * @param firstDay leaves out lots whose last day is earlier
     */
    List<OpenBook> books(Collection<PublicKey> accounts, @Nullable AssetId asset, Day firstDay, long place);

    /** Entries of a book in their order, from one place up to but not including another. */
    List<BookEntry> entries(OpenBook book, long fromPlace, long untilPlace, int limit);

    /** The number of such entries, counted up to a limit. */
    long count(OpenBook book, long fromPlace, long untilPlace, long limit);

    /**
     * A book at a place.
     *
     * @param nextPlace of its next entry; {@link Long#MAX_VALUE} if it has no more
     */
    record OpenBook(int id, BookKey key, long balance, long nextPlace) {}

    /** A stored posting, with the time at which its block counts. */
    record BookEntry(Posting posting, long atMillis) {}
}
