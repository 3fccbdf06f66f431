package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.asset.Obstacle;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.store.record.LogEntry;
import dev.rensa.wallet.store.record.PaidPlan;
import dev.rensa.wallet.store.record.ReceivedRows;
import dev.rensa.wallet.store.record.ReceivedStep;
import dev.rensa.wallet.store.record.StepFacts;
import dev.rensa.wallet.store.record.StoredTransfer;
import dev.rensa.wallet.store.record.TransferRows;
import dev.rensa.wallet.store.search.Conditions;
import dev.rensa.wallet.transfer.Notice;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.ReceivedNotice;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferNotice;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives events from the entries of the event log and the rows of their payments, within one snapshot. */
final class PaymentEvents {
    private static final String SUBJECT_TAG = "rensa/event";

    /** A subject is as long as a transfer's id. */
    private static final int SUBJECT_BYTES = 16;

    /** The version of a received payment that is final and was never undone. */
    private static final int FIRST_FINAL_VERSION = 2;

    /** Adds the number of resets that the network had before the transfer. */
    private static final String SELECT_SENT = "SELECT " + TransferRows.SELECTED
            + ", COALESCE(resets_before, (SELECT resets FROM network JOIN network_number AS known"
            + " ON known.hash = unhex(network.hash) WHERE known.number = sent.network), 0) AS resets,"
            + " former_plans, former_payments, step_reasons FROM sent";

    private static final String SELECT_RECEIVED =
            "SELECT " + ReceivedRows.SELECTED + ", watcher_id, watcher_index, watched_until FROM received";

    private final Sql sql;
    private final @Nullable WalletId wallet;

    /** Takes the only wallet whose events are wanted, if there is one. */
    PaymentEvents(Sql sql, @Nullable WalletId wallet) {
        this.sql = sql;
        this.wallet = wallet;
    }

    /** The events of at most {@link Sql#MAX_LIST} entries, in no particular order. */
    List<Notice> of(List<Map.Entry<Long, LogEntry>> entries) throws SQLException {
        Map<TransferId, Map<Long, LogEntry.Sent>> sent = new HashMap<>();
        Map<Hash, Map<Long, LogEntry.Received>> received = new HashMap<>();
        for (Map.Entry<Long, LogEntry> each : entries) {
            switch (each.getValue()) {
                case LogEntry.Sent entry ->
                    sent.computeIfAbsent(entry.id(), _ -> new HashMap<>()).put(each.getKey(), entry);
                case LogEntry.Received entry ->
                    received.computeIfAbsent(entry.id(), _ -> new HashMap<>()).put(each.getKey(), entry);
            }
        }
        return Stream.concat(
                        read(
                                SELECT_SENT,
                                "wallet_id || ''",
                                TransferRows.keys(sent.keySet()),
                                row -> ofTransfer(
                                        row, sent.getOrDefault(TransferRows.id(row.getBytes("id")), Map.of()))),
                        read(
                                SELECT_RECEIVED,
                                "wallet_id || '', watcher_id",
                                received.keySet(),
                                row -> ofReceived(row, received.getOrDefault(Hash.of(row.getBytes("id")), Map.of()))))
                .toList();
    }

    /** The concatenation keeps the planner from reading all payments of the wallet. */
    private Stream<Notice> read(
            String select, String walletColumns, Collection<?> ids, Sql.RowMapper<List<Notice>> mapper)
            throws SQLException {
        if (ids.isEmpty()) {
            return Stream.empty();
        }
        Conditions where = new Conditions()
                .and("id IN " + Sql.placeholders(ids.size()), ids)
                .ifGiven("? IN (" + walletColumns + ")", wallet == null ? null : wallet.value());
        return sql.queryWithFreshPlan(select + where.where(), mapper, where.parameters()).stream()
                .flatMap(List::stream);
    }

    private static List<Notice> ofTransfer(ResultSet row, Map<Long, LogEntry.Sent> entries) throws SQLException {
        StoredTransfer stored = TransferRows.readWithHistory(row);
        Transfer transfer = stored.transfer();
        String subject = subject(transfer, row.getLong("resets"));
        Past past =
                new Past(row.getBytes("former_plans"), row.getBytes("former_payments"), row.getBytes("step_reasons"));
        List<Notice> notices = new ArrayList<>();
        entries.forEach((number, entry) -> {
            List<TransferEvent> alike = stored.history().stream()
                    .filter(step -> step.state() == entry.state() && step.version() <= entry.version())
                    .toList();
            TransferEvent step = alike.getLast();
            String name = entry.hasTimedId()
                    ? name(transfer.id().value(), step.version(), step.atMillis())
                    : name(subject, step.state().code(), alike.size() - 1);
            notices.add(notice(number, transfer, step, name, past));
        });
        return notices;
    }

    /** The columns with what earlier events show. */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Past(byte @Nullable [] plans, byte @Nullable [] payments, byte @Nullable [] reasons) {}

    /** From its block on, a transfer of assets shows the operations that were paid. */
    private static TransferNotice notice(long number, Transfer transfer, TransferEvent step, String name, Past past) {
        Order order = transfer.order();
        List<Obstacle> obstacles = List.of();
        if (PaidPlan.isShownIn(step.state()) && order instanceof Order.Assets assets) {
            PaidPlan paid = PaidPlan.at(step.version(), transfer, past.plans());
            order = paid.operations().isEmpty() ? order : assets.withPlan(paid.operations());
            obstacles = paid.obstacles();
        }
        return new TransferNotice(
                number,
                step,
                transfer.network(),
                transfer.wallet(),
                transfer.payer().account(),
                transfer.sender(),
                transfer.request().kind(),
                order,
                transfer.request().idempotencyKey(),
                name,
                obstacles,
                PaidPlan.isShownIn(step.state()) ? StepFacts.paidAt(step.version(), transfer, past.payments()) : null,
                StepFacts.reasonAt(step.version(), transfer, past.reasons()),
                transfer.request().note());
    }

    /** The subject is the request, because a request that was forgotten and repeated has a new transfer id. */
    private static String subject(Transfer transfer, long resets) {
        Hash mark = transfer.request().mark();
        if (mark == null) {
            return transfer.id().value();
        }
        String request = String.join(
                "\n",
                transfer.network().toHex(),
                Long.toString(resets),
                mark.toHex(),
                transfer.request().hash());
        return HexFormat.of()
                .formatHex(Sha256.taggedHash(SUBJECT_TAG, request.getBytes(StandardCharsets.UTF_8)), 0, SUBJECT_BYTES);
    }

    private List<Notice> ofReceived(ResultSet row, Map<Long, LogEntry.Received> entries) throws SQLException {
        List<Notice> notices = new ArrayList<>();
        for (Map.Entry<Long, LogEntry.Received> each : entries.entrySet()) {
            LogEntry.Received entry = each.getValue();
            ReceivedStep step = entry.step();
            boolean wasWatched = each.getKey() <= row.getLong("watched_until");
            WalletId owner = new WalletId(row.getString(wasWatched ? "watcher_id" : "wallet_id"));
            ReceivedPayment payment =
                    ReceivedRows.read(row, step, owner, row.getInt(wasWatched ? "watcher_index" : "account_index"));
            if (payment.network().equals(entry.network()) && (wallet == null || wallet.equals(owner))) {
                String name = entry.hasTimedId()
                        ? name(entry.id().toHex(), step.version(), entry.atMillis())
                        : name(entry.id().toHex(), step.state().code(), repeats(step));
                ReceivedPayment told = entry.origin() == null ? payment : payment.asCoins();
                notices.add(new ReceivedNotice(each.getKey(), entry.atMillis(), told, name));
            }
        }
        return notices;
    }

    /** Each undoing takes two steps, {@code orphaned} and {@code mined}. Every other step after the first is a final one. */
    private static int repeats(ReceivedStep step) {
        return switch (step.state()) {
            case MINED -> step.orphanings();
            case ORPHANED -> step.orphanings() - 1;
            case FINAL -> step.version() - FIRST_FINAL_VERSION - 2 * step.orphanings();
        };
    }

    /**
     * The id of an event: its subject, the new state, and how often the subject was in that state before. None of these
     * depends on when the wallet noticed the step. A timed id has the version and the time instead.
     */
    private static String name(String subject, Object step, long distinction) {
        return subject + "-" + step + "-" + distinction;
    }
}
