package dev.rensa.explorer.history;

import dev.rensa.explorer.passport.TransactionObservation;
import dev.rensa.explorer.store.ExplorerDatabase;
import dev.rensa.explorer.store.WriterLease;
import dev.rensa.explorer.tree.TreeBlock;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.work.Work;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import jakarta.inject.Singleton;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Stores history, in SQL that SQLite and PostgreSQL both support. Thread-safe. Database failures are thrown as
 * {@code DatabaseException}.
 */
@Singleton
public final class HistoryStore {

    private static final List<String> TABLES = List.of("told", "seen_block", "passport_page");

    /** Rows per table that one cleanup batch examines. */
    private static final int DELETE_BATCH_ROWS = 2_000;

    /**
     * Rows per table that a write may delete in addition to twice those it adds. This removes expired rows under low
     * load.
     */
    private static final int EXTRA_DELETE_ROWS = 100;

    /**
     * Maximum number of pages of one passport that are read: a bound on what a transaction that flaps for days costs.
     */
    private static final int MAX_PAGES = 500;

    private static final String ADD_ARRIVALS = """
        UPDATE seen_block SET arrivals = CASE WHEN length(arrivals) > length(?) THEN arrivals ELSE ? END
        WHERE network = ? AND hash = ?
        """;

    private static final String RECORD_BATCH_ID = """
        INSERT INTO last_notes (id, notes) VALUES (1, ?)
        ON CONFLICT (id) DO UPDATE SET notes = excluded.notes WHERE last_notes.notes <> excluded.notes
        """;

    private static final String DELETE_OLD = """
        DELETE FROM {table} WHERE number IN (
            SELECT number FROM (SELECT number, time_millis FROM {table} ORDER BY number LIMIT ?) AS oldest
            WHERE time_millis < ? OR number <= ?)
        """;

    private static final String SELECT_EVENTS = """
        SELECT number, time_millis, name, json FROM told
        WHERE network = ? AND time_millis >= ? AND time_millis <= ? AND (time_millis > ? OR number > ?) AND name <> ?
        ORDER BY time_millis, number LIMIT ?
        """;

    private static final String KEYFRAME = """
        SELECT number, time_millis, name, json FROM told
        WHERE network = ? AND time_millis <= ? AND name = ? ORDER BY time_millis DESC, number DESC LIMIT 1
        """;

    private final Database database;
    private final WriterLease lease;

    /** A store that writes while it holds the lease. */
    public HistoryStore(Database database, WriterLease lease) {
        this.database = database;
        this.lease = lease;
    }

    /** Whether this explorer is the single writer of its database. Throws while that is unknown. */
    public boolean mayWrite() {
        return lease.isMine();
    }

    /** A number that changes whenever another explorer may have written since this one last held the lease. */
    public long term() {
        return lease.term();
    }

    /**
     * Stores a batch atomically and deletes rows beyond the retention limits. It deletes up to twice as many rows of
     * each kind as it adds, so that cleanup keeps up. A retry of the last stored batch is not stored again.
     *
     * @param term the {@link #term} in which the batch was built
     * @return whether it was kept; not if another explorer writes now, or may have written since that term began
     */
    public boolean keep(HistoryBatch batch, Bounds bounds, long term) {
        return database.writeAndGet(sql -> {
            if (!lease.renew(sql, term)) {
                return false;
            }
            // A batch that is repeated after an unknown outcome changes no row here.
            if (sql.update(RECORD_BATCH_ID, batch.id()) == 1) {
                insertEvents(sql, batch);
                insertBlocks(sql, batch);
                insertStamps(sql, batch);
                forget(sql, "told", bounds, 2 * batch.events().size() + EXTRA_DELETE_ROWS);
                forget(sql, "seen_block", bounds, 2 * batch.blocks().size() + EXTRA_DELETE_ROWS);
                forget(sql, "passport_page", bounds, 2 * batch.stamps().size() + EXTRA_DELETE_ROWS);
            }
            return true;
        });
    }

    private static long lastNumber(Sql sql, String table) throws SQLException {
        return sql.number("SELECT MAX(number) FROM " + table);
    }

    /** Inserts one row per item. Its first column gets the table's next number. */
    private static <T> void append(
            Sql sql, String table, String columns, Collection<T> items, Function<T, List<@Nullable Object>> values)
            throws SQLException {
        AtomicLong number = new AtomicLong(lastNumber(sql, table));
        sql.batch(
                Sql.insert(table, "number, " + columns),
                items,
                item -> Sql.values(number.incrementAndGet(), values.apply(item)));
    }

    private static void insertEvents(Sql sql, HistoryBatch batch) throws SQLException {
        append(
                sql,
                "told",
                "network, time_millis, name, json",
                batch.events(),
                event -> Sql.values(batch.network().toBytes(), event.timeMillis(), event.name(), event.json()));
    }

    private static void insertBlocks(Sql sql, HistoryBatch batch) throws SQLException {
        List<TreeBlock> unknown = new ArrayList<>();
        for (TreeBlock block : batch.blocks()) {
            if (!addArrivals(sql, batch.network(), block)) {
                unknown.add(block);
            }
        }
        append(
                sql,
                "seen_block",
                "network, hash, parent, height, timestamp_millis, work, miner, transaction_count, time_millis, arrivals",
                unknown,
                block -> Sql.values(
                        batch.network().toBytes(),
                        block.hash().toBytes(),
                        block.parent().toBytes(),
                        block.height(),
                        block.timestampMillis(),
                        block.work().toBytes(),
                        block.miner(),
                        block.transactionCount(),
                        batch.timeMillis(),
                        HistoryJson.arrivals(block.arrivals())));
    }

    /** Returns whether the block is already stored. Stored arrivals are kept even if the tree has dropped them. */
    private static boolean addArrivals(Sql sql, BlockHash network, TreeBlock block) throws SQLException {
        String arrivals = HistoryJson.arrivals(block.arrivals());
        return sql.update(
                        ADD_ARRIVALS,
                        arrivals,
                        arrivals,
                        network.toBytes(),
                        block.hash().toBytes())
                == 1;
    }

    private static void insertStamps(Sql sql, HistoryBatch batch) throws SQLException {
        append(
                sql,
                "passport_page",
                "id_order, id, time_millis, stamps",
                batch.stamps().entrySet(),
                page -> Sql.values(
                        ExplorerDatabase.order(page.getKey()),
                        page.getKey().toBytes(),
                        batch.timeMillis(),
                        HistoryJson.stamps(page.getValue())));
    }

    /**
     * Deletes one batch of each kind of row beyond the retention limits.
     *
     * @return the number of deleted rows; 0 if none are left to delete
     */
    public int forget(Bounds bounds) {
        return database.writeAndGet(sql -> {
            if (!lease.renew(sql)) {
                return 0;
            }
            int gone = 0;
            for (String table : TABLES) {
                gone += forget(sql, table, bounds, DELETE_BATCH_ROWS);
            }
            return gone;
        });
    }

    private static int forget(Sql sql, String table, Bounds bounds, int most) throws SQLException {
        long lastBeyond = lastNumber(sql, table) - bounds.rows();
        return sql.update(DELETE_OLD.replace("{table}", table), most, bounds.fromMillis(), lastBeyond);
    }

    /** When the newest event was published; 0 without one. */
    public long newestMillis(BlockHash network) {
        return database.number(
                "SELECT time_millis FROM told WHERE network = ? ORDER BY time_millis DESC LIMIT 1", network.toBytes());
    }

    /** When the oldest event that is kept was published. */
    public Optional<Long> oldestMillis(BlockHash network) {
        return database.first(
                "SELECT time_millis FROM told WHERE network = ? ORDER BY time_millis LIMIT 1",
                row -> row.getLong(1),
                network.toBytes());
    }

    /** The last snapshot of all heads at or before a time. */
    public Optional<PublishedEvent> keyframe(BlockHash network, long atMillis) {
        return database.first(KEYFRAME, HistoryStore::event, network.toBytes(), atMillis, PublishedEvent.KEYFRAME);
    }

    /**
     * Events in publication order.
     *
     * @param fromMillis inclusive start
     * @param toMillis inclusive end
     * @param after number of the last one of the previous page, for its time; 0 for the first page
     */
    public List<PublishedEvent> events(BlockHash network, long fromMillis, long toMillis, long after, int limit) {
        return database.query(
                SELECT_EVENTS,
                HistoryStore::event,
                network.toBytes(),
                fromMillis,
                toMillis,
                fromMillis,
                after,
                PublishedEvent.KEYFRAME,
                limit);
    }

    private static PublishedEvent event(ResultSet row) throws SQLException {
        return new PublishedEvent(
                row.getLong("number"), row.getLong("time_millis"), row.getString("name"), row.getString("json"));
    }

    /** Blocks between two heights, both included, highest first, with their arrivals. */
    public List<TreeBlock> blocks(BlockHash network, long lowest, long highest, int limit) {
        return database.query(
                "SELECT * FROM seen_block WHERE network = ? AND height BETWEEN ? AND ?"
                        + " ORDER BY height DESC, number DESC LIMIT ?",
                HistoryStore::block,
                network.toBytes(),
                lowest,
                highest,
                limit);
    }

    /** A block with its arrivals, on whatever branch. */
    public Optional<TreeBlock> block(BlockHash network, BlockHash hash) {
        return database.first(
                "SELECT * FROM seen_block WHERE network = ? AND hash = ?",
                HistoryStore::block,
                network.toBytes(),
                hash.toBytes());
    }

    private static TreeBlock block(ResultSet row) throws SQLException {
        return new TreeBlock(
                BlockHash.of(row.getBytes("hash")),
                BlockHash.of(row.getBytes("parent")),
                row.getLong("height"),
                row.getLong("timestamp_millis"),
                Work.fromBytes(row.getBytes("work")),
                row.getString("miner"),
                row.getInt("transaction_count"),
                HistoryJson.arrivals(row.getString("arrivals")));
    }

    /** Stamps of the pages that were kept last, by their transactions. */
    public Map<TransactionId, List<TransactionObservation>> newestStamps(int pages) {
        Map<TransactionId, List<TransactionObservation>> newest = new HashMap<>();
        database.query(
                        "SELECT id, stamps FROM passport_page ORDER BY number DESC LIMIT ?",
                        row -> Map.entry(
                                TransactionId.of(row.getBytes("id")), HistoryJson.stamps(row.getString("stamps"))),
                        pages)
                .forEach(page -> newest.computeIfAbsent(page.getKey(), _ -> new ArrayList<>())
                        .addAll(page.getValue()));
        return newest;
    }

    /** A transaction's stamps in the order in which they came. */
    public List<TransactionObservation> stamps(TransactionId id) {
        return database
                .query(
                        "SELECT stamps FROM passport_page WHERE id_order = ? AND id = ? ORDER BY number LIMIT ?",
                        row -> HistoryJson.stamps(row.getString("stamps")),
                        ExplorerDatabase.order(id),
                        id.toBytes(),
                        MAX_PAGES)
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    /** Transactions with stamps whose ids begin with 1 to 64 hexadecimal digits. */
    public List<TransactionId> stampedIds(String hexPrefix, int limit) {
        int missing = 2 * TransactionId.LENGTH - hexPrefix.length();
        TransactionId lowest = TransactionId.fromHex(hexPrefix + "0".repeat(missing));
        TransactionId highest = TransactionId.fromHex(hexPrefix + "f".repeat(missing));
        return database.query(
                "SELECT id FROM passport_page WHERE id_order BETWEEN ? AND ? AND id BETWEEN ? AND ? LIMIT ?",
                row -> TransactionId.of(row.getBytes("id")),
                ExplorerDatabase.order(lowest),
                ExplorerDatabase.order(highest),
                lowest.toBytes(),
                highest.toBytes(),
                limit);
    }
}
