package dev.rensa.wallet.shop.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.database.Database;
import dev.rensa.service.progress.Dependency;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Wait;
import dev.rensa.wallet.store.DueTimes;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reports the shop's unfinished rows as the backlogs of its tasks. The jobs postpone a row for many reasons, so only the
 * rows show whether work ends. Thread-safe.
 */
@Singleton
public final class ShopBacklog {

    public static final String SALES = "sales";
    public static final String REFUNDS = "refunds";
    public static final String RECOVERIES = "account-recoveries";
    public static final String RESTORED_SALES = "restored-sales";

    /** Rows of each kind. Their order is fixed, so a row that never ends stays among them. */
    private static final int MAX_WATCHED = 200;

    /** The concatenations in this class keep the database from using another index than that of the due rows. */
    private static final String NETWORK = "network || ''";

    private static final String NO_REASON = "NULL";

    private static final List<Queue> QUEUES = List.of(
            new Queue(SALES, "sale", "due_at", NETWORK, "'order ' || order_number", "earn_code"),
            new Queue(SALES, "sale", "check_at", NETWORK, "'order ' || order_number", "earn_code"),
            new Queue(
                    REFUNDS,
                    "card_due",
                    "due_at",
                    "SUBSTR(id, 1, 64)",
                    "'a refund or debt of account ' || account",
                    NO_REASON),
            new Queue(
                    REFUNDS,
                    "mined_refund",
                    "due_at",
                    NETWORK,
                    "'the refund in transaction ' || transaction_id",
                    NO_REASON),
            new Queue(RECOVERIES, "recovery", "due_at", NETWORK, "'recovery ' || id", NO_REASON),
            new Queue(RESTORED_SALES, "sale", "reconcile_at", NETWORK, "'order ' || order_number", NO_REASON),
            new Queue(
                    RESTORED_SALES,
                    "unknown_transaction",
                    "due_at",
                    NETWORK,
                    "'the check of transaction ' || id",
                    NO_REASON));

    private final Database database;
    private final Progress progress;

    /** The rows of a table whose column {@code due} is set. The last three components are SQL expressions. */
    private record Queue(String task, String table, String due, String network, String subject, String reason) {}

    public ShopBacklog(Database database, Progress progress) {
        this.database = database;
        this.progress = progress;
    }

    /** The columns that say when the shop tries something again. */
    public static List<DueTimes.Column> dueTimes() {
        return QUEUES.stream()
                .map(queue -> new DueTimes.Column(queue.table(), queue.due()))
                .toList();
    }

    /** Without a usable node, every row waits for one. */
    public void report(BlockHash network, boolean hasNode) {
        Dependency dependency = hasNode ? Dependency.LEDGER : Dependency.NODES;
        Map<String, Map<String, Wait>> byTask = new HashMap<>();
        for (Queue queue : QUEUES) {
            Map<String, Wait> backlog = byTask.computeIfAbsent(queue.task(), _ -> new HashMap<>());
            database.query(
                            "SELECT " + queue.subject() + ", " + queue.reason() + " FROM " + queue.table() + " WHERE "
                                    + queue.due() + " IS NOT NULL AND " + queue.network() + " = ? ORDER BY 1 LIMIT "
                                    + MAX_WATCHED,
                            row -> Map.entry(row.getString(1), waitOf(dependency, row.getString(1), row.getString(2))),
                            network.toHex())
                    .forEach(row -> backlog.put(row.getKey(), row.getValue()));
        }
        byTask.forEach((task, backlog) -> progress.task(task).setBacklog(backlog));
    }

    private static Wait waitOf(Dependency dependency, String subject, @Nullable String reason) {
        return new Wait(dependency, subject + " is unfinished" + (reason == null ? "" : " (" + reason + ")"));
    }
}
