package dev.rensa.wallet.store.record;

import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.store.listener.StoreListener;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferId;
import java.nio.ByteBuffer;
import java.sql.JDBCType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds steps to stored transfers. An ordinary step is appended to the history, without reading the row. A step that
 * replaces the nonce, the transaction or the block rewrites the row. Both update only the previous version, because a
 * lost update would lose a payment.
 */
public final class TransferUpdates {
    /** Fewer changes are faster as a batch of single updates, which needs no planning. */
    private static final int MIN_TOGETHER = 4;

    /** Open transfers always belong to the current chain. */
    private static final String REWRITE = update(TransferRows.PROGRESS_COLUMNS + ", " + TransferRows.SIGNING_COLUMNS)
            + ", chain = CASE WHEN ? = 1 THEN 0 ELSE chain END WHERE version = ? AND id = ?";

    private final Sql sql;
    private final Dialect dialect;
    private final StoreListener listener;

    /** The parameters of an appending update. The transfers of a block often have equal ones. */
    private record Appendix(List<Object> progress, int flags, ByteBuffer steps, int storedVersion, Object block) {
        static Appendix of(TransferChange change) {
            Transfer after = change.after();
            return new Appendix(
                    TransferRows.progress(after),
                    TransferFlag.of(change.steps()),
                    ByteBuffer.wrap(HistoryFormat.encode(after, change.steps())),
                    change.storedVersion(),
                    Sql.typed(after.block(), JDBCType.BINARY));
        }

        @SuppressWarnings("ByteBufferBackingArray") // The buffer wraps a whole array, to compare it by its content.
        List<Object> values() {
            return List.of(progress, flags, steps.array(), storedVersion, block);
        }
    }

    public TransferUpdates(Sql sql, Dialect dialect, StoreListener listener) {
        this.sql = sql;
        this.dialect = dialect;
        this.listener = listener;
    }

    private static String update(String columns) {
        return "UPDATE sent SET " + columns.replace(",", " = ?,") + " = ?, flags = flags | ?";
    }

    /** Appending takes no nonce, so only the rewritten rows must keep the order of their changes. */
    public void write(List<TransferChange> changes) throws SQLException {
        Set<TransferId> appended = append(changes.stream()
                .filter(change ->
                        change.keepsTransaction() && !change.after().state().isUnpaid())
                .toList());
        for (List<TransferChange> others : Sql.chunks(changes.stream()
                .filter(change -> !appended.contains(change.after().id()))
                .toList())) {
            rewrite(others);
        }
    }

    /** Returns the updated transfers. It skips those that have ended, or that leave their block. */
    private Set<TransferId> append(List<TransferChange> changes) throws SQLException {
        String statement = update(TransferRows.PROGRESS_COLUMNS) + ", history = " + dialect.appendBytes("history")
                + " WHERE version = ? AND (block IS NULL OR block = ?)"
                + " AND state <> 'final' AND NOT " + TransferRows.UNPAID + " AND id";
        Map<Appendix, List<TransferId>> groups = changes.stream()
                .collect(Collectors.groupingBy(
                        Appendix::of,
                        LinkedHashMap::new,
                        Collectors.mapping(change -> change.after().id(), Collectors.toList())));
        Set<TransferId> updated = new HashSet<>();
        List<Map.Entry<Appendix, TransferId>> singles = new ArrayList<>();
        for (Map.Entry<Appendix, List<TransferId>> group : groups.entrySet()) {
            for (List<TransferId> ids : Sql.chunks(group.getValue())) {
                // PostgreSQL prepares all partial indexes for each statement. SQLite would copy a large statement's
                // pages.
                if (dialect == Dialect.POSTGRESQL && ids.size() >= MIN_TOGETHER) {
                    updated.addAll(sql.queryWithFreshPlan(
                            statement + " IN " + Sql.placeholders(ids.size()) + " RETURNING id",
                            row -> TransferRows.id(row.getBytes(1)),
                            group.getKey().values(),
                            TransferRows.keys(ids)));
                } else {
                    ids.forEach(id -> singles.add(Map.entry(group.getKey(), id)));
                }
            }
        }
        int[] changed = sql.batch(
                statement + " = ?",
                singles,
                each -> Sql.values(each.getKey().values(), TransferRows.key(each.getValue())));
        IntStream.range(0, changed.length)
                .filter(index -> changed[index] == 1)
                .forEach(index -> updated.add(singles.get(index).getValue()));
        return updated;
    }

    private void rewrite(List<TransferChange> changes) throws SQLException {
        Map<TransferId, TransferChange> byId = changes.stream()
                .collect(Collectors.toMap(change -> change.after().id(), change -> change));
        Map<TransferId, List<@Nullable Object>> values = new HashMap<>();
        List<List<@Nullable Object>> formerPlans = new ArrayList<>();
        List<List<@Nullable Object>> formerPayments = new ArrayList<>();
        List<Transfer> before = sql.queryWithFreshPlan(
                TransferRows.SELECT + " WHERE id IN " + Sql.placeholders(byId.size()),
                row -> {
                    StoredTransfer stored = TransferRows.readWithHistory(row);
                    Transfer transfer = stored.transfer();
                    TransferChange change = Objects.requireNonNull(byId.get(transfer.id()));
                    requireCurrent(transfer.version() == change.storedVersion());
                    values.put(
                            transfer.id(), rewritten(stored, change, PaymentTerms.dictionary(transfer.sender(), row)));
                    PaidPlan.entryBefore(stored, change.after())
                            .ifPresent(entry -> formerPlans.add(Sql.values(entry, TransferRows.key(transfer.id()))));
                    StepFacts.paymentBefore(stored, change.after())
                            .ifPresent(entry -> formerPayments.add(Sql.values(entry, TransferRows.key(transfer.id()))));
                    return transfer;
                },
                TransferRows.keys(byId.keySet()));
        requireCurrent(before.size() == changes.size());
        listener.endedTransfersChange(
                sql, before.stream().filter(each -> !each.state().isOpen()).toList());
        int[] changed = sql.batch(
                REWRITE,
                changes,
                change -> Objects.requireNonNull(values.get(change.after().id())));
        requireCurrent(IntStream.of(changed).allMatch(rows -> rows == 1));
        sql.batch(StepFacts.append("former_plans", dialect), formerPlans, row -> row);
        sql.batch(StepFacts.append("former_payments", dialect), formerPayments, row -> row);
    }

    private static List<@Nullable Object> rewritten(StoredTransfer before, TransferChange change, byte[] dictionary) {
        Transfer after = change.after();
        List<TransferEvent> history = Stream.concat(before.history().stream(), change.steps().stream())
                .toList();
        return Sql.values(
                TransferRows.progress(after),
                TransferRows.signing(
                        new StoredTransfer(after, history), before.transfer().request(), dictionary),
                TransferFlag.of(change.steps()),
                after.state().isOpen() ? 1 : 0,
                change.storedVersion(),
                TransferRows.key(after.id()));
    }

    private static void requireCurrent(boolean isCurrent) throws SQLException {
        if (!isCurrent) {
            throw new SQLException("a transfer was changed by another writer: nothing was written");
        }
    }
}
