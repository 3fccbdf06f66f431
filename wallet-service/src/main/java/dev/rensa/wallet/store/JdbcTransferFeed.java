package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Row;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.received.ReceivedState;
import dev.rensa.wallet.store.packed.PackedEvents;
import dev.rensa.wallet.store.packed.PackedPayment;
import dev.rensa.wallet.store.packed.PaymentKind;
import dev.rensa.wallet.transfer.DivergenceNotice;
import dev.rensa.wallet.transfer.Notice;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.ReceivedNotice;
import dev.rensa.wallet.transfer.TransferFeed;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferNotice;
import dev.rensa.wallet.transfer.TransferState;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads events by sequence number. Numbers come from one row that stays locked until the commit, so they become visible
 * in order even with several writers.
 */
@Singleton
public final class JdbcTransferFeed implements TransferFeed {

    private static final String SUBJECT_TAG = "rensa/event";

    /** A subject is as long as a transfer's id. */
    private static final int SUBJECT_BYTES = 16;

    /** The version of a received payment that is final and was never undone. */
    private static final int FIRST_FINAL_VERSION = 2;

    private static final String SELECT =
            "SELECT seq, transfer_id, transfer_event.version, at, transfer_event.state, actor, cause, network,"
                    + " wallet_id, account_index, sender, kind, " + TransferRows.ORDER_COLUMNS
                    + ", COALESCE(idempotency_key, former_key) AS named, untimed, mark, request_hash, obstacles"
                    + ", CASE WHEN operations IS NOT NULL AND transfer_event.state IN ('mined', 'final') THEN raw END AS mined"
                    + ", COALESCE(resets_before, (SELECT resets FROM network WHERE hash = transfer.network), 0) AS resets"
                    + ", (SELECT COUNT(*) FROM transfer_event AS earlier WHERE earlier.transfer_id = transfer_event.transfer_id"
                    + " AND earlier.version < transfer_event.version AND earlier.state = transfer_event.state) AS repeats"
                    + " FROM transfer_event JOIN transfer ON transfer.id = transfer_id";

    /** The immutable fields of the payment, and its state at the time of the event. */
    private static final String SELECT_RECEIVED = "SELECT seq, at, received_event.network, "
            + ReceivedRows.PAYMENT_COLUMNS + ", received_event.height, received_event.position,"
            + " received_event.block, received_event.block_at, received_event.state, received_event.version,"
            + " received_payment.chain, untimed"
            + ", (SELECT COUNT(*) FROM received_event AS earlier WHERE earlier.network = received_event.network"
            + " AND earlier.payment_id = received_event.payment_id AND earlier.state = 'orphaned'"
            + " AND earlier.seq < received_event.seq) AS undone"
            + " FROM received_event JOIN received_payment ON received_payment.network = received_event.network"
            + " AND received_payment.id = payment_id";

    private final Database database;

    public JdbcTransferFeed(Database database) {
        this.database = database;
    }

    /**
     * Allocates event numbers and returns the first. Call it at the end of the transaction, just before writing the
     * events.
     */
    static long take(Sql sql, long count) throws SQLException {
        long last = sql.first(
                        "UPDATE event_counter SET last = last + ? WHERE id = 1 RETURNING last",
                        row -> row.getLong(1),
                        count)
                .orElseThrow(() -> new SQLException("the counter of events is missing"));
        return last - count + 1;
    }

    /** Inserts one event per item, each with the next number. */
    static <T> void append(Sql sql, String insert, List<T> items, BiFunction<T, Long, List<@Nullable Object>> values)
            throws SQLException {
        if (!items.isEmpty()) {
            AtomicLong next = new AtomicLong(take(sql, items.size()));
            sql.batch(insert, items, item -> values.apply(item, next.getAndIncrement()));
        }
    }

    @Override
    public long last() {
        return database.number("SELECT last FROM event_counter WHERE id = 1");
    }

    @Override
    public long epoch() {
        return database.number("SELECT epoch FROM event_counter WHERE id = 1");
    }

    @Override
    public long timeOf(long sequence) {
        return database.inSnapshot(sql -> {
            long at = sql.number(
                    "SELECT at FROM transfer_event WHERE seq = ? UNION ALL SELECT at FROM received_event WHERE seq = ?"
                            + " UNION ALL SELECT at FROM divergence WHERE seq = ?",
                    sequence,
                    sequence,
                    sequence);
            return at != 0
                    ? at
                    : packed(sql, sequence - 1, sequence, null, (_, _) -> true, 1).stream()
                            .mapToLong(Notice::atMillis)
                            .sum();
        });
    }

    @Override
    public Page after(long sequence, Filter filter, int limit) {
        return database.inSnapshot(sql -> after(sql, sequence, filter, limit));
    }

    private Page after(Sql sql, long sequence, Filter filter, int limit) throws SQLException {
        long upTo = Math.min(last(), sequence + MAX_SPAN);
        if (upTo <= sequence) {
            return new Page(List.of(), sequence);
        }
        List<Notice> notices = Stream.<List<? extends Notice>>of(
                        transfers(sequence, upTo, filter, limit),
                        received(sequence, upTo, filter, limit),
                        packed(
                                sql,
                                sequence,
                                upTo,
                                filter.transfer(),
                                (payment, state) -> wants(filter, payment, state),
                                limit),
                        divergences(sequence, upTo, filter, limit))
                .<Notice>flatMap(List::stream)
                .sorted(Comparator.comparingLong(Notice::sequence))
                .limit(limit)
                .toList();
        return new Page(
                notices, notices.size() < limit ? upTo : notices.getLast().sequence());
    }

    private List<TransferNotice> transfers(long above, long upTo, Filter filter, int limit) {
        Conditions conditions = new Conditions();
        conditions.amongPayments("transfer_event.state", filter, NoticeType::transferState, TransferState::code);
        if (filter.wallet() != null) {
            conditions.is("wallet_id", filter.wallet().value());
        }
        if (filter.transfer() != null) {
            conditions.is("transfer_id", filter.transfer().value());
        }
        return query(SELECT, above, upTo, conditions, limit, row -> read(Row.of(row)));
    }

    private List<ReceivedNotice> received(long above, long upTo, Filter filter, int limit) {
        Conditions conditions = new Conditions();
        conditions.amongPayments("received_event.state", filter, NoticeType::receivedState, ReceivedState::code);
        if (filter.wallet() != null) {
            conditions.is("wallet_id", filter.wallet().value());
        }
        if (filter.transfer() != null) {
            return List.of();
        }
        return query(SELECT_RECEIVED, above, upTo, conditions, limit, row -> readReceived(Row.of(row)));
    }

    private List<Notice> packed(
            Sql sql,
            long above,
            long upTo,
            @Nullable TransferId transfer,
            BiPredicate<PackedPayment, String> wanted,
            int limit)
            throws SQLException {
        PackedEvents events = new PackedEvents(sql, database.dialect());
        List<Notice> notices = new ArrayList<>();
        for (PackedEvents.Event event :
                events.between(above, upTo, transfer == null ? null : transfer.value(), wanted, limit)) {
            Row row = events.selected(event);
            notices.add(event.payment().kind() == PaymentKind.TRANSFER ? read(row) : readReceived(row));
        }
        return notices;
    }

    /** What {@link Conditions} asks of the other events. */
    private static boolean wants(Filter filter, PackedPayment payment, String state) {
        boolean ofAssets = !payment.operations().isEmpty();
        if (filter.wallet() != null
                && !filter.wallet().value().equals(payment.row().text("wallet_id"))) {
            return false;
        }
        if (filter.types().isEmpty()) {
            return !ofAssets || filter.transfer() != null;
        }
        return filter.types()
                .contains(
                        payment.kind() == PaymentKind.TRANSFER
                                ? NoticeType.of(TransferState.ofCode(state), ofAssets)
                                : NoticeType.of(ReceivedState.ofCode(state), ofAssets));
    }

    private static ReceivedNotice readReceived(Row row) throws SQLException {
        return new ReceivedNotice(row.number("seq"), row.number("at"), ReceivedRows.of(row), receivedName(row));
    }

    /** Only a filter that names their types gets them, so that clients get no kind of event that they do not know. */
    private List<DivergenceNotice> divergences(long above, long upTo, Filter filter, int limit) {
        if (filter.types().isEmpty() || filter.transfer() != null) {
            return List.of();
        }
        Conditions conditions = new Conditions();
        Set<NoticeType> all = NoticeType.named("chain");
        conditions.among("type", filter, type -> Optional.of(type).filter(all::contains), NoticeType::code);
        return query(JdbcChainStore.SELECT_DIVERGENCE, above, upTo, conditions, limit, JdbcChainStore::readDivergence);
    }

    /**
     * The id of an event: its subject, the new state, and how often the subject was in that state before. None of these
     * depends on when the wallet noticed it. An event of a version whose ids contain the time keeps its id.
     */
    private static String name(Row row, String id, String subject, long repeats) throws SQLException {
        return row.integer("untimed") == 0
                ? id + "-" + row.integer("version") + "-" + row.number("at")
                : subject + "-" + row.text("state") + "-" + repeats;
    }

    /**
     * Earlier final events are derived from the version, because counting them would need an index of all events. Each
     * undoing takes two steps, {@code orphaned} and {@code mined}. Every other step after the first one is a final one.
     */
    private static String receivedName(Row row) throws SQLException {
        long undone = row.number("undone");
        long repeats = ReceivedState.ofCode(row.text("state")) == ReceivedState.FINAL
                ? row.integer("version") - FIRST_FINAL_VERSION - 2 * undone
                : undone;
        return name(row, row.text("id"), row.text("id"), repeats);
    }

    /** The subject is the request, because a request that was forgotten and repeated has a new transfer id. */
    private static String transferName(Row row) throws SQLException {
        String id = row.text("transfer_id");
        String mark = row.optionalText("mark");
        String subject = id;
        if (mark != null) {
            String request = String.join(
                    "\n", row.text("network"), Long.toString(row.number("resets")), mark, row.text("request_hash"));
            byte[] hash = Sha256.taggedHash(SUBJECT_TAG, request.getBytes(StandardCharsets.UTF_8));
            subject = HexFormat.of().formatHex(hash, 0, SUBJECT_BYTES);
        }
        return name(row, id, subject, row.number("repeats"));
    }

    private <T> List<T> query(
            String select, long above, long upTo, Conditions conditions, int limit, Sql.RowMapper<T> row) {
        return conditions.matchesNothing
                ? List.of()
                : database.query(
                        select + " WHERE seq > ? AND seq <= ?" + conditions.sql + " ORDER BY seq LIMIT ?",
                        row,
                        above,
                        upTo,
                        conditions.values,
                        limit);
    }

    /** The conditions of a query and their parameters. */
    private static final class Conditions {
        private final StringBuilder sql = new StringBuilder();
        private final List<String> values = new ArrayList<>();
        private boolean matchesNothing;

        void is(String column, String value) {
            sql.append(" AND ").append(column).append(" = ?");
            values.add(value);
        }

        /** Assets must be asked for, so that a program for coins never takes them for coins. */
        <S> void amongPayments(
                String column, Filter filter, Function<NoticeType, Optional<S>> stateOf, Function<S, String> codeOf) {
            if (filter.types().isEmpty()) {
                sql.append(filter.transfer() == null ? " AND operations IS NULL" : "");
                return;
            }
            List<String> either = new ArrayList<>();
            for (NoticeType type : filter.types().stream().sorted().toList()) {
                stateOf.apply(type).ifPresent(state -> {
                    either.add(column + " = ? AND operations IS " + (type.isOfAssets() ? "NOT NULL" : "NULL"));
                    values.add(codeOf.apply(state));
                });
            }
            matchesNothing = either.isEmpty();
            sql.append(" AND (").append(String.join(" OR ", either)).append(")");
        }

        /** States of one kind of step, if there are such among the wanted types. */
        <S> void among(
                String column, Filter filter, Function<NoticeType, Optional<S>> stateOf, Function<S, String> codeOf) {
            if (filter.types().isEmpty()) {
                return;
            }
            List<String> states = filter.types().stream()
                    .map(stateOf)
                    .flatMap(Optional::stream)
                    .map(codeOf)
                    .toList();
            matchesNothing = states.isEmpty();
            sql.append(" AND ").append(column).append(" IN ").append(Sql.placeholders(states.size()));
            values.addAll(states);
        }
    }

    private static TransferNotice read(Row row) throws SQLException {
        Order order = TransferRows.readOrder(row);
        String mined = row.optionalText("mined");
        Transaction paid = mined == null ? null : TransferRows.decode(mined);
        return new TransferNotice(
                row.number("seq"),
                TransferRows.readEvent(row),
                BlockHash.fromHex(row.text("network")),
                new WalletId(row.text("wallet_id")),
                row.integer("account_index"),
                PublicKey.fromHex(row.text("sender")),
                row.text("kind"),
                order instanceof Order.Assets assets
                                && paid instanceof AssetTransaction it
                                && !it.operations().isEmpty()
                        ? assets.withPlan(it.operations())
                        : order,
                row.optionalText("named"),
                transferName(row),
                paid == null ? List.of() : AssetColumns.obstacles(row.optionalText("obstacles")));
    }
}
