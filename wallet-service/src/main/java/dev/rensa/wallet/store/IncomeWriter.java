package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.received.Income;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedState;
import dev.rensa.wallet.received.SearchProgress;
import dev.rensa.wallet.store.ReceivedPayments.Known;
import dev.rensa.wallet.transfer.FollowedBlock;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes received payments and their events in the transaction that writes the blocks. Stored payments are updated in
 * SQL, so memory use depends only on the new blocks.
 */
final class IncomeWriter {

    private static final String INSERT_EVENT = Sql.insert(
            "received_event",
            "seq, network, payment_id, at, height, position, block, block_at, state, version, untimed");

    private final Sql sql;
    private final Dialect dialect;
    private final BlockHash network;
    private final Income income;

    /** The payments whose rows are written, and whose event {@code mined} is not. */
    private final List<ReceivedPayment> mined = new ArrayList<>();

    /** The same for the event {@code final}. */
    private final List<ReceivedPayment> confirmed = new ArrayList<>();

    IncomeWriter(Sql sql, Dialect dialect, BlockHash network, Income income) {
        this.dialect = dialect;
        this.sql = sql;
        this.network = network;
        this.income = income;
    }

    /**
     * Writes payments from newly connected blocks.
     *
     * @param earlierEvents writes the events that precede those of the payments. It runs as late as possible, because
     *     other replicas wait from the first event until the commit
     */
    void write(long forkHeight, List<FollowedBlock> connected, Database.Statements earlierEvents) throws SQLException {
        boolean mayOrphan = ReceivedPayments.unpackAbove(sql, dialect, network, forkHeight);
        if (mayOrphan) {
            earlierEvents.with(sql);
            step(
                    ReceivedState.ORPHANED,
                    "network = ? AND height > ? AND state <> 'orphaned'" + " AND block <> ?".repeat(connected.size()),
                    List.of(network.toHex(), forkHeight, FollowedBlockRows.hashes(connected)));
        }
        long finalHeight = FollowedBlockRows.tipHeight(forkHeight, connected) - income.confirmations() + 1;
        writeRows(finalHeight, false);
        if (!mayOrphan) {
            earlierEvents.with(sql);
        }
        announce(mined);
        step(
                ReceivedState.FINAL,
                "network = ? AND state = 'mined' AND height <= ?",
                List.of(network.toHex(), finalHeight));
        confirmed.sort(ReceivedPayments.ORDER);
        announce(confirmed);
    }

    /** Writes payments from older blocks. Those that are already final cause no events. */
    void writeFound(long tipHeight, SearchProgress progress) throws SQLException {
        writeRows(tipHeight - income.confirmations() + 1, true);
        announce(mined);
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
        Map<String, Known> known = new HashMap<>();
        for (List<ReceivedPayment> chunk : Sql.chunks(income.payments())) {
            known.putAll(ReceivedPayments.known(sql, dialect, network, chunk));
        }
        List<ReceivedPayment> inserted = new ArrayList<>();
        List<ReceivedPayment> updated = new ArrayList<>();
        for (ReceivedPayment payment : income.payments()) {
            Known before = known.get(payment.id().toHex());
            boolean isFinal = payment.height() <= finalHeight;
            if (before == null && isFinal && areOld) {
                inserted.add(payment.settled());
            } else if (known.isEmpty() && isFinal) {
                // If some payments are stored already, all become final in one later step, which orders their events.
                mined.add(payment);
                confirmed.add(payment.confirmed());
                inserted.add(confirmed.getLast());
            } else if (before == null) {
                inserted.add(payment);
                mined.add(payment);
            } else if (!before.isIn(payment.block())) {
                ReceivedPayment again = payment.minedAs(before.version() + 1);
                updated.add(again);
                mined.add(again);
            }
        }
        long now = income.atMillis();
        for (List<ReceivedPayment> chunk : Sql.chunks(inserted)) {
            sql.batch(ReceivedRows.INSERT, chunk, payment -> ReceivedRows.insertValues(payment, now));
            OperationRows.insertReceived(sql, chunk);
        }
        ReceivedPayments.update(sql, dialect, updated, now);
    }

    private void announce(List<ReceivedPayment> payments) throws SQLException {
        long now = income.atMillis();
        JdbcTransferFeed.append(
                sql,
                INSERT_EVENT,
                payments,
                (payment, sequence) -> Sql.values(
                        sequence, network.toHex(), payment.id().toHex(), now, ReceivedRows.mutable(payment), 1));
    }

    /**
     * Updates the state of all matching rows without fetching them, because a deep reorganisation may undo very many.
     */
    private void step(ReceivedState state, String condition, List<Object> parameters) throws SQLException {
        long count = sql.number("SELECT COUNT(*) FROM received_payment WHERE " + condition, parameters);
        if (count == 0) {
            return;
        }
        long first = JdbcTransferFeed.take(sql, count);
        sql.update(
                "INSERT INTO received_event (seq, network, payment_id, version, at, state, height, position, block,"
                        + " block_at, untimed) SELECT CAST(? AS BIGINT) + ROW_NUMBER() OVER (ORDER BY height, position, id),"
                        + " network, id, version + 1, CAST(? AS BIGINT), '" + state.code()
                        + "', height, position, block, block_at, 1 FROM received_payment WHERE " + condition,
                first - 1,
                income.atMillis(),
                parameters);
        sql.update(
                "UPDATE received_payment SET state = '" + state.code()
                        + "', version = version + 1, updated_at = ? WHERE " + condition,
                income.atMillis(),
                parameters);
    }
}
