package dev.rensa.explorer.store;

import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the index's old blocks. Accounts and holdings are sums, and past balances count back from them, so both stay
 * right. The window begins at a midnight in UTC, so that it stands still while a statement is read page by page.
 *
 * @param length how long blocks are kept at least; null for always
 */
public record IndexWindow(@Nullable Duration length) {

    public static final IndexWindow ALL = new IndexWindow(null);

    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    /** Blocks and transactions that a step deletes beyond twice its new ones. A backlog must not delay the index. */
    private static final int EXTRA_ROWS_PER_WRITE = 1_000;

    private record StoredBlock(long height, long timeMillis, int transactions) {}

    /**
     * Keeps the last block before the window, because the window's opening balances are those after it.
     *
     * @param addedRows the blocks and transactions that this write has added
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
        // The tip is within the window, so a list that ends earlier is longer than the budget.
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
            // These have no index by age, and are deleted once a day.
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
