package dev.rensa.service.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGProperty;
import org.postgresql.hostchooser.HostRequirement;
import org.postgresql.hostchooser.HostStatus;
import org.postgresql.util.PSQLState;

/**
 * The servers of one URL, and all connections of this process to them. Thread-safe.
 *
 * <p>For example, the URL lists db1, db2 and db3, and the machine of the primary db1 loses power:
 *
 * <ol>
 *   <li>A new connection waits 3 s for db1, which moves to the end of the list. db2 and db3 are still standbys, so the
 *       attempt fails.
 *   <li>db3 is promoted. The next attempt asks db2, and then db3, which moves to the front of the list.
 *   <li>db3 is another writable server than before, so all connections to db1 are closed. Their statements fail at once.
 * </ol>
 */
final class ServerList {

    /** Between two log lines about the same failure of a server. */
    private static final Duration REMINDER = Duration.ofSeconds(30);

    private static final Logger LOG = Logger.getLogger(ServerList.class);

    /** A service has one URL. Its pools and its single connections share what they learn. */
    private static final Map<String, ServerList> BY_URL = new ConcurrentHashMap<>();

    /** Closed sessions leave when a new one comes, so the pools' sizes are the bound. */
    private final Set<ServerSession> sessions = ConcurrentHashMap.newKeySet();

    private final AtomicInteger closings = new AtomicInteger();

    // Guarded by this.
    private final List<String> order = new ArrayList<>();
    private final Map<String, Logged> failures = new HashMap<>();
    private @Nullable String primary;

    private record Logged(String reason, long atNanos) {}

    private ServerList() {}

    static ServerList of(String url) {
        return BY_URL.computeIfAbsent(url, _ -> new ServerList());
    }

    /** Asks one server after the other, until one has the role that {@code targetServerType} names. */
    Connection connect(Properties settings) throws SQLException {
        HostRequirement target = target(settings);
        List<String> reasons = new ArrayList<>();
        SQLException failure = null;
        ServerSession secondBest = null;
        for (String server : order(settings)) {
            ServerSession session;
            try {
                session = open(server, settings);
            } catch (SQLException e) {
                reasons.add(server + ": " + reasonOf(e));
                // A refused login says more than another server's silence.
                failure = failure == null || ServerSession.isUnanswered(failure) ? e : failure;
                if (Thread.currentThread().isInterrupted()) {
                    break;
                }
                continue;
            }
            HostStatus role = session.isWritable() ? HostStatus.Primary : HostStatus.Secondary;
            if (preferred(target).allowConnectingTo(role)) {
                if (secondBest != null) {
                    secondBest.close();
                }
                return use(session);
            }
            if (secondBest == null && target.allowConnectingTo(role)) {
                secondBest = session;
            } else {
                reasons.add(server + (session.isWritable() ? " is the primary." : " is a standby, or read-only."));
                session.close();
            }
        }
        if (secondBest != null) {
            return use(secondBest);
        }
        String state = failure == null ? PSQLState.CONNECTION_UNABLE_TO_CONNECT.getState() : failure.getSQLState();
        throw new SQLException(String.join(" ", reasons), state, failure);
    }

    /** Connects to one server. The session counts as a connection of this process only after {@link #use}. */
    ServerSession open(String server, Properties settings) throws SQLException {
        try {
            ServerSession session = ServerSession.open(server, settings);
            noteAnswer(server);
            return session;
        } catch (SQLException e) {
            if (!Thread.currentThread().isInterrupted()) {
                noteFailure(server, e);
            }
            throw e;
        }
    }

    private Connection use(ServerSession session) {
        sessions.removeIf(ServerSession::isClosed);
        sessions.add(session);
        notePrimary(session);
        return session.connection();
    }

    /** A machine that vanishes closes nothing, so each call on its connections would wait for the socket's timeout. */
    void notePrimary(ServerSession found) {
        if (!found.isWritable()) {
            return;
        }
        boolean isNew;
        synchronized (this) {
            order.remove(found.server());
            order.addFirst(found.server());
            isNew = primary != null && !primary.equals(found.identity());
            primary = found.identity();
        }
        int closed = cut(each -> each.isWritable() && !each.identity().equals(found.identity()));
        if (isNew) {
            LOG.infof(
                    "The database has a new primary, or was restarted: %s. Closed %s former connections",
                    found.server(), closed);
        }
    }

    /** Closes connections, also in the middle of a statement, and returns their number. */
    int cut(Predicate<ServerSession> condition) {
        List<ServerSession> chosen = sessions.stream()
                .filter(condition.and(each -> !each.isClosed()))
                .toList();
        closings.addAndGet(chosen.size());
        chosen.forEach(ServerSession::cut);
        return chosen.size();
    }

    /** Changes whenever {@link #cut} closes a connection. */
    int closings() {
        return closings.get();
    }

    /** The servers to which this process has an open connection. */
    List<String> inUse() {
        return sessions.stream()
                .filter(each -> !each.isClosed())
                .map(ServerSession::server)
                .distinct()
                .toList();
    }

    private synchronized List<String> order(Properties settings) {
        if (order.isEmpty()) {
            String[] hosts = settings.getProperty(PGProperty.PG_HOST.getName()).split(",", -1);
            String[] ports = settings.getProperty(PGProperty.PG_PORT.getName()).split(",", -1);
            IntStream.range(0, hosts.length)
                    .mapToObj(index -> hosts[index] + ":" + ports[index])
                    .distinct()
                    .forEach(order::add);
        }
        List<String> servers = new ArrayList<>(order);
        if (PGProperty.LOAD_BALANCE_HOSTS.getBoolean(settings)) {
            Collections.shuffle(servers);
            servers.sort(Comparator.comparing(failures::containsKey));
        }
        return servers;
    }

    private synchronized void noteAnswer(String server) {
        if (failures.remove(server) != null) {
            LOG.infof("The database server %s answers again", server);
        }
    }

    private synchronized void noteFailure(String server, SQLException failure) {
        // A primary that only has too many clients keeps its place.
        if (ServerSession.isUnanswered(failure)) {
            order.remove(server);
            order.add(server);
        }
        Logged last = failures.get(server);
        Logged now = new Logged(reasonOf(failure), System.nanoTime());
        if (last == null
                || !last.reason().equals(now.reason())
                || now.atNanos() - last.atNanos() > REMINDER.toNanos()) {
            failures.put(server, now);
            LOG.warnf("No connection to the database server %s: %s", server, now.reason());
        }
    }

    private static String reasonOf(SQLException failure) {
        String line = String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
        return line.endsWith(".") ? line : line + ".";
    }

    private static HostRequirement target(Properties settings) throws SQLException {
        String name = Objects.requireNonNull(PGProperty.TARGET_SERVER_TYPE.getOrDefault(settings));
        try {
            return HostRequirement.getTargetServerType(name);
        } catch (IllegalArgumentException e) {
            throw new SQLException("the database's URL has an invalid targetServerType: " + name, e);
        }
    }

    private static HostRequirement preferred(HostRequirement target) {
        return switch (target) {
            case preferPrimary -> HostRequirement.primary;
            case preferSecondary -> HostRequirement.secondary;
            default -> target;
        };
    }
}
