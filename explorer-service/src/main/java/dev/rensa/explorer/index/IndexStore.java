package dev.rensa.explorer.index;

import dev.rensa.explorer.store.ExplorerDatabase;
import dev.rensa.explorer.store.WriterLease;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.Effect;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.work.Work;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.database.Sql;
import dev.rensa.service.node.Checkpoint;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the index in SQL that SQLite and PostgreSQL both support. Each change is one transaction, so a kill leaves the
 * whole change or nothing. One thread writes. All methods throw {@link DatabaseException} when the database fails.
 */
@Singleton
public final class IndexStore {

    /** A genesis may have a million accounts. As one batch they would need hundreds of megabytes. */
    private static final int ENTRIES_PER_BATCH = 10_000;

    /** Ordered as queries access them, so that truncation cannot deadlock with a query. */
    private static final List<String> TABLES = List.of("index_cursor", "transfer", "block", "account");

    private final Database database;
    private final ChainQueries queries;
    private final WriterLease lease;
    private final IndexWindow window;

    /** A store that writes while it holds the lease. */
    public IndexStore(Database database, ChainQueries queries, WriterLease lease, IndexWindow window) {
        this.database = database;
        this.queries = queries;
        this.lease = lease;
        this.window = window;
    }

    /** Whether this explorer is the single writer of its database. Throws while that is unknown. */
    public boolean mayWrite() {
        return lease.isMine();
    }

    /** Empty before the first network. */
    public Optional<IndexCursor> cursor() {
        return queries.cursor();
    }

    /** See {@link ChainQueries#oldestHeight}. */
    public long oldestHeight() {
        return queries.oldestHeight();
    }

    /** Hash of the indexed block at a height; empty above the cursor. */
    public Optional<BlockHash> hashAt(long height) {
        return queries.blockAt(height).map(IndexedBlock::hash);
    }

    /** Cumulative work of the indexed block at a height; empty above the cursor. */
    public Optional<Work> workAt(long height) {
        return queries.blockAt(height).map(IndexedBlock::work);
    }

    /**
     * Deletes all data and initialises a network with its block 0 and its allocations.
     *
     * @param ordered whether a user requested it; it then runs even if another explorer is the writer
     * @return whether it was done; not if another explorer writes now
     */
    public boolean begin(Genesis genesis, boolean ordered) {
        return database.writeAndGet(sql -> {
            if (!ordered && !lease.renew(sql)) {
                return false;
            }
            for (String table : TABLES) {
                sql.execute(database.dialect().truncate(table));
            }
            insertAllocations(sql, genesis.allocations());
            Block block0 = genesis.block0();
            ConnectedBlock first =
                    new ConnectedBlock(block0, Work.ofTarget(block0.header().target()), Amount.ZERO);
            insertBlocks(sql, List.of(first));
            insertCursor(sql, genesis, first);
            StoredGenesis.writeAssetEntries(sql, genesis);
            sql.execute("DELETE FROM balance_mark");
            new AssetIndexWriter(sql).begin(genesis, block0.header());
            return true;
        });
    }

    /** Whether the index is meant to have every block, and not only a window. */
    public boolean keepsAllBlocks() {
        return window.length() == null;
    }

    /**
     * Replaces all data with one block and the state after it. Nothing changes if that state cannot be read.
     *
     * @param ordered as for {@link #begin}
     * @return whether it was done; not if the cursor has moved since, or another explorer writes now
     */
    public boolean beginAt(IndexCursor from, ConnectedBlock first, Checkpoint state, boolean ordered) {
        // A lot can come before its asset, and a state may not fit into memory, so it is read twice.
        List<AssetDefinition> definitions = new ArrayList<>();
        state.read(page -> page.forEach(entry -> {
            if (entry instanceof AssetState asset) {
                definitions.add(asset.definition());
            }
        }));
        return database.writeAndGet(sql -> {
            if ((!ordered && !lease.renew(sql)) || !moveCursor(sql, from, first)) {
                return false;
            }
            for (String table : List.of("transfer", "block", "account", "balance_mark")) {
                // TRUNCATE would block all readers during the download.
                sql.execute("DELETE FROM " + table);
            }
            insertAllocations(sql, from.genesis().allocations());
            sql.execute("UPDATE account SET balance = 0");
            AssetIndexWriter assets = new AssetIndexWriter(sql);
            assets.beginAt(first.block(), definitions);
            state.read(page -> {
                AccountChanges.opening(page).add(sql);
                assets.addState(state.height(), page);
            });
            assets.endAt(first.block().header());
            insertBlocks(sql, List.of(first));
            insertTransactions(sql, List.of(first));
            return true;
        });
    }

    private static void insertAllocations(Sql sql, List<Allocation> all) throws SQLException {
        for (int first = 0; first < all.size(); first += ENTRIES_PER_BATCH) {
            AccountChanges changes = new AccountChanges();
            all.subList(first, Math.min(first + ENTRIES_PER_BATCH, all.size()))
                    .forEach(it -> changes.allocated(it.account(), it.amount().mon()));
            changes.add(sql);
        }
    }

    /**
     * Takes back every block above a height, then appends blocks.
     *
     * @param from the cursor that the step was planned at
     * @param keepHeight the last block that stays, at most the cursor's height
     * @param blocks linked to that one and to each other, ascending
     * @return whether it was done; not if the cursor has moved since, or another explorer writes now
     */
    public boolean advance(IndexCursor from, long keepHeight, List<ConnectedBlock> blocks) {
        return database.writeAndGet(sql -> {
            // Runs first, so that a second explorer on the database blocks here and then sees the moved cursor.
            if (!lease.renew(sql) || !moveCursor(sql, from, blocks.getLast())) {
                return false;
            }
            AssetIndexWriter assets = new AssetIndexWriter(sql);
            assets.align(from);
            if (keepHeight < from.height()) {
                assets.undo(keepHeight);
                undo(sql, keepHeight);
            }
            assets.append(blocks.stream().map(ConnectedBlock::block).toList());
            BalanceMarks.note(sql, blocks);
            insertBlocks(sql, blocks);
            insertTransactions(sql, blocks);
            AccountChanges changes = new AccountChanges();
            blocks.forEach(block -> sum(block, changes));
            changes.add(sql);
            window.prune(
                    sql,
                    blocks.getLast().block().header().timestampMillis(),
                    blocks.stream()
                            .mapToInt(it -> 1 + it.block().transactions().size())
                            .sum());
            return true;
        });
    }

    private static void sum(ConnectedBlock connected, AccountChanges changes) {
        Effect.Credit reward = connected.reward();
        changes.mined(reward.account(), reward.changeMon());
        connected.block().transactions().forEach(changes::transfer);
    }

    private static void undo(Sql sql, long keepHeight) throws SQLException {
        AccountChanges changes = new AccountChanges();
        long firstPlace = Place.of(keepHeight + 1, 0);
        sql.forEach(
                "SELECT raw FROM transfer WHERE place >= ?",
                row -> changes.transfer(Transaction.decode(row.getBytes(1))),
                firstPlace);
        sql.forEach(
                "SELECT miner, subsidy + fees FROM block WHERE height > ?",
                row -> changes.mined(PublicKey.of(row.getBytes(1)), row.getLong(2)),
                keepHeight);
        changes.undo(sql);
        sql.update("DELETE FROM transfer WHERE place >= ?", firstPlace);
        sql.update("DELETE FROM block WHERE height > ?", keepHeight);
    }

    private static void insertBlocks(Sql sql, List<ConnectedBlock> blocks) throws SQLException {
        String columns = "height, hash, header, timestamp_millis, miner, work, subsidy, fees, size, transaction_count";
        sql.batch(Sql.insert("block", columns), blocks, connected -> {
            Block block = connected.block();
            BlockHeader header = block.header();
            return Sql.values(
                    header.height(),
                    block.hash().toBytes(),
                    header.toBytes(),
                    header.timestampMillis(),
                    header.miner().toBytes(),
                    connected.work().toBytes(),
                    connected.subsidy().mon(),
                    connected.block().fees().mon(),
                    block.size(),
                    block.transactions().size());
        });
    }

    private static void insertTransactions(Sql sql, List<ConnectedBlock> blocks) throws SQLException {
        List<Map.Entry<Long, Transaction>> byPlace = new ArrayList<>();
        for (ConnectedBlock connected : blocks) {
            int position = 0;
            for (Transaction transaction : connected.block().transactions()) {
                byPlace.add(Map.entry(Place.of(connected.block().height(), position++), transaction));
            }
        }
        sql.batch(
                Sql.insert("transfer", "place, id_order, raw"),
                byPlace,
                each -> Sql.values(
                        each.getKey(),
                        ExplorerDatabase.order(each.getValue().id()),
                        each.getValue().toBytes()));
    }

    private static void insertCursor(Sql sql, Genesis genesis, ConnectedBlock first) throws SQLException {
        byte[] hash = first.block().hash().toBytes();
        sql.update(
                "INSERT INTO index_cursor (id, network, genesis, height, hash, work) VALUES (1, ?, ?, 0, ?, ?)",
                hash,
                StoredGenesis.document(genesis),
                hash,
                first.work().toBytes());
    }

    private static boolean moveCursor(Sql sql, IndexCursor from, ConnectedBlock to) throws SQLException {
        int moved = sql.update(
                "UPDATE index_cursor SET height = ?, hash = ?, work = ? WHERE network = ? AND hash = ?",
                to.block().height(),
                to.block().hash().toBytes(),
                to.work().toBytes(),
                from.network().toBytes(),
                from.hash().toBytes());
        return moved == 1;
    }
}
