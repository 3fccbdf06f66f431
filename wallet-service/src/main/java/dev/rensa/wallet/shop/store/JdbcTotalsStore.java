package dev.rensa.wallet.shop.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.shop.sale.DayTotals;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.shop.sale.totals.SaleCount;
import dev.rensa.wallet.shop.sale.totals.TillDay;
import dev.rensa.wallet.shop.sale.totals.TotalsStore;
import dev.rensa.wallet.store.record.TransferRows;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.TransferId;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The hourly sums of tills, and the sales that they lack. */
@Singleton
public final class JdbcTotalsStore implements TotalsStore {

    /** A shop has more only while its history is counted for the first time, or its issuer gives no points. */
    private static final int MAX_UNCOUNTED = 5_000;

    private static final String UNCOUNTED = "SELECT id FROM sale WHERE changes > counted_changes";
    private static final String UNNOTICED = "SELECT sale_id FROM sale_refund WHERE noticed = 0";

    /** The expression keeps the planner from an index of all the shop's rows. */
    private static final String NEWEST_OF_SHOP = " AND shop || '' = ? ORDER BY day DESC LIMIT " + MAX_UNCOUNTED;

    private final Database database;
    private final JdbcSaleStore sales;

    /** The writer of payments locks sales in any order, so waiting for one could end in a deadlock. */
    private final String unlessLocked;

    public JdbcTotalsStore(Database database) {
        this.database = database;
        this.sales = new JdbcSaleStore(database);
        this.unlessLocked = database.isShared() ? " FOR NO KEY UPDATE SKIP LOCKED" : "";
    }

    @Override
    public Reading read(TillDay day, ListPlace before, int limit) {
        return alongIndexes(sql -> {
            List<Uncounted> uncounted = load(sql, uncountedIds(day)).stream()
                    .filter(it -> it.sale().terms().network().equals(day.network())
                            && it.sale().terms().asset().equals(day.asset().id()))
                    .toList();
            Map<String, DayTotals> byTill = HourRows.read(sql, day, day.firstHour(), day.lastHour());
            Map<String, DayTotals> debts = HourRows.read(sql, day, SaleCount.ANY_HOUR, SaleCount.ANY_HOUR);
            Set<String> changed = uncounted.stream()
                    .filter(it -> !it.counted().equals(SaleCount.NONE))
                    .map(it -> it.sale().terms().id())
                    .collect(Collectors.toSet());
            Map<String, ListPlace> places = byTill.keySet().stream()
                    .flatMap(till -> places(day, till, before, limit + changed.size()).stream())
                    .filter(it -> !changed.contains(it.getKey()))
                    .sorted(Map.Entry.comparingByValue(ListPlace.NEWEST_FIRST))
                    .limit(limit)
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
            Map<ListPlace, Sale> listed = new HashMap<>();
            find(List.copyOf(places.keySet()))
                    .forEach((id, sale) -> listed.put(Objects.requireNonNull(places.get(id)), sale));
            DayTotals sums = Stream.concat(byTill.values().stream(), debts.values().stream())
                    .reduce(DayTotals.ZERO, DayTotals::plus);
            return new Reading(sums, listed, uncounted);
        });
    }

    /** If there are too many, the newest ones, and all that were accepted or undone around the day. */
    private List<String> uncountedIds(TillDay day) {
        String shop = day.seller().shop().toHex();
        List<String> ids = new ArrayList<>(ids(UNCOUNTED + NEWEST_OF_SHOP, shop));
        ids.addAll(ids(UNNOTICED + NEWEST_OF_SHOP, shop));
        if (ids.size() >= MAX_UNCOUNTED) {
            String around = " shop = ? AND day BETWEEN ? AND ?";
            List<Object> days = List.of(shop, day.firstAssetDay() - 1, day.firstAssetDay() + 1);
            ids.addAll(ids(UNCOUNTED + " AND" + around, days));
            ids.addAll(ids("SELECT sale_id FROM sale_refund WHERE" + around, days));
        }
        return ids.stream().distinct().toList();
    }

    private List<Map.Entry<String, ListPlace>> places(TillDay day, String till, ListPlace before, int limit) {
        String order = database.dialect().bytewise("order_number");
        ListPlace end = before.hour() > day.lastHour() ? new ListPlace(day.lastHour(), Long.MAX_VALUE, "") : before;
        return database.query(
                "SELECT id, counted_hour, at, order_number FROM sale WHERE shop = ? AND till = ? AND counted_hour >= ?"
                        + " AND (counted_hour, at, " + order + ") < (?, ?, ?) AND network = ? AND asset = ?"
                        + " ORDER BY counted_hour DESC, at DESC, " + order + " DESC LIMIT ?",
                row -> Map.entry(row.getString(1), new ListPlace(row.getInt(2), row.getLong(3), row.getString(4))),
                day.seller().shop().toHex(),
                till,
                day.firstHour(),
                List.of(end.hour(), end.atMillis(), end.order()),
                day.network().toHex(),
                day.asset().id().toHex(),
                limit);
    }

    @Override
    public void noticeRefunds() {
        if (ids(UNNOTICED + " LIMIT 1").isEmpty()) {
            return;
        }
        database.write(sql -> {
            List<Map.Entry<String, Integer>> refunds = sql.query(
                    "SELECT sale_id, number FROM sale_refund CROSS JOIN sale WHERE sale.id = sale_id AND noticed = 0"
                            + " ORDER BY sale_refund.day DESC LIMIT " + Sql.MAX_LIST + unlessLocked,
                    row -> Map.entry(row.getString(1), row.getInt(2)));
            sql.batch(ChangedSales.UPDATE + "id = ?", refunds, it -> Sql.values(it.getKey()));
            sql.batch(
                    "UPDATE sale_refund SET noticed = 1 WHERE sale_id = ? AND number = ?",
                    refunds,
                    it -> Sql.values(it.getKey(), it.getValue()));
        });
    }

    @Override
    public List<Uncounted> uncounted(BlockHash network, Sale.@Nullable Terms before, int limit) {
        String query = UNCOUNTED + " AND network = ? AND (day, at, id) < (?, ?, ?)"
                + " ORDER BY day DESC, at DESC, id DESC LIMIT ?";
        List<Object> end = before == null
                ? List.of(Integer.MAX_VALUE, 0L, "")
                : List.of(before.day().number(), before.atMillis(), before.id());
        return alongIndexes(sql -> load(sql, ids(query, network.toHex(), end, limit)));
    }

    /** In the order of the ids. */
    private List<Uncounted> load(Sql sql, List<String> ids) throws SQLException {
        Map<String, Sale> found = find(ids);
        Map<String, Uncounted> loaded = new HashMap<>();
        for (List<String> some : Sql.chunks(ids)) {
            sql.queryWithFreshPlan(
                            "SELECT id, counted, counted_hour, changes, COALESCE(due_at, check_at) FROM sale"
                                    + " WHERE id IN " + Sql.placeholders(some.size()),
                            row -> new Uncounted(
                                    Objects.requireNonNull(found.get(row.getString(1))),
                                    HourRows.decode(row.getString(2), row.getInt(3)),
                                    row.getInt(4),
                                    row.getObject(5) != null),
                            some)
                    .forEach(it -> loaded.put(it.sale().terms().id(), it));
        }
        return ids.stream().map(id -> Objects.requireNonNull(loaded.get(id))).toList();
    }

    private Map<String, Sale> find(List<String> ids) {
        return Sql.chunks(ids).stream()
                .flatMap(some -> sales.select(" WHERE sale.id IN " + Sql.placeholders(some.size()), some).stream())
                .collect(Collectors.toMap(sale -> sale.terms().id(), Function.identity()));
    }

    @Override
    public void count(Map<Uncounted, SaleCount> counts) {
        if (counts.isEmpty()) {
            return;
        }
        List<Map.Entry<Uncounted, SaleCount>> all = List.copyOf(counts.entrySet());
        // Counting raises `changes` too, so that only one of two replicas succeeds.
        String update = "UPDATE sale SET counted = ?, counted_hour = ?, changes = changes + 1,"
                + " counted_changes = changes + 1 WHERE id = (SELECT id FROM sale WHERE id = ? AND changes = ?"
                + unlessLocked + ")";
        database.write(sql -> {
            int[] changed = sql.batch(
                    update,
                    all,
                    it -> Sql.values(
                            HourRows.encode(it.getValue()),
                            it.getValue().hour(),
                            it.getKey().sale().terms().id(),
                            it.getKey().changes()));
            HourRows.replace(
                    sql,
                    IntStream.range(0, changed.length)
                            .filter(index -> changed[index] == 1)
                            .mapToObj(all::get)
                            .toList());
        });
    }

    @Override
    public Map<TransferId, FollowedBlock> blocksOf(List<TransferId> transfers) {
        Map<TransferId, FollowedBlock> blocks = new HashMap<>();
        for (List<byte[]> ids : Sql.chunks(TransferRows.keys(transfers))) {
            String query = "SELECT id, height, block FROM sent WHERE block IS NOT NULL AND id IN "
                    + Sql.placeholders(ids.size());
            Sql.RowMapper<Map.Entry<TransferId, FollowedBlock>> mapper = row -> Map.entry(
                    TransferRows.id(row.getBytes(1)), new FollowedBlock(row.getLong(2), BlockHash.of(row.getBytes(3))));
            database.queryWithFreshPlan(query, mapper, ids).forEach(it -> blocks.put(it.getKey(), it.getValue()));
        }
        return blocks;
    }

    @Override
    public Optional<Long> timeOf(FollowedBlock block) {
        return database.first(
                "SELECT at FROM book_block WHERE height = ? AND hash = ?",
                row -> row.getLong(1),
                block.height(),
                block.hash().toBytes());
    }

    /** PostgreSQL's statistics lag behind a busy day. It would expect few sales, and read and sort all of them. */
    private <T> T alongIndexes(Database.Call<T> call) {
        return database.inSnapshot(sql -> {
            if (database.isShared()) {
                sql.execute("SET LOCAL enable_seqscan = off; SET LOCAL enable_bitmapscan = off;"
                        + " SET LOCAL enable_sort = off; SET LOCAL jit = off");
            }
            return call.with(sql);
        });
    }

    private List<String> ids(String query, Object... parameters) {
        return database.query(query, row -> row.getString(1), parameters);
    }
}
