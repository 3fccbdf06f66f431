package dev.rensa.explorer.index;

import dev.rensa.explorer.store.ExplorerDatabase;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.work.Work;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.database.Sql;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The queries of the index, in SQL that works on SQLite and PostgreSQL. Thread-safe. Every list is bounded by the limit
 * that the caller names. All methods throw {@link DatabaseException} when the database fails.
 */
@Singleton
public final class ChainQueries {

    private static final String BLOCKS = "SELECT " + Rows.BLOCK_COLUMNS + " FROM block ";
    static final String TRANSACTIONS = "SELECT " + Rows.TRANSACTION_COLUMNS
            + " FROM transfer t JOIN block b ON b.height = t.place >> " + Place.POSITION_BITS + " ";

    static final String OLDEST = "SELECT MIN(height) FROM block";

    private static final String MINERS = """
        SELECT miner, COUNT(*) AS blocks, SUM((subsidy + fees) >> 32) AS rewards_high,
            SUM((subsidy + fees) & 4294967295) AS rewards_low, MAX(height) AS last_height
        FROM block WHERE height >= ? AND height > 0
        GROUP BY miner ORDER BY blocks DESC, miner LIMIT ?
        """;

    private static final int HEX_DIGITS = 64;
    private static final int ORDER_DIGITS = 16;

    /** The cache is emptied above this size. */
    private static final int MAX_DEFINITIONS = 10_000;

    private final Database database;

    /** An id is the hash of its definition, so an entry never becomes wrong. */
    private final Map<AssetId, AssetDefinition> definitions = new ConcurrentHashMap<>();

    private volatile @Nullable StoredGenesis readGenesis;

    public ChainQueries(Database database) {
        this.database = database;
    }

    public Optional<IndexCursor> cursor() {
        Optional<StoredGenesis> known = genesis();
        return known.flatMap(read -> database.first(
                "SELECT height, hash, work FROM index_cursor WHERE network = ?",
                row -> new IndexCursor(
                        read.network(),
                        read.genesis(),
                        row.getLong("height"),
                        BlockHash.of(row.getBytes("hash")),
                        Work.fromBytes(row.getBytes("work"))),
                read.network().toBytes()));
    }

    /** Empty before the first network. */
    public Optional<String> coinSymbol() {
        return genesis().map(it -> it.genesis().coinSymbol());
    }

    /** A genesis may name a million allocations; it is read again only when the network is another one. */
    private Optional<StoredGenesis> genesis() {
        Optional<BlockHash> network =
                database.first("SELECT network FROM index_cursor", row -> BlockHash.of(row.getBytes("network")));
        return network.flatMap(hash -> known(hash).or(() -> readOnce(hash)));
    }

    private Optional<StoredGenesis> known(BlockHash network) {
        return Optional.ofNullable(readGenesis).filter(last -> last.network().equals(network));
    }

    /** Only one thread reads, because a copy for each request would exhaust the memory. */
    private synchronized Optional<StoredGenesis> readOnce(BlockHash network) {
        Optional<StoredGenesis> read = known(network).or(() -> database.snapshot(StoredGenesis::read));
        read.ifPresent(genesis -> readGenesis = genesis);
        return read;
    }

    /** The height of the first block that the index keeps: 0, unless it has a window. */
    public long oldestHeight() {
        return database.number(OLDEST);
    }

    public Optional<IndexedBlock> block(BlockHash hash) {
        return database.first(BLOCKS + "WHERE hash = ?", Rows::block, hash.toBytes());
    }

    public Optional<IndexedBlock> blockAt(long height) {
        return database.first(BLOCKS + "WHERE height = ?", Rows::block, height);
    }

    /** Blocks from a height downwards. */
    public List<IndexedBlock> blocksDown(long fromHeight, int limit) {
        return database.query(
                BLOCKS + "WHERE height <= ? ORDER BY height DESC LIMIT ?", Rows::block, fromHeight, limit);
    }

    public Optional<IndexedTransaction> transaction(TransactionId id) {
        return database
                .query(TRANSACTIONS + "WHERE t.id_order = ?", Rows::transaction, ExplorerDatabase.order(id))
                .stream()
                .filter(found -> found.transaction().id().equals(id))
                .findFirst();
    }

    /** A block's transactions in their order, from a position on. */
    public List<IndexedTransaction> transactionsIn(long height, int fromPosition, int limit) {
        return database.query(
                TRANSACTIONS + "WHERE t.place >= ? AND t.place < ? ORDER BY t.place LIMIT ?",
                Rows::transaction,
                Place.of(height, fromPosition),
                Place.of(height + 1, 0),
                limit);
    }

    /** The transactions mined last, newest first. */
    public List<IndexedTransaction> latestTransactions(int limit) {
        return database.query(TRANSACTIONS + "ORDER BY t.place DESC LIMIT ?", Rows::transaction, limit);
    }

    /** Empty for an account without activity. */
    public Optional<IndexedAccount> account(PublicKey key) {
        return database.first("SELECT * FROM account WHERE key = ?", Rows::account, key.toBytes());
    }

    /** The newest transactions that an account sent or received, newest first. */
    public List<IndexedTransaction> transactionsOf(PublicKey key, int limit) {
        return database.snapshot(
                sql -> new EntryQuery(database.dialect(), key, EntryFilter.COINS).newest(sql, Long.MAX_VALUE, limit));
    }

    /** Empty if the index has no transaction that this account has sent. */
    public Optional<IndexedTransaction> newestSentBy(PublicKey key) {
        return database
                .snapshot(sql -> new EntryQuery(database.dialect(), key, EntryFilter.COINS).newestSent(sql))
                .stream()
                .findFirst();
    }

    /** Who mined the blocks from a height on, most blocks first; block 0 has no miner. */
    public List<IndexedMiner> miners(long fromHeight, int limit) {
        return database.query(MINERS, Rows::miner, fromHeight, limit);
    }

    /** Blocks of which the hash begins with the given hexadecimal digits, 1 to 64 in lower case. */
    public List<IndexedBlock> blocksByPrefix(String hexPrefix, int limit) {
        return database.query(
                BLOCKS + "WHERE hash BETWEEN ? AND ? ORDER BY hash LIMIT ?",
                Rows::block,
                bytes(hexPrefix, '0'),
                bytes(hexPrefix, 'f'),
                limit);
    }

    /** Transactions of which the id begins with the given hexadecimal digits, 1 to 64 in lower case. */
    public List<TransactionId> transactionsByPrefix(String hexPrefix, int limit) {
        return database
                .query(
                        "SELECT raw FROM transfer WHERE id_order BETWEEN ? AND ? ORDER BY id_order LIMIT ?",
                        row -> Transaction.decode(row.getBytes("raw")).id(),
                        ExplorerDatabase.order(TransactionId.of(bytes(hexPrefix, '0'))),
                        ExplorerDatabase.order(TransactionId.of(bytes(hexPrefix, 'f'))),
                        limit)
                .stream()
                .filter(id -> hexPrefix.length() <= ORDER_DIGITS || id.toHex().startsWith(hexPrefix))
                .toList();
    }

    /** Accounts with activity, of which the keys lie within two bounds, both included. */
    public List<PublicKey> accountsBetween(PublicKey lowest, PublicKey highest, int limit) {
        return database.query(
                "SELECT key FROM account WHERE key BETWEEN ? AND ? ORDER BY key LIMIT ?",
                row -> PublicKey.of(row.getBytes("key")),
                lowest.toBytes(),
                highest.toBytes(),
                limit);
    }

    /** The definition of an asset that the index has seen. */
    public Optional<AssetDefinition> definition(AssetId id) {
        if (definitions.size() > MAX_DEFINITIONS) {
            definitions.clear();
        }
        Optional<AssetDefinition> found = Optional.ofNullable(definitions.get(id))
                .or(() -> database.first(
                        "SELECT definition FROM asset WHERE id = ?",
                        row -> AssetDefinition.decode(row.getBytes(1)),
                        id.toBytes()));
        found.ifPresent(definition -> definitions.putIfAbsent(id, definition));
        return found;
    }

    /** The newest transactions that have this memo, or an operation with it, before a {@link IndexedTransaction#place}. */
    public List<IndexedTransaction> withMemo(String memo, long before, int limit) {
        return byMemo("%1$s = ? AND place < ? ORDER BY place DESC", List.of(Rows.utf8(memo), before), limit);
    }

    /** Some transactions with a memo that begins with a text, newest first. */
    public List<IndexedTransaction> withMemoPrefix(String prefix, int limit) {
        return byMemo("%1$s >= ? AND %1$s < ? ORDER BY %1$s, place", rangeOf(prefix), limit);
    }

    /** The memo of an operation, and the {@link IndexedTransaction#place} of its transaction. */
    public record PlacedMemo(String memo, long place) {}

    /** Some memos of operations that begin with a text, before a place. It reads no transaction. */
    public List<PlacedMemo> operationMemos(String prefix, long before, int limit) {
        return database.query(
                "SELECT memo, place FROM operation_memo WHERE memo >= ? AND memo < ? AND place < ? ORDER BY memo, place LIMIT ?",
                row -> new PlacedMemo(new String(row.getBytes(1), StandardCharsets.UTF_8), row.getLong(2)),
                rangeOf(prefix),
                before,
                limit);
    }

    /** The transactions at some places, newest first. */
    public List<IndexedTransaction> at(List<Long> places) {
        return database.query(
                TRANSACTIONS + "WHERE t.place IN " + Sql.placeholders(places.size()) + " ORDER BY t.place DESC",
                Rows::transaction,
                places);
    }

    private static List<byte[]> rangeOf(String prefix) {
        byte[] lowest = Rows.utf8(prefix);
        // No text of UTF-8 contains the byte 0xff.
        byte[] highest = Arrays.copyOf(lowest, lowest.length + 1);
        highest[lowest.length] = (byte) 0xff;
        return List.of(lowest, highest);
    }

    private List<IndexedTransaction> byMemo(String condition, List<?> bounds, int limit) {
        String coins = "SELECT place FROM transfer WHERE " + ExplorerDatabase.isCoin(database.dialect()) + " AND "
                + EntryQuery.HAS_MEMO + " AND " + condition.formatted(EntryQuery.MEMO);
        String operations = "SELECT place FROM operation_memo WHERE " + condition.formatted("memo");
        return database.query(
                TRANSACTIONS + "WHERE t.place IN (SELECT * FROM (" + coins + " LIMIT ?) AS coins UNION SELECT * FROM ("
                        + operations + " LIMIT ?) AS operations) ORDER BY t.place DESC LIMIT ?",
                Rows::transaction,
                bounds,
                limit,
                bounds,
                limit,
                limit);
    }

    /** The height of the last block that is dated before a time; the height below the oldest block if that is not. */
    public long heightBefore(long timeMillis) {
        return database.snapshot(sql -> {
            // The steps do not depend on the tip, so an answer stays the same where times of blocks can go back.
            long blocks = sql.number("SELECT height + 1 FROM index_cursor");
            long oldest = sql.number(OLDEST);
            String isBefore = "SELECT COUNT(*) FROM block WHERE height = ? AND timestamp_millis < ?";
            long count = 0;
            for (long step = Long.highestOneBit(blocks); step > 0; step /= 2) {
                long height = count + step - 1;
                count += height < oldest ? step : step * sql.number(isBefore, height, timeMillis);
            }
            return count - 1;
        });
    }

    static byte[] bytes(String hexPrefix, char fill) {
        return HexFormat.of().parseHex(hexPrefix + String.valueOf(fill).repeat(HEX_DIGITS - hexPrefix.length()));
    }
}
