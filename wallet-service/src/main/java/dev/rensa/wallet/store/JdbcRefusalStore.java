package dev.rensa.wallet.store;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.transfer.Attempt;
import dev.rensa.wallet.transfer.RefusalStore;
import dev.rensa.wallet.transfer.RequestTakenException;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Refusals in a table. The transaction that notes a refusal and one that accepts the same request exclude each other:
 * SQLite has one writer, and on PostgreSQL both take an advisory lock. Neither waits for that lock, because its holder
 * may be frozen.
 */
@Singleton
public final class JdbcRefusalStore implements RefusalStore {

    /** Far longer than an attempt can stall. */
    private static final Duration KEPT = Duration.ofDays(7);

    /** Each refusal deletes this many old ones at most, so that none holds up payments after a flood. */
    private static final int MAX_DELETED = 100;

    private final Database database;

    public JdbcRefusalStore(Database database) {
        this.database = database;
    }

    @Override
    public boolean note(long request) {
        String now = database.dialect().nowMillis();
        return database.writeAndGet(sql -> {
            if (!excludeAttempts(sql, request)) {
                return false;
            }
            long nowMillis = sql.number("SELECT " + now);
            long keptFrom = nowMillis - KEPT.toMillis();
            // PostgreSQL checks only the outer condition again if another replica has just renewed a row.
            sql.update(
                    "DELETE FROM refusal WHERE refused_at < ? AND request IN"
                            + " (SELECT request FROM refusal WHERE refused_at < ? ORDER BY refused_at LIMIT ?)",
                    keptFrom,
                    keptFrom,
                    MAX_DELETED);
            sql.update(
                    "INSERT INTO refusal (request, refused_at) VALUES (?, ?)"
                            + " ON CONFLICT (request) DO UPDATE SET refused_at = excluded.refused_at",
                    request,
                    nowMillis);
            return true;
        });
    }

    @Override
    public boolean close(long request) {
        return database.writeAndGet(sql -> {
            if (!excludeAttempts(sql, request)) {
                return false;
            }
            sql.update("INSERT INTO closed_request (request) VALUES (?) ON CONFLICT DO NOTHING", request);
            return true;
        });
    }

    @Override
    public boolean isClosed(long request) {
        return !closedAmong(database, List.of(request)).isEmpty();
    }

    static Set<Long> closedAmong(Database database, List<Long> requests) {
        Set<Long> closed = new HashSet<>();
        for (List<Long> chunk : Sql.chunks(requests)) {
            closed.addAll(database.query(
                    "SELECT request FROM closed_request WHERE request IN " + Sql.placeholders(chunk.size()),
                    row -> row.getLong(1),
                    chunk));
        }
        return closed;
    }

    private boolean excludeAttempts(Sql sql, long request) throws SQLException {
        return !database.isShared() || sql.number("SELECT 1 WHERE pg_try_advisory_xact_lock(?)", request) == 1;
    }

    @Override
    public boolean hasNotedAny(List<Long> requests, Duration within) {
        String recent = "SELECT COUNT(*) FROM refusal WHERE refused_at > "
                + database.dialect().nowMillis() + " - " + within.toMillis();
        return database.number(recent + " AND request IN " + Sql.placeholders(requests.size()), requests.toArray()) > 0;
    }

    /**
     * Runs in the transaction that accepts these attempts.
     *
     * @throws RequestTakenException if a later attempt of one of them was refused, or its request is closed
     */
    public static void requireUnrefused(Sql sql, Database database, List<Attempt> attempts) throws SQLException {
        for (List<Attempt> chunk : Sql.chunks(attempts)) {
            List<Long> requests = chunk.stream().map(Attempt::request).toList();
            if (database.isShared() && !lock(sql, requests)) {
                throw RequestTakenException.byRefusal();
            }
            String among = " WHERE request IN " + Sql.placeholders(requests.size());
            // A closed request counts as refused just now, which ends every attempt.
            List<Map.Entry<Long, Duration>> ages = sql.query(
                    "SELECT request, " + database.dialect().nowMillis() + " - refused_at FROM refusal" + among
                            + " UNION ALL SELECT request, 0 FROM closed_request" + among,
                    row -> Map.entry(row.getLong(1), Duration.ofMillis(row.getLong(2))),
                    requests,
                    requests);
            for (Map.Entry<Long, Duration> age : ages) {
                long request = age.getKey();
                if (chunk.stream().anyMatch(each -> each.request() == request && each.isEndedBy(age.getValue()))) {
                    throw RequestTakenException.byRefusal();
                }
            }
        }
    }

    private static boolean lock(Sql sql, List<Long> requests) throws SQLException {
        Object array = requests.stream().map(String::valueOf).toArray(String[]::new);
        return sql.number(
                        "SELECT COUNT(*) FROM unnest(CAST(? AS BIGINT[])) request"
                                + " WHERE NOT pg_try_advisory_xact_lock_shared(request)",
                        array)
                == 0;
    }
}
