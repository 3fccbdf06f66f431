package dev.rensa.explorer.index;

import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The retention period of the index: older blocks and their transactions are pruned. Balances stay correct, because the
 * index stores current totals and computes past balances backwards from these totals. The window starts at midnight
 * UTC, so that its start does not move while a client pages through a statement.
 *
 * @param length the minimum time for which blocks are kept; null keeps all blocks
 */
public record IndexWindow(@Nullable Duration length) {

    public static final IndexWindow ALL = new IndexWindow(null);

    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    /**
     * A write prunes about twice as many rows as it adds, plus this number. The limit keeps a backlog of old blocks
     * from delaying the indexing.
     */
    private static final int EXTRA_ROWS_PER_WRITE = 1_000;

    private record StoredBlock(long height, long timeMillis, int transactions) {}

    /**
     * Deletes one batch of old blocks. The last block before the window stays, because the balances after that block
     * are the window's opening balances.
     *
     * @param addedRows the number of blocks and transactions that this write has added
     */
    void prune(Sql sql, long tipMillis, int addedRows) throws SQLException {
        if (length == null) {
            return;
        }
        long windowStartMillis = Math.floorDiv(tipMillis - length.toMillis(), DAY_MILLIS) * DAY_MILLIS;
        if (oldestBlocks(sql, 2).getLast().timeMillis() >= windowStartMillis) {
            return;
        }
        int rowBudget = 2 * addedRows + EXTRA_ROWS_PER_WRITE;
        // The loop stays within this list: it reaches the tip, which is inside the window, or uses up the budget.
        List<StoredBlock> blocks = oldestBlocks(sql, rowBudget + 2);
        AssetIndexWriter assets = new AssetIndexWriter(sql);
        int firstKept = 0;
        for (; rowBudget > 0 && blocks.get(firstKept + 1).timeMillis() < windowStartMillis; firstKept++) {
            StoredBlock block = blocks.get(firstKept);
            rowBudget -= 1 + block.transactions();
            if (block.transactions() > 0) {
                assets.forget(block.height());
            }
        }
        StoredBlock oldestKept = blocks.get(firstKept);
        sql.updateWithFreshPlan("DELETE FROM transfer WHERE place < ?", Place.of(oldestKept.height(), 0));
        sql.updateWithFreshPlan("DELETE FROM block WHERE height < ?", oldestKept.height());
        if (blocks.get(firstKept + 1).timeMillis() >= windowStartMillis) {
            // Balance marks and lots have no index by age, so only the last batch of a day deletes them.
            sql.update("DELETE FROM balance_mark WHERE height < ?", oldestKept.height());
            new LotWriter(sql).forgetExpired(oldestKept.timeMillis());
        }
    }

    private static List<StoredBlock> oldestBlocks(Sql sql, int limit) throws SQLException {
        return sql.query(
                "SELECT height, timestamp_millis, transaction_count FROM block ORDER BY height LIMIT ?",
                row -> new StoredBlock(row.getLong(1), row.getLong(2), row.getInt(3)),
                limit);
    }
}
