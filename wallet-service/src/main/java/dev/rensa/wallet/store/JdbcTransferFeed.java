package dev.rensa.wallet.store;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.books.EntryEvents;
import dev.rensa.wallet.books.HoldSteps;
import dev.rensa.wallet.entry.Entry;
import dev.rensa.wallet.joint.ProposalEvents;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.listing.EntryOrigins;
import dev.rensa.wallet.store.record.EventLog;
import dev.rensa.wallet.store.record.LogEntry;
import dev.rensa.wallet.transfer.DivergenceNotice;
import dev.rensa.wallet.transfer.EntryNotice;
import dev.rensa.wallet.transfer.Notice;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.ReceivedNotice;
import dev.rensa.wallet.transfer.TransferFeed;
import dev.rensa.wallet.transfer.TransferId;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads events by their numbers: the steps of payments and proposals, the entries of the books, and the divergences from the ledger. */
@Singleton
public final class JdbcTransferFeed implements TransferFeed {
    /** The log is read in parts until a page is full. The first part is as long as the page, and later ones grow to this. */
    private static final int WINDOW = 2_048;

    private final Database database;

    public JdbcTransferFeed(Database database) {
        this.database = database;
    }

    @Override
    public long last() {
        return database.number("SELECT last FROM event_counter WHERE id = 1");
    }

    @Override
    public long lastBesideEntries(long sequence) {
        return database.inSnapshot(sql -> Math.max(
                Math.min(
                        sequence,
                        sql.number(
                                "SELECT last_seq FROM event_log WHERE first_seq <= ? ORDER BY first_seq DESC LIMIT 1",
                                sequence)),
                sql.number("SELECT MAX(seq) FROM divergence WHERE seq <= ?", sequence)));
    }

    @Override
    public long epoch() {
        return database.number("SELECT epoch FROM event_counter WHERE id = 1");
    }

    @Override
    public long timeOf(long sequence) {
        return database.inSnapshot(sql -> {
            List<Notice> found = payments(sql, sequence - 1, sequence, null, _ -> true, 1);
            return found.isEmpty()
                    ? sql.number("SELECT at FROM divergence WHERE seq = ?", sequence)
                            + EntryEvents.stamp(sql, sequence)
                            + ProposalEvents.stamp(sql, sequence)
                    : found.getFirst().atMillis();
        });
    }

    @Override
    public Page after(long sequence, Filter filter, int limit) {
        return database.inSnapshot(sql -> {
            long upTo = Math.min(last(), sequence + MAX_SPAN);
            if (upTo <= sequence) {
                return new Page(List.of(), sequence);
            }
            List<Notice> notices = Stream.of(
                            payments(sql, sequence, upTo, filter.wallet(), entry -> wants(filter, entry), limit),
                            withOrigins(EntryEvents.between(sql, sequence, upTo, filter, limit)),
                            ProposalEvents.between(sql, sequence, upTo, filter, limit),
                            divergences(sequence, upTo, filter, limit))
                    .<Notice>flatMap(List::stream)
                    .sorted(Comparator.comparingLong(Notice::sequence))
                    .limit(limit)
                    .toList();
            return new Page(
                    notices, notices.size() < limit ? upTo : notices.getLast().sequence());
        });
    }

    private List<EntryNotice> withOrigins(List<EntryNotice> notices) {
        if (notices.isEmpty()) {
            return notices;
        }
        List<Entry> entries = notices.stream().map(EntryNotice::entry).toList();
        EntryOrigins origins = new EntryOrigins(
                new JdbcTransferIndex(database),
                new JdbcPaymentLists(database),
                notices.getFirst().network(),
                entries,
                new HoldSteps(database).placing(entries));
        return notices.stream()
                .map(it -> new EntryNotice(
                        it.sequence(),
                        it.network(),
                        origins.marked(it.entry()),
                        origins.requestOf(it.entry()),
                        it.isReversal()))
                .toList();
    }

    /** The first wanted events of a range, unsorted. There can be more than the limit. */
    private static List<Notice> payments(
            Sql sql, long above, long upTo, @Nullable WalletId wallet, Predicate<LogEntry> isWanted, int limit)
            throws SQLException {
        PaymentEvents events = new PaymentEvents(sql, wallet);
        List<Notice> found = new ArrayList<>();
        int window = limit;
        for (long read = above; read < upTo && found.size() < limit; window = Math.min(4 * window, WINDOW)) {
            long end = read + Math.min(window, upTo - read);
            // Only the rows know their wallets.
            List<Map.Entry<Long, LogEntry>> entries = EventLog.between(sql, read, end).entrySet().stream()
                    .filter(each -> isWanted.test(each.getValue()))
                    .limit(wallet == null ? limit : WINDOW)
                    .toList();
            for (List<Map.Entry<Long, LogEntry>> some : Sql.chunks(entries)) {
                if (found.size() < limit) {
                    found.addAll(events.of(some));
                }
            }
            read = end;
        }
        return found;
    }

    /** Assets must be asked for, so that a program for coins never takes them for coins. */
    private static boolean wants(Filter filter, LogEntry entry) {
        TransferId only = filter.transfer();
        if (only != null && !(entry instanceof LogEntry.Sent sent && sent.id().equals(only))) {
            return false;
        }
        if (entry instanceof LogEntry.Received received
                && ReceivedNotice.isToldByTake(received.origin(), filter.types())) {
            return false;
        }
        return filter.types().isEmpty()
                ? only != null || !entry.ofAssets()
                : filter.types().contains(entry.type());
    }

    /** Only a filter that names their types gets them, so that clients get no kind of event that they do not know. */
    private List<DivergenceNotice> divergences(long above, long upTo, Filter filter, int limit) {
        List<String> types = NoticeType.named("chain").stream()
                .filter(filter.types()::contains)
                .map(NoticeType::code)
                .toList();
        if (types.isEmpty() || filter.transfer() != null) {
            return List.of();
        }
        return database.query(
                JdbcChainStore.SELECT_DIVERGENCE + " WHERE seq > ? AND seq <= ? AND type IN "
                        + Sql.placeholders(types.size()) + " ORDER BY seq LIMIT ?",
                JdbcChainStore::readDivergence,
                above,
                upTo,
                types,
                limit);
    }
}
