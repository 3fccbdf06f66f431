package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.received.HoldIncome;
import dev.rensa.wallet.received.HoldIncome.Origin;
import dev.rensa.wallet.received.Income;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedState;
import dev.rensa.wallet.received.SearchProgress;
import dev.rensa.wallet.store.record.EventLog;
import dev.rensa.wallet.store.record.LogEntry;
import dev.rensa.wallet.store.record.NetworkNumbers;
import dev.rensa.wallet.store.record.ReceivedRows;
import dev.rensa.wallet.store.record.ReceivedStep;
import dev.rensa.wallet.store.search.ReceivedSearch;
import dev.rensa.wallet.transfer.FollowedBlock;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes received payments and their events in the transaction that writes the blocks. */
final class IncomeWriter {
    private static final String SELECT_STEP =
            "SELECT id, asset, hold_origin, " + ReceivedStep.COLUMNS + " FROM received";
    private static final String UPDATE = "UPDATE received SET " + ReceivedStep.COLUMNS.replace(",", " = ?,") + " = ?";

    private final Sql sql;
    private final BlockHash network;
    private final Income income;

    /** The events that have no number yet. They get it late, because other replicas wait from then until the commit. */
    private final List<LogEntry> events = new ArrayList<>();

    /** The payments that were inserted as final, and whose event {@code final} is still missing. */
    private final List<ReceivedPayment> confirmed = new ArrayList<>();

    IncomeWriter(Sql sql, BlockHash network, Income income) {
        this.sql = sql;
        this.network = network;
        this.income = income;
    }

    /**
     * Writes payments from newly connected blocks.
     *
     * @param earlierEvents the events that precede those of the payments
     */
    void write(long forkHeight, List<FollowedBlock> connected, List<LogEntry.Sent> earlierEvents) throws SQLException {
        events.addAll(earlierEvents);
        step(
                ReceivedState.ORPHANED,
                forkHeight + 1,
                "state <> 'orphaned'" + " AND block <> ?".repeat(connected.size()),
                FollowedBlockRows.hashes(connected));
        long finalHeight = FollowedBlockRows.tipHeight(forkHeight, connected) - income.confirmations() + 1;
        writeRows(finalHeight, false);
        step(ReceivedState.FINAL, 0, "state = 'mined' AND height <= ?", List.of(finalHeight));
        confirmed.sort(ReceivedSearch.ORDER);
        confirmed.forEach(payment -> events.add(event(payment, 0)));
        announce();
    }

    /** Writes payments from older blocks. Those that are already final cause no events. */
    void writeFound(long tipHeight, SearchProgress progress) throws SQLException {
        writeRows(tipHeight - income.confirmations() + 1, true);
        announce();
        String change = progress.isOver()
                ? "DELETE FROM received_search WHERE network = ? AND request = ?"
                : "UPDATE received_search SET next_height = " + progress.nextHeight() + ", end_height = "
                        + progress.endHeight() + " WHERE network = ? AND request = ?";
        sql.update(change, network.toHex(), progress.request());
    }

    /**
     * New payments, and undone payments that were mined again. A new one that is deep enough is inserted as final,
     * because PostgreSQL would write all its index entries again for an update.
     */
    private void writeRows(long finalHeight, boolean areOld) throws SQLException {
        Map<Hash, ReceivedStep> known = known();
        List<ReceivedPayment> inserted = new ArrayList<>();
        List<LogEntry.Received> minedAgain = new ArrayList<>();
        for (ReceivedPayment payment : income.payments()) {
            ReceivedStep before = known.get(payment.id());
            boolean isFinal = payment.height() <= finalHeight;
            if (before == null && isFinal && areOld) {
                inserted.add(payment.settled());
            } else if (known.isEmpty() && isFinal) {
                // If some payments are stored already, all become final in one later step, which orders their events.
                events.add(event(payment, 0));
                confirmed.add(payment.confirmed());
                inserted.add(confirmed.getLast());
            } else if (before == null) {
                inserted.add(payment);
                events.add(event(payment, 0));
            } else if (before.state() == ReceivedState.ORPHANED
                    || !before.block().equals(payment.block())) {
                minedAgain.add(event(payment.minedAs(before.version() + 1), before.orphanings()));
                events.add(minedAgain.getLast());
            }
        }
        for (List<ReceivedPayment> chunk : Sql.chunks(inserted)) {
            ReceivedRows.insert(sql, chunk);
        }
        update(UPDATE + ", chain = 0", minedAgain);
        if (!known.isEmpty()) {
            ReceivedRows.markPrices(sql, income.payments());
        }
    }

    /** The last steps of those payments that are stored already. */
    private Map<Hash, ReceivedStep> known() throws SQLException {
        Map<Hash, ReceivedStep> known = new HashMap<>();
        for (List<Hash> ids :
                Sql.chunks(income.payments().stream().map(ReceivedPayment::id).toList())) {
            sql.forEach(
                    SELECT_STEP + ReceivedRows.BY_ID + " IN " + Sql.placeholders(ids.size()),
                    row -> known.put(Hash.of(row.getBytes("id")), ReceivedStep.read(row)),
                    network,
                    ids);
        }
        return known;
    }

    /** Gives the matching payments from a height on a new state. It works in parts, because a reset undoes very many. */
    private void step(ReceivedState state, long fromHeight, String condition, List<?> parameters) throws SQLException {
        String query = SELECT_STEP + " WHERE " + NetworkNumbers.MATCHES + " AND height >= ? AND " + condition
                + " ORDER BY height, position, id LIMIT " + Sql.MAX_LIST;
        long height = fromHeight;
        while (true) {
            List<LogEntry.Received> steps = sql.queryWithFreshPlan(
                    query,
                    row -> event(
                            Hash.of(row.getBytes("id")),
                            ReceivedStep.read(row).next(state),
                            row.getBytes("asset") != null,
                            ReceivedRows.origin(row)),
                    network,
                    height,
                    parameters);
            update(UPDATE, steps);
            events.addAll(steps);
            if (steps.size() < Sql.MAX_LIST) {
                return;
            }
            announce();
            height = steps.getLast().step().height();
        }
    }

    private void update(String update, List<LogEntry.Received> steps) throws SQLException {
        sql.batch(
                update + ReceivedRows.BY_ID + " = ?",
                steps,
                each -> Sql.values(each.step().values(), network, each.id()));
    }

    private LogEntry.Received event(ReceivedPayment payment, int orphanings) {
        HoldIncome from = payment.fromHold();
        return event(
                payment.id(),
                ReceivedStep.of(payment, orphanings),
                payment.assets() != null,
                from == null ? null : from.origin());
    }

    private LogEntry.Received event(Hash id, ReceivedStep step, boolean ofAssets, @Nullable Origin origin) {
        return new LogEntry.Received(network, id, step, income.atMillis(), ofAssets, false, origin);
    }

    private void announce() throws SQLException {
        EventLog.append(sql, events.stream().flatMap(this::withPrice).toList());
        events.clear();
    }

    /** The step of a price is two events: one for its operations, and one for its coins. */
    private Stream<LogEntry> withPrice(LogEntry entry) {
        return entry instanceof LogEntry.Received it && it.origin() == Origin.PRICE
                ? Stream.of(event(it.id(), it.step(), true, null), event(it.id(), it.step(), false, Origin.PRICE))
                : Stream.of(entry);
    }
}
