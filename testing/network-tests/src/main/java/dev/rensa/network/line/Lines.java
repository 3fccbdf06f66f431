package dev.rensa.network.line;

import dev.rensa.network.cluster.LocalNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Relays on loopback that put a distance between numbered machines. They need no privileges. Thread-safe. */
public final class Lines implements AutoCloseable {

    /** One way between any two machines. */
    public static final Duration DELAY = Duration.ofMillis(75);

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private final Map<Integer, Line> lines = new ConcurrentHashMap<>();
    private final List<Route> routes = new CopyOnWriteArrayList<>();

    private record Route(int from, int to, ServerSocket server, List<RelayedConnection> connections) {

        boolean touches(int machine) {
            return from == machine || to == machine;
        }

        void close() {
            try {
                server.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            connections.forEach(RelayedConnection::close);
        }
    }

    public Line to(int machine) {
        return lines.computeIfAbsent(machine, _ -> new Line());
    }

    /** Returns the port at which one machine reaches a port of another. */
    public int route(int from, int to, int port) {
        try {
            Route route = new Route(from, to, new ServerSocket(0, 0, LOOPBACK), new CopyOnWriteArrayList<>());
            routes.add(route);
            Thread.ofPlatform().daemon().start(() -> serve(route, port));
            return route.server().getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lets each node dial the later ones over these lines, and no other address. Call it before they start. */
    public void connect(List<LocalNode> nodes) {
        for (int from = 0; from < nodes.size(); from++) {
            LocalNode node = nodes.get(from);
            StringJoiner addresses = new StringJoiner(",").setEmptyValue("127.0.0.1:" + node.peerPort());
            for (int to = from + 1; to < nodes.size(); to++) {
                addresses.add("127.0.0.1:" + route(from, to, nodes.get(to).peerPort()));
            }
            node.set("rensa.discovery.static", addresses.toString());
            node.set("rensa.discovery.exchange-enabled", "false");
        }
    }

    /** The machine's connections die silently, and new ones work. */
    public void restartRouter(int machine) {
        connectionsOf(machine).forEach(RelayedConnection::dieSilently);
    }

    /** Two machines lose their link for good. */
    public void cut(int one, int other) {
        routes.stream()
                .filter(route -> route.touches(one) && route.touches(other))
                .forEach(Route::close);
    }

    private Stream<RelayedConnection> connectionsOf(int machine) {
        return routes.stream().filter(route -> route.touches(machine)).flatMap(route -> route.connections().stream());
    }

    private void serve(Route route, int port) {
        while (!route.server().isClosed()) {
            try {
                relay(route, route.server().accept(), port);
            } catch (IOException _) {
                // The route was closed.
            }
        }
    }

    private void relay(Route route, Socket dialer, int port) throws IOException {
        try {
            RelayedConnection connection = new RelayedConnection(dialer, new Socket(LOOPBACK, port));
            route.connections().add(connection);
            connection.start(to(route.from()), to(route.to()));
        } catch (IOException _) {
            dialer.close();
        }
    }

    @Override
    public void close() {
        routes.forEach(Route::close);
    }
}
