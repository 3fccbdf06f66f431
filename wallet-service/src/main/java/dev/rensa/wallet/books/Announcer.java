package dev.rensa.wallet.books;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.books.Posting;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.database.Sql;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Task;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.transfer.EventCounter;
import dev.rensa.wallet.transfer.tracking.Tracker;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Gives each final entry the number of its event, once. For example, after a block with a payment at midnight:
 *
 * <ol>
 *   <li>New books get the time at which they end.
 *   <li>Entries that the ledger has lost get the numbers of their reversals.
 *   <li>The entries of final blocks get theirs, in the order of the chain.
 *   <li>Lots that ended before a final block are counted, and each that had points gets an expiry.
 * </ol>
 *
 * The number is stored in the entry's row. So an entry that is added later, as after an import, is announced too.
 * Thread-safe.
 */
@Singleton
public final class Announcer {

    /** Limits one commit, because payments need the counter of events too. */
    private static final int MAX_EVENTS_PER_STEP = 500;

    private static final int MAX_STEPS_PER_ROUND = 100;

    private final Database database;
    private final Nodes nodes;
    private final Assets assets;
    private final Tracker.Settings settings;
    private final Task task;

    private record Due(List<Long> gone, List<Long> places, List<ExpiryRows.Ended> lots) {
        boolean isEmpty() {
            return gone.isEmpty() && places.isEmpty() && lots.isEmpty();
        }
    }

    public Announcer(Database database, Nodes nodes, Assets assets, Tracker.Settings settings, Progress progress) {
        this.database = database;
        this.nodes = nodes;
        this.assets = assets;
        this.settings = settings;
        this.task = progress.task("entries");
    }

    /** Announces all that is due, or much of it. */
    public void round() {
        task.run(() -> {
            int steps = 0;
            while (step() && steps < MAX_STEPS_PER_ROUND) {
                steps++;
            }
        });
    }

    /** Lets the entries of an account be announced again, to the wallet that has taken it over. Their ids stay. */
    public static void repeatFor(Sql sql, PublicKey account) throws SQLException {
        for (long book :
                sql.query("SELECT id FROM book WHERE account = ?", row -> row.getLong(1), (Object) account.toBytes())) {
            sql.updateWithFreshPlan("UPDATE book_entry SET event = NULL WHERE book = ?", book);
            sql.update("UPDATE book SET expired = NULL, event = NULL, is_counted = NULL WHERE id = ?", book);
        }
    }

    /** Does a bounded amount of work, and returns whether there was any. */
    boolean step() {
        Optional<Network> network = nodes.network();
        try {
            return network.isPresent() && (describeNewBooks() || announce(network.get()));
        } catch (NodeUnavailableException | DatabaseException e) {
            task.failed(e);
            return false;
        }
    }

    /** The books lag behind the tracker on the same chain, and the tracker has told the user what is final. */
    long finalHeight(Network network, BookReader reader) {
        return reader.followedHeight(network.hash()) - network.confirmations(settings.confirmations()) + 1;
    }

    private boolean describeNewBooks() {
        List<ExpiryRows.NewBook> books = database.snapshot(sql -> ExpiryRows.newBooks(sql, MAX_EVENTS_PER_STEP));
        Map<AssetId, AssetDefinition> definitions = books.stream()
                .map(ExpiryRows.NewBook::asset)
                .filter(Objects::nonNull)
                .distinct()
                .flatMap(id -> assets.find(id).stream())
                .collect(Collectors.toMap(AssetDefinition::id, Function.identity()));
        boolean hasChanged = !books.isEmpty()
                && database.writeAndGet(sql -> lockBooks(sql) && ExpiryRows.describe(sql, books, definitions));
        // With fast blocks, every step finds a few new books, and entries would never get their turn.
        return hasChanged && books.size() == MAX_EVENTS_PER_STEP;
    }

    private boolean announce(Network network) {
        if (database.snapshot(sql -> due(sql, network)).isEmpty()) {
            return false;
        }
        boolean isFull = database.writeAndGet(sql -> {
            if (!lockBooks(sql)) {
                return false;
            }
            Due due = due(sql, network);
            List<Integer> lots = ExpiryRows.count(sql, due.lots());
            AtomicLong next = new AtomicLong(
                    EventCounter.take(sql, due.gone().size() + due.places().size() + lots.size()));
            number(sql, "UPDATE gone_entry SET reversal = ? WHERE event = ?", due.gone(), next);
            number(sql, "UPDATE book_entry SET event = ? WHERE place = ?", due.places(), next);
            number(sql, "UPDATE book SET event = ? WHERE id = ?", lots, next);
            return !due.gone().isEmpty()
                    || !due.lots().isEmpty()
                    || due.places().size() == MAX_EVENTS_PER_STEP;
        });
        task.succeeded();
        return isFull;
    }

    private Due due(Sql sql, Network network) throws SQLException {
        List<Long> gone = sql.query(
                "SELECT event FROM gone_entry WHERE reversal IS NULL ORDER BY reversal, event LIMIT ?",
                row -> row.getLong(1),
                MAX_EVENTS_PER_STEP);
        BookReader reader = new BookReader(sql);
        Optional<BookBlock> tip = reader.tip(network.hash());
        if (!gone.isEmpty()
                || tip.isEmpty()
                || HoldRows.firstIncompleteHeight(reader, tip.get()).isPresent()) {
            return new Due(gone, List.of(), List.of());
        }
        long finalHeight = Math.min(tip.get().height(), finalHeight(network, reader));
        List<Long> places = sql.query(
                "SELECT place FROM book_entry AS e WHERE event IS NULL AND place < ?"
                        + " AND (SELECT ends_at FROM book WHERE id = e.book) IS NOT NULL ORDER BY place LIMIT ?",
                row -> row.getLong(1),
                Posting.firstPlace(finalHeight + 1),
                MAX_EVENTS_PER_STEP);
        // An expiry follows the entries of its lot.
        long passed = places.size() < MAX_EVENTS_PER_STEP ? finalHeight : places.getLast() / Posting.PLACES_PER_BLOCK;
        return new Due(
                gone,
                places,
                ExpiryRows.ended(sql, BookRows.blockUpTo(sql, passed).atMillis(), MAX_EVENTS_PER_STEP));
    }

    /** Keeps all other writers of the books waiting, without making their progress outdated. */
    private static boolean lockBooks(Sql sql) throws SQLException {
        return sql.update("UPDATE book_progress SET token = token") == 1;
    }

    private static void number(Sql sql, String update, List<? extends Number> rows, AtomicLong next)
            throws SQLException {
        sql.batch(update, rows, row -> Sql.values(next.getAndIncrement(), row));
    }
}
