package dev.rensa.wallet.shop.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.shop.sale.EarningStore;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.transfer.Companion;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferRefusedException;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** The column {@code sale.earn_transfer}, and the table {@code found_earning}. */
@Singleton
public final class JdbcEarningStore implements EarningStore {

    /** The points of a cancelled sale are taken back, so that sale is checked again. */
    static final String EARN = "UPDATE sale SET earn_transfer = ?, due_at = NULL, changes = changes + 1,"
            + " check_at = CASE WHEN cancelled_at IS NULL THEN check_at ELSE 0 END";

    /** The subquery keeps the planner from an index of all final transfers. */
    private static final String SHAREABLE = """
            SELECT id || holder || at FROM sale WHERE earn_transfer IS NULL AND earn_code IS NULL
            AND NOT EXISTS (SELECT 1 FROM found_earning WHERE sale_id = sale.id)
            AND (SELECT state FROM sent AS s WHERE s.id = unhex(spend_transfer) AND s.chain = 0
                AND NOT EXISTS (SELECT 1 FROM replaced_transaction WHERE transfer_id = s.id)
                AND (SELECT 1 FROM mined_refund AS m
                    WHERE m.network = sale.network AND m.asset = sale.asset
                    AND m.sale = CAST(lower(hex(s.transaction_id)) AS CHAR(64)) LIMIT 1) IS NULL
            ) = 'final' AND id IN
            """;

    private final Database database;

    public JdbcEarningStore(Database database) {
        this.database = database;
    }

    /** Holder and time are compared, because another sale may have got the order number after a failover. */
    @Override
    public List<Sale.Terms> shareable(List<Sale.Terms> sales) {
        Set<String> ready = Set.copyOf(database.textsAmong(
                SHAREABLE, List.of(), sales.stream().map(Sale.Terms::id).toList()));
        return sales.stream()
                .filter(each -> ready.contains(each.id() + each.holder().toHex() + each.atMillis()))
                .toList();
    }

    @Override
    public Companion naming(List<String> saleIds) {
        return new Companion() {
            // Refuses early, because a refusal in the commit makes the writer reload its state.
            @Override
            public void check() {
                String ordered = "SELECT id FROM sale WHERE earn_transfer IS NOT NULL AND id IN ";
                requireUnordered(
                        database.textsAmong(ordered, List.of(), saleIds).isEmpty());
            }

            @Override
            public void write(Transfer accepted) {
                int[] changed = database.writeAndGet(sql -> sql.batch(
                        EARN + " WHERE id = ? AND earn_transfer IS NULL",
                        saleIds,
                        id -> Sql.values(accepted.id().value(), id)));
                requireUnordered(IntStream.of(changed).allMatch(rows -> rows == 1));
            }
        };
    }

    private static void requireUnordered(boolean isUnordered) {
        if (!isUnordered) {
            throw new TransferRefusedException(WalletProblem.BUSY, "another transfer gives these points");
        }
    }

    @Override
    public Optional<ForgottenLine> forgottenLine(Sale.Terms sale) {
        return database.first(
                "SELECT units, till_tag, transfer_id FROM found_earning WHERE sale_id = ? AND asset = ? AND holder = ?"
                        + " ORDER BY units = ? DESC",
                row -> new ForgottenLine(
                        row.getLong(1),
                        new ShopMark(sale.shop(), row.getString(2)),
                        row.getString(3) == null ? null : new TransferId(row.getString(3))),
                sale.id(),
                sale.asset().toHex(),
                sale.holder().toHex(),
                sale.earned());
    }

    @Override
    public void link(String saleId, TransferId transfer) {
        database.update(
                EARN + ", reconcile_at = 0 WHERE id = ? AND EXISTS"
                        + " (SELECT 1 FROM found_earning WHERE sale_id = sale.id AND transfer_id = ? AND units = earned)",
                transfer.value(),
                saleId,
                transfer.value());
    }

    @Override
    public void dismiss(BlockHash network, Transaction forgotten) {
        Set<String> sales = ForgottenEarningRows.lines(network, forgotten).keySet();
        if (ForgottenEarningRows.needsRows(forgotten, sales.size())) {
            database.write(sql -> ForgottenEarningRows.delete(sql, forgotten, sales));
        }
    }

    @Override
    public Set<TransferId> withForgottenLines(List<Transfer> earnings) {
        return ForgottenEarningRows.repeating(database, earnings);
    }
}
