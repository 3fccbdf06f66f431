package dev.rensa.service.listen;

import dev.rensa.host.HostAddresses;
import io.vertx.core.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/** Keeps one port open at those addresses of a host that this machine has. Thread-safe; its methods may block. */
public final class ListeningPort implements AutoCloseable {

    /** The owner calls {@link #refresh} at this interval. */
    public static final Duration PERIOD = Duration.ofSeconds(5);

    private static final Logger LOG = Logger.getLogger(ListeningPort.class);
    private static final long BIND_SECONDS = 10;

    /** A server that listens at one address. */
    public record OpenServer(int port, Runnable closer) {}

    private final String setting;
    private final Supplier<List<InetAddress>> wanted;
    private final Predicate<InetAddress> isPresent;
    private final Function<InetSocketAddress, Future<OpenServer>> binder;
    private final Map<InetAddress, OpenServer> servers = new ConcurrentHashMap<>();
    private volatile int port;
    private String lastState = "";
    private boolean closed;

    /**
     * Opens nothing yet.
     *
     * @param setting names the host in the log
     * @param port 0 lets the system choose
     * @param wanted the present addresses of the host; none if its name cannot be resolved
     * @param isPresent whether this machine has an address now
     */
    public ListeningPort(
            String setting,
            int port,
            Supplier<List<InetAddress>> wanted,
            Predicate<InetAddress> isPresent,
            Function<InetSocketAddress, Future<OpenServer>> binder) {
        this.setting = setting;
        this.port = port;
        this.wanted = wanted;
        this.isPresent = isPresent;
        this.binder = binder;
    }

    /** Follows the changes of the addresses. Returns why one that the machine has cannot be used, such as a taken port. */
    public Optional<Throwable> refresh() {
        // A slow name server must not delay a shutdown, so this runs without the lock.
        return listenAt(wanted.get());
    }

    private synchronized Optional<Throwable> listenAt(List<InetAddress> addresses) {
        Optional<Throwable> failure = Optional.empty();
        if (closed) {
            return failure;
        }
        // Servers and their connections outlast an outage of the name server or of the Wi-Fi.
        if (!addresses.isEmpty()) {
            closeAllBut(addresses);
        }
        for (InetAddress address : addresses) {
            if (!servers.containsKey(address) && isPresent.test(address)) {
                try {
                    open(address);
                } catch (CompletionException e) {
                    failure = Optional.ofNullable(e.getCause());
                }
            }
        }
        logChange(failure);
        return failure;
    }

    private void open(InetAddress address) {
        Future<OpenServer> opening = binder.apply(new InetSocketAddress(address, port));
        try {
            OpenServer server = opening.toCompletionStage()
                    .toCompletableFuture()
                    .orTimeout(BIND_SECONDS, TimeUnit.SECONDS)
                    .join();
            port = server.port();
            servers.put(address, server);
        } catch (CompletionException e) {
            opening.onSuccess(late -> late.closer().run());
            throw e;
        }
    }

    private void closeAllBut(List<InetAddress> kept) {
        servers.forEach((address, server) -> {
            if (!kept.contains(address)) {
                servers.remove(address);
                server.closer().run();
            }
        });
    }

    private void logChange(Optional<Throwable> failure) {
        List<String> open = addresses();
        String state = "Port " + port + " (" + setting + ") is "
                + (open.isEmpty() ? "closed" : "open at " + String.join(", ", open))
                + failure.map(cause -> ". An address cannot be used: " + cause)
                        .orElse(open.isEmpty() ? " until this machine has that address" : "");
        if (!state.equals(lastState)) {
            LOG.log(open.isEmpty() || failure.isPresent() ? Logger.Level.WARN : Logger.Level.INFO, state);
            lastState = state;
        }
    }

    /** The configured port, or the one that the system has chosen. It does not block. */
    public int port() {
        return port;
    }

    /** Where the port can be reached now. */
    public List<String> addresses() {
        return servers.keySet().stream()
                .filter(isPresent)
                .map(HostAddresses::text)
                .sorted()
                .toList();
    }

    @Override
    public synchronized void close() {
        closed = true;
        closeAllBut(List.of());
    }
}
