package dev.rensa.explorer.store;

import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.explorer.index.IndexCursor;
import dev.rensa.explorer.index.IndexedAccount;
import dev.rensa.explorer.index.IndexedBlock;
import dev.rensa.explorer.index.IndexedMiner;
import dev.rensa.explorer.index.IndexedTransaction;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.work.Work;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The queries of the index, in SQL that works on SQLite and PostgreSQL. */
@Singleton
public final class SqlChainQueries implements ChainQueries {

    private static final String BLOCKS = "SELECT " + Rows.BLOCK_COLUMNS + " FROM block ";
    private static final String TRANSACTIONS = "SELECT " + Rows.TRANSACTION_COLUMNS
            + " FROM transfer t JOIN block b ON b.height = t.place >> " + Place.POSITION_BITS + " ";

    /** Each side is read from its own index, so a page costs as much in a long history as in a short one. */
    private static final String HISTORY_PLACES = """
        SELECT place FROM (
            SELECT * FROM (
                SELECT place FROM transfer
                WHERE substr(raw, 6, 8) = ? AND place < ? AND substr(raw, 6, 32) = ?
                ORDER BY place DESC LIMIT ?) AS sent
            UNION
            SELECT * FROM (
                SELECT place FROM transfer
                WHERE substr(raw, 46, 8) = ? AND place < ? AND substr(raw, 46, 32) = ?
                ORDER BY place DESC LIMIT ?) AS received
        ) AS places ORDER BY place DESC LIMIT ?
        """;

    private static final String HISTORY =
            TRANSACTIONS + "WHERE t.place IN (" + HISTORY_PLACES + ") ORDER BY t.place DESC";

    private static final String MINERS = """
        SELECT miner, COUNT(*) AS blocks, SUM((subsidy + fees) >> 32) AS rewards_high,
            SUM((subsidy + fees) & 4294967295) AS rewards_low, MAX(height) AS last_height
        FROM block WHERE height >= ? AND height > 0
        GROUP BY miner ORDER BY blocks DESC, miner LIMIT ?
        """;

    private static final int HEX_DIGITS = 64;
    private static final int ORDER_DIGITS = 16;

    private final Database database;
    private volatile @Nullable StoredGenesis readGenesis;

    public SqlChainQueries(Database database) {
        this.database = database;
    }

    @Override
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

    @Override
    public Optional<IndexedBlock> block(BlockHash hash) {
        return database.first(BLOCKS + "WHERE hash = ?", Rows::block, hash.toBytes());
    }

    @Override
    public Optional<IndexedBlock> blockAt(long height) {
        return database.first(BLOCKS + "WHERE height = ?", Rows::block, height);
    }

    @Override
    public List<IndexedBlock> blocksDown(long fromHeight, int limit) {
        return database.query(
                BLOCKS + "WHERE height <= ? ORDER BY height DESC LIMIT ?", Rows::block, fromHeight, limit);
    }

    @Override
    public Optional<IndexedTransaction> transaction(TransactionId id) {
        return database.query(TRANSACTIONS + "WHERE t.id_order = ?", Rows::transaction, Rows.order(id)).stream()
                .filter(found -> found.transaction().id().equals(id))
                .findFirst();
    }

    @Override
    public List<IndexedTransaction> transactionsIn(long height, int fromPosition, int limit) {
        return database.query(
                TRANSACTIONS + "WHERE t.place >= ? AND t.place < ? ORDER BY t.place LIMIT ?",
                Rows::transaction,
                Place.of(height, fromPosition),
                Place.of(height + 1, 0),
                limit);
    }

    @Override
    public List<IndexedTransaction> latestTransactions(int limit) {
        return database.query(TRANSACTIONS + "ORDER BY t.place DESC LIMIT ?", Rows::transaction, limit);
    }

    @Override
    public Optional<IndexedAccount> account(PublicKey key) {
        return database.first("SELECT * FROM account WHERE key = ?", Rows::account, key.toBytes());
    }

    @Override
    public List<IndexedTransaction> transactionsOf(PublicKey key, @Nullable IndexedTransaction after, int limit) {
        long below = after == null ? Long.MAX_VALUE : Place.of(after.height(), after.position());
        return database.snapshot(sql -> transactionsOf(sql, key, below, limit));
    }

    static List<IndexedTransaction> transactionsOf(Sql sql, PublicKey key, long below, int limit) throws SQLException {
        List<Object> side = List.of(Rows.prefix(key), below, key.toBytes(), limit);
        return sql.query(HISTORY, Rows::transaction, side, side, limit);
    }

    @Override
    public List<IndexedBlock> blocksMinedBy(PublicKey key, long belowHeight, int limit) {
        return database.query(
                BLOCKS + "WHERE miner = ? AND height > 0 AND height < ? ORDER BY height DESC LIMIT ?",
                Rows::block,
                key.toBytes(),
                belowHeight,
                limit);
    }

    @Override
    public List<IndexedMiner> miners(long fromHeight, int limit) {
        return database.query(MINERS, Rows::miner, fromHeight, limit);
    }

    @Override
    public List<IndexedBlock> blocksByPrefix(String hexPrefix, int limit) {
        return database.query(
                BLOCKS + "WHERE hash BETWEEN ? AND ? ORDER BY hash LIMIT ?",
                Rows::block,
                bytes(hexPrefix, '0'),
                bytes(hexPrefix, 'f'),
                limit);
    }

    @Override
    public List<TransactionId> transactionsByPrefix(String hexPrefix, int limit) {
        return database
                .query(
                        "SELECT raw FROM transfer WHERE id_order BETWEEN ? AND ? ORDER BY id_order LIMIT ?",
                        row -> Transaction.decode(row.getBytes("raw")).id(),
                        Rows.order(TransactionId.of(bytes(hexPrefix, '0'))),
                        Rows.order(TransactionId.of(bytes(hexPrefix, 'f'))),
                        limit)
                .stream()
                .filter(id -> hexPrefix.length() <= ORDER_DIGITS || id.toHex().startsWith(hexPrefix))
                .toList();
    }

    @Override
    public List<PublicKey> accountsBetween(PublicKey lowest, PublicKey highest, int limit) {
        return database.query(
                "SELECT key FROM account WHERE key BETWEEN ? AND ? ORDER BY key LIMIT ?",
                row -> PublicKey.of(row.getBytes("key")),
                lowest.toBytes(),
                highest.toBytes(),
                limit);
    }

    private static byte[] bytes(String hexPrefix, char fill) {
        return HexFormat.of().parseHex(hexPrefix + String.valueOf(fill).repeat(HEX_DIGITS - hexPrefix.length()));
    }
}
