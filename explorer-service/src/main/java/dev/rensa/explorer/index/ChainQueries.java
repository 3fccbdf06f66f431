package dev.rensa.explorer.index;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.database.DatabaseException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What can be asked of the index, from any thread. Every list is bounded by the limit that the caller names. All methods
 * throw {@link DatabaseException} when the database fails.
 */
public interface ChainQueries {

    Optional<IndexCursor> cursor();

    /** The height of the first block that the index keeps: 0, unless it has a window. */
    long oldestHeight();

    Optional<IndexedBlock> block(BlockHash hash);

    Optional<IndexedBlock> blockAt(long height);

    /** Blocks from a height downwards. */
    List<IndexedBlock> blocksDown(long fromHeight, int limit);

    Optional<IndexedTransaction> transaction(TransactionId id);

    /** A block's transactions in their order, from a position on. */
    List<IndexedTransaction> transactionsIn(long height, int fromPosition, int limit);

    /** The transactions mined last, newest first. */
    List<IndexedTransaction> latestTransactions(int limit);

    /** Empty for an account without activity. */
    Optional<IndexedAccount> account(PublicKey key);

    /**
     * Transactions that an account sent or received, newest first.
     *
     * @param after the last one of the previous page, absent for the first page
     */
    List<IndexedTransaction> transactionsOf(PublicKey key, @Nullable IndexedTransaction after, int limit);

    /** Who mined the blocks from a height on, most blocks first; block 0 has no miner. */
    List<IndexedMiner> miners(long fromHeight, int limit);

    /** Accounts with activity, of which the keys lie within two bounds, both included. */
    List<PublicKey> accountsBetween(PublicKey lowest, PublicKey highest, int limit);

    /** Blocks of which the hash begins with the given hexadecimal digits, 1 to 64 in lower case. */
    List<IndexedBlock> blocksByPrefix(String hexPrefix, int limit);

    /** Transactions of which the id begins with the given hexadecimal digits, 1 to 64 in lower case. */
    List<TransactionId> transactionsByPrefix(String hexPrefix, int limit);

    /** The definition of an asset that the index has seen. */
    Optional<AssetDefinition> definition(AssetId id);

    /** The newest transactions that have this memo, or an operation with it. */
    List<IndexedTransaction> withMemo(String memo, int limit);

    /** Some transactions with a memo that begins with a text, newest first. */
    List<IndexedTransaction> withMemoPrefix(String prefix, int limit);

    /** The height of the last block that is dated before a time; the height below the oldest block if that is not. */
    long heightBefore(long timeMillis);
}
