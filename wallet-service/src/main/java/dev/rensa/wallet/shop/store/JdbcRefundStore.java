package dev.rensa.wallet.shop.store;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Lookup;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.shop.sale.RefundStore;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.shop.sale.SaleRefund;
import dev.rensa.wallet.store.DueRows;
import dev.rensa.wallet.store.JdbcRefusalStore;
import dev.rensa.wallet.transfer.Attempt;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferRefusedException;
import jakarta.inject.Singleton;
import java.sql.JDBCType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes {@code sale_refund}, and keeps the work that is due in {@code card_due} and {@code mined_refund}. */
@Singleton
public final class JdbcRefundStore implements RefundStore {

    /** Reversals for one round. Each costs a few calls to a node. */
    private static final int MAX_NAMED = 200;

    /** A daily customer's sales of more than 25 years. */
    private static final int MAX_SALES = 10_000;

    private static final int HEX_DIGITS = 64;
    private static final String OF_HOLDING =
            " JOIN sale ON sale.id = sale_id WHERE sale.network = ? AND sale.asset = ? AND sale_refund.account = ?";
    /** A row that has learnt its account since the claim stays due. */
    private static final String SET_NAMED_DUE =
            "UPDATE mined_refund SET due_at = ? WHERE network = ? AND asset = ? AND sale = ? AND transaction_id = ? AND account = ?";

    private static final String COLUMNS = "sale_id, number, id, shop, day, at, request, refunded, taken_back, kept,"
            + " transfer_id, account, owed, settled, expired, shift, lapsed, part_of, rest_spent, rest_earned,"
            + " found_in, paid_to, failure_code, failure";

    private final Database database;
    private final Lookup<Long> wakesById;

    public JdbcRefundStore(Database database) {
        this.database = database;
        this.wakesById = new Lookup<>(database, "SELECT wakes, id FROM card_due", "id", row -> row.getLong(1));
    }

    @Override
    public Map<String, List<SaleRefund>> refunds(Holding holding) {
        Map<String, List<SaleRefund>> refunds = new LinkedHashMap<>();
        database.query(
                        SaleRows.REFUNDS + OF_HOLDING + " ORDER BY sale.at, sale_id, number",
                        row -> Map.entry(row.getString("sale_id"), SaleRows.refund(row)),
                        key(holding))
                .forEach(each -> refunds.computeIfAbsent(each.getKey(), _ -> new ArrayList<>())
                        .add(each.getValue()));
        return refunds;
    }

    @Override
    public void add(Holding holding, @Nullable Integer seen, List<Addition> additions) {
        database.write(sql -> {
            // This locks the holding, so the count includes what another replica adds at the same time.
            wake(sql, holding);
            boolean fits =
                    seen == null || sql.number("SELECT COUNT(*) FROM sale_refund" + OF_HOLDING, key(holding)) == seen;
            for (Addition addition : additions) {
                if (!fits || !insert(sql, holding, addition.sale(), addition.refund())) {
                    throw new TransferRefusedException(
                            WalletProblem.BUSY, "this card has got another refund at the same time: try again");
                }
            }
        });
    }

    private static boolean insert(Sql sql, Holding holding, Sale sale, SaleRefund refund) throws SQLException {
        TransferId transfer = refund.step().transfer();
        Transfer.Reason failure = refund.step().reason();
        SaleRefund.Effect effect = refund.effect();
        SaleRefund.Origin origin = refund.origin();
        int added = sql.update(
                Sql.insert("sale_refund", COLUMNS) + " ON CONFLICT DO NOTHING",
                sale.terms().id(),
                sale.refunds().size(),
                refund.id(),
                sale.terms().shop().toHex(),
                refund.day().number(),
                refund.atMillis(),
                refund.request(),
                refund.refunded(),
                refund.takenBack(),
                refund.kept(),
                transfer == null ? null : transfer.value(),
                holding.account().toHex(),
                effect.owed(),
                effect.settled(),
                effect.expired(),
                effect.shift().toText(),
                effect.lapsed().toText(),
                origin.partOf(),
                origin.rest().spent(),
                origin.rest().earned(),
                origin.forgottenTransaction() == null
                        ? null
                        : origin.forgottenTransaction().toHex(),
                origin.paidTo() == null ? null : origin.paidTo().toHex(),
                failure == null ? null : failure.code(),
                failure == null ? null : failure.detail());
        return added == 1;
    }

    private static void wake(Sql sql, Holding holding) throws SQLException {
        sql.update(
                "INSERT INTO card_due (id, account, wakes, due_at) VALUES (?, ?, 1, 0)"
                        + " ON CONFLICT (id) DO UPDATE SET wakes = card_due.wakes + 1, due_at = 0",
                id(holding),
                holding.account().toHex());
    }

    @Override
    public void together(Runnable writes) {
        database.inTransaction(() -> {
            database.write(sql -> JdbcRefusalStore.requireUnrefused(
                    sql, database, Stream.ofNullable(Attempt.current()).toList()));
            writes.run();
            return true;
        });
    }

    @Override
    public List<Holding> claimDue(BlockHash network, long nowMillis, long untilMillis) {
        String own = "SUBSTR(id, 1, " + HEX_DIGITS + ") = '" + network.toHex() + "' AND ";
        return DueRows.claimAmong(database, "card_due", "due_at", own, nowMillis, untilMillis).stream()
                .map(JdbcRefundStore::holding)
                .toList();
    }

    @Override
    public Optional<Long> wakes(Holding holding) {
        return wakesById.first(id(holding));
    }

    @Override
    public void rest(Holding holding, long wakes, boolean owes) {
        String change = owes ? "UPDATE card_due SET due_at = NULL" : "DELETE FROM card_due";
        database.update(change + " WHERE id = ? AND wakes = ?", id(holding), wakes);
    }

    @Override
    public void postpone(Holding holding, long wakes, long untilMillis) {
        database.update("UPDATE card_due SET due_at = ? WHERE id = ? AND wakes = ?", untilMillis, id(holding), wakes);
    }

    @Override
    public Optional<Successor> successor(Holding holding) {
        List<Successor> found = database.query(
                "SELECT recipient, COUNT(due_at), COUNT(*) - COUNT(unfrozen) FROM recovery"
                        + " WHERE network = ? AND asset = ? AND holder = ? AND reason_code IS NULL GROUP BY recipient",
                row -> new Successor(PublicKey.fromHex(row.getString(1)), row.getLong(2) > 0, row.getLong(3) == 0),
                key(holding));
        List<Successor> current =
                found.stream().filter(each -> !each.isOutdated()).toList();
        List<Successor> chosen = current.isEmpty() ? found : current;
        return chosen.size() == 1 ? Optional.of(chosen.getFirst()) : Optional.empty();
    }

    @Override
    public void move(Holding holding, PublicKey account) {
        database.write(sql -> {
            sql.update("DELETE FROM card_due WHERE id = ?", id(holding));
            int moved = sql.update(
                    "UPDATE sale_refund SET account = ? WHERE EXISTS (SELECT 1 FROM sale WHERE sale.id = sale_id"
                            + " AND network = ? AND asset = ?) AND account = ?",
                    account.toHex(),
                    key(holding));
            if (moved > 0) {
                wake(sql, new Holding(holding.network(), holding.asset(), account));
            }
        });
    }

    /** Two replicas may get the same rows. That costs only time. */
    @Override
    public List<Named> claimNamed(BlockHash network, long nowMillis, long untilMillis) {
        // The concatenation keeps the database from using an index that begins with the network.
        List<Named> due = database.query(
                "SELECT network || asset || account, sale, transaction_id FROM mined_refund WHERE due_at <= ?"
                        + " AND network || '' = ? ORDER BY due_at LIMIT ?",
                row -> new Named(
                        holding(row.getString(1)),
                        TransactionId.fromHex(row.getString(2)),
                        TransactionId.fromHex(row.getString(3))),
                nowMillis,
                network.toHex(),
                MAX_NAMED);
        if (!due.isEmpty()) {
            together(() -> due.forEach(each -> setDue(each, untilMillis)));
        }
        return due;
    }

    @Override
    public void markRead(Named named) {
        setDue(named, null);
    }

    @Override
    public boolean hasUnread(BlockHash network, AssetId asset, List<TransactionId> named) {
        return !database.textsAmong(
                        "SELECT sale FROM mined_refund WHERE network = ? AND asset = ? AND due_at IS NOT NULL AND sale IN ",
                        List.of(network.toHex(), asset.toHex()),
                        named.stream().map(TransactionId::toHex).toList())
                .isEmpty();
    }

    @Override
    public boolean hasAnyUnread(BlockHash network) {
        // The concatenation keeps the database from using an index that begins with the network.
        return database.number(
                        "SELECT 1 FROM mined_refund WHERE due_at IS NOT NULL AND network || '' = ? LIMIT 1",
                        network.toHex())
                == 1;
    }

    private void setDue(Named named, @Nullable Long millis) {
        database.update(
                SET_NAMED_DUE,
                Sql.typed(millis, JDBCType.BIGINT),
                named.holding().network().toHex(),
                named.holding().asset().toHex(),
                named.sale().toHex(),
                named.reversal().toHex(),
                named.holding().account().toHex());
    }

    @Override
    public List<String> sales(Holding holding) {
        return database.query(
                "SELECT sale.id FROM account JOIN sale USING (wallet_id) WHERE network = ? AND asset = ?"
                        + " AND public_key = ? ORDER BY sale.at DESC LIMIT ?",
                row -> row.getString(1),
                key(holding),
                MAX_SALES);
    }

    private static List<String> key(Holding holding) {
        return List.of(
                holding.network().toHex(),
                holding.asset().toHex(),
                holding.account().toHex());
    }

    private static String id(Holding holding) {
        return String.join("", key(holding));
    }

    private static Holding holding(String id) {
        return new Holding(
                BlockHash.fromHex(id.substring(0, HEX_DIGITS)),
                AssetId.fromHex(id.substring(HEX_DIGITS, 2 * HEX_DIGITS)),
                PublicKey.fromHex(id.substring(2 * HEX_DIGITS)));
    }
}
