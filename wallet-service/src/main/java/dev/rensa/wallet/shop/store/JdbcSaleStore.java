package dev.rensa.wallet.shop.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Lookup;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.shop.sale.SaleRefund;
import dev.rensa.wallet.shop.sale.SaleStore;
import dev.rensa.wallet.shop.sale.Seller;
import dev.rensa.wallet.store.DueRows;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import jakarta.inject.Singleton;
import java.sql.JDBCType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Sales, refunds and daily sums in three tables. */
@Singleton
public final class JdbcSaleStore implements SaleStore {

    private static final String BY_ID = " WHERE id = ?";
    private static final String TALLY = "shop, till, asset, day, kind";

    private static final String WITH_REFUND_FLAG = SaleRows.SALES.replaceFirst(
            "SELECT", "SELECT (SELECT 1 FROM sale_refund WHERE sale_refund.sale_id = sale.id LIMIT 1),");

    private final Database database;
    private final Lookup<Found> byId;
    private final UsedLimits usedLimits;
    private final Lookup<Map.Entry<Integer, SaleRefund>> numberedRefunds;

    private record Found(Sale sale, boolean hasRefunds) {}

    public JdbcSaleStore(Database database) {
        this.database = database;
        this.byId = new Lookup<>(
                database, WITH_REFUND_FLAG, "sale.id", row -> new Found(SaleRows.sale(row), row.getInt(1) == 1));
        this.usedLimits = new UsedLimits(database);
        this.numberedRefunds = new Lookup<>(
                database, SaleRows.REFUNDS, "sale_id", row -> Map.entry(row.getInt("number"), SaleRows.refund(row)));
    }

    @Override
    public List<Boolean> addAll(List<NewSale> sales) {
        // PostgreSQL's driver would merge inserts with VALUES, and not tell which of them has added its row.
        String insert = "INSERT INTO sale (id, network, shop, till, order_number, wallet_id, holder, asset, day, at,"
                + " spent, earned, due_at, spend_transfer, earn_transfer)"
                + " SELECT ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ? WHERE TRUE ON CONFLICT DO NOTHING";
        return changed(database.writeAndGet(sql -> sql.batch(insert, sales, JdbcSaleStore::values)));
    }

    private static List<Boolean> changed(int[] counts) {
        return IntStream.of(counts).mapToObj(count -> count == 1).toList();
    }

    private static List<@Nullable Object> values(NewSale sale) {
        Sale.Terms terms = sale.terms();
        String first = sale.first().value();
        return Sql.values(
                terms.id(),
                terms.network().toHex(),
                terms.shop().toHex(),
                terms.till(),
                terms.order(),
                terms.wallet().value(),
                terms.holder().toHex(),
                terms.asset().toHex(),
                terms.day().number(),
                terms.atMillis(),
                terms.spent(),
                terms.earned(),
                Sql.typed(sale.dueAtMillis(), JDBCType.BIGINT),
                Sql.typed(terms.spent() > 0 ? first : null, JDBCType.VARCHAR),
                Sql.typed(terms.spent() > 0 ? null : first, JDBCType.VARCHAR));
    }

    @Override
    public Optional<Sale> find(String id) {
        return byId.first(id).map(it -> it.hasRefunds() ? withRefunds(it.sale(), refundsOf(id)) : it.sale());
    }

    /** The query steps from shop to shop, because an index of order numbers would slow each sale. */
    @Override
    public List<Sale> withOrder(BlockHash network, String order) {
        List<String> ids = database.query("""
WITH RECURSIVE shops (shop) AS (SELECT MIN(shop) FROM sale UNION ALL
SELECT (SELECT MIN(sale.shop) FROM sale WHERE sale.shop > shops.shop) FROM shops WHERE shop IS NOT NULL)
SELECT shop FROM shops WHERE shop IS NOT NULL""", row -> Sale.id(network, PublicKey.fromHex(row.getString(1)), order));
        return database.textsAmong("SELECT id FROM sale WHERE id IN ", List.of(), ids).stream()
                .flatMap(id -> find(id).stream())
                .toList();
    }

    @Override
    public List<Sale> withRefundKey(BlockHash network, String key) {
        return database
                .query(
                        "SELECT sale_id FROM sale_refund WHERE substr(id, 17) = ?",
                        row -> row.getString(1),
                        SaleRefund.endOfId(key))
                .stream()
                .flatMap(id -> find(id).stream())
                .filter(sale -> sale.terms().network().equals(network))
                .toList();
    }

    @Override
    public void noteUndoKey(String id, String key, String refund) {
        database.update(
                Sql.insert("sale_undo_key", "key_hash, sale_id, refund_id")
                        + " ON CONFLICT (key_hash, sale_id) DO UPDATE SET refund_id = excluded.refund_id",
                SaleRefund.endOfId(key),
                id,
                refund);
    }

    @Override
    public Map<String, String> undoneWithKey(String key) {
        return database
                .query(
                        "SELECT sale_id, refund_id FROM sale_undo_key WHERE key_hash = ?",
                        row -> Map.entry(row.getString(1), row.getString(2)),
                        SaleRefund.endOfId(key))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private List<SaleRefund> refundsOf(String id) {
        return numberedRefunds.rows(id).stream()
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    @Override
    public void addParts(String id, List<Sale.Part> parts) {
        for (int number = 1; number <= parts.size(); number++) {
            Sale.Part part = parts.get(number - 1);
            database.update(
                    Sql.insert("sale_part", "sale_id, number, transfer_id, units"),
                    id,
                    number,
                    Objects.requireNonNull(part.step().transfer()).value(),
                    part.units());
        }
        database.update("UPDATE sale SET parts = ?, check_at = 0" + BY_ID, parts.size(), id);
    }

    @Override
    public void earn(String id, TransferId transfer) {
        database.update(JdbcEarningStore.EARN + BY_ID, transfer.value(), id);
    }

    @Override
    public void postponeEarning(String id, Transfer.Reason reason, long untilMillis) {
        database.update(
                "UPDATE sale SET earn_code = ?, earn_reason = ?, due_at = NULL, check_at = ?" + BY_ID
                        + " AND earn_transfer IS NULL AND cancelled_at IS NULL",
                reason.code(),
                reason.detail(),
                untilMillis,
                id);
    }

    @Override
    public void cancel(String id, String actor, long nowMillis) {
        database.update(
                "UPDATE sale SET cancelled_at = COALESCE(cancelled_at, ?), cancelled_by = COALESCE(cancelled_by, ?),"
                        + " earn_code = ?, earn_reason = ?,"
                        + " due_at = NULL, check_at = 0, reconcile_at = COALESCE("
                        + "(SELECT 0 FROM found_earning WHERE sale_id = sale.id LIMIT 1), reconcile_at)" + BY_ID,
                nowMillis,
                actor,
                Sale.CANCELLED.code(),
                Sale.CANCELLED.detail(),
                id);
    }

    @Override
    public List<String> claimChecks(long nowMillis, long untilMillis) {
        return DueRows.claim(database, "sale", "check_at", nowMillis, untilMillis);
    }

    @Override
    public void checkAgain(String id, long claimedUntilMillis, @Nullable Long atMillis) {
        database.update(
                "UPDATE sale SET check_at = ?" + BY_ID + " AND check_at = ?",
                Sql.typed(atMillis, JDBCType.BIGINT),
                id,
                claimedUntilMillis);
    }

    @Override
    public boolean hasReturned(String id) {
        return database.number("SELECT 1 FROM sale" + BY_ID + " AND returned = 1", id) == 1;
    }

    @Override
    public boolean isReturning(String id) {
        return database.number("SELECT returned FROM sale" + BY_ID + " AND reconcile_at IS NOT NULL", id) == 1;
    }

    @Override
    public Set<String> awaitingRefunds(List<String> ids) {
        return Set.copyOf(
                database.textsAmong("SELECT id FROM sale WHERE reconcile_at IS NOT NULL AND id IN ", List.of(), ids));
    }

    @Override
    public void addEarned(String id, long units, Runnable more) {
        String add = "UPDATE sale SET earned = ?, due_at = 0, changes = changes + 1" + BY_ID + " AND earned = 0";
        database.inTransaction(() -> {
            if (database.update(add, units, id) == 1) {
                more.run();
            }
            return true;
        });
    }

    @Override
    public void giveUpEarning(String id, Transfer.Reason reason) {
        database.update(
                "UPDATE sale SET earn_code = ?, earn_reason = ?, due_at = NULL" + BY_ID + " AND earn_transfer IS NULL",
                reason.code(),
                reason.detail(),
                id);
    }

    @Override
    public List<String> claimDue(long nowMillis, long untilMillis) {
        return DueRows.claim(database, "sale", nowMillis, untilMillis);
    }

    @Override
    public long freed(Tally tally) {
        return FreedLimits.read(database, tally);
    }

    @Override
    public long used(Tally tally) {
        return usedLimits.read(key(tally));
    }

    @Override
    public List<Boolean> useAll(List<Use> uses) {
        String upsert = "INSERT INTO till_day (" + TALLY + ", units) SELECT ?, ?, ?, ?, ?, ? WHERE ? >= 0 ON CONFLICT ("
                + TALLY + ") DO UPDATE SET units = till_day.units + excluded.units WHERE till_day.units <= ?";
        return changed(database.writeAndGet(sql -> sql.batch(upsert, uses, use -> {
            long room = use.limit() - use.units();
            return Sql.values(key(use.tally()), use.units(), room, room);
        })));
    }

    @Override
    public void useWith(Map<Tally, Long> units, Runnable writes) {
        database.inTransaction(() -> {
            writes.run();
            units.forEach((tally, amount) -> use(tally, amount, Long.MAX_VALUE));
            return true;
        });
    }

    private static List<Object> key(Tally tally) {
        Seller seller = tally.seller();
        return List.of(
                seller.shop().toHex(),
                seller.till(),
                tally.asset().toHex(),
                tally.day().number(),
                tally.kind().stored());
    }

    @Override
    public List<Sale> latest(BlockHash network, WalletId wallet, int limit) {
        return select(
                " WHERE sale.wallet_id = ? AND sale.network = ? ORDER BY sale.at DESC LIMIT ?",
                wallet.value(),
                network.toHex(),
                limit);
    }

    List<Sale> select(String condition, Object... parameters) {
        List<Sale> sales = database.query(SaleRows.SALES + condition, SaleRows::sale, parameters);
        Map<String, List<SaleRefund>> refunds = new HashMap<>();
        for (List<String> ids :
                Sql.chunks(sales.stream().map(each -> each.terms().id()).toList())) {
            database.query(
                            SaleRows.REFUNDS + " WHERE sale_id IN " + Sql.placeholders(ids.size()) + " ORDER BY number",
                            row -> Map.entry(row.getString("sale_id"), SaleRows.refund(row)),
                            ids)
                    .forEach(each -> refunds.computeIfAbsent(each.getKey(), _ -> new ArrayList<>())
                            .add(each.getValue()));
        }
        return sales.stream()
                .map(each -> withRefunds(each, refunds.getOrDefault(each.terms().id(), List.of())))
                .toList();
    }

    private static Sale withRefunds(Sale sale, List<SaleRefund> refunds) {
        return sale.withRefunds(refunds);
    }
}
