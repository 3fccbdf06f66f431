package dev.rensa.junit;

import dev.rensa.client.Rensa;
import dev.rensa.client.error.RensaException;
import dev.rensa.client.http.RetryPauses;
import dev.rensa.client.http.WalletConnection;
import dev.rensa.client.view.ServiceStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The node and the wallet of one test network, and their temporary folder. */
final class NetworkProcesses implements AutoCloseable {

    /** It only bounds how long a broken network is watched. A busy build machine may need a minute. */
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private static final long POLL_MILLIS = 25;
    private static final int START_ATTEMPTS = 3;

    /** The keys of validator and faucet are public, so the genesis needs no program. The name makes it unique. */
    private static final String VALIDATOR_SECRET = "03".repeat(32);

    private static final String NO_LIMIT = "1000000000000000000";

    private final String name = "Test network " + UUID.randomUUID();
    private final List<WatchedJvm> services = new CopyOnWriteArrayList<>();
    private final Path folder;
    private final List<Integer> ports;
    private final WalletConnection node;
    private final WalletClients wallet;
    private volatile boolean closed;

    private static final class ServiceEndedException extends IllegalStateException {
        private static final long serialVersionUID = 1;

        ServiceEndedException(String message) {
            super(message);
        }
    }

    private NetworkProcesses() throws IOException {
        this.ports = freePorts(5);
        this.folder = Files.createTempDirectory("rensa-network").toAbsolutePath();
        this.node = Rensa.at("http://127.0.0.1:" + ports.get(0)).connection();
        this.wallet = new WalletClients(URI.create("http://127.0.0.1:" + ports.get(1)));
    }

    static NetworkProcesses start(InstalledServices installed) {
        for (int attempt = 1; ; attempt++) {
            try {
                return new NetworkProcesses().launch(installed);
            } catch (IOException e) {
                throw new UncheckedIOException("Rensa's test network cannot start: " + e.getMessage(), e);
            } catch (ServiceEndedException e) {
                // Another program can take a port between its choice and the start of the service.
                if (attempt == START_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    WalletConnection node() {
        return node;
    }

    WalletClients wallet() {
        return wallet;
    }

    boolean isClosed() {
        return closed;
    }

    String logs() {
        return services.stream().map(service -> service.logFrom(0)).collect(Collectors.joining());
    }

    Supplier<String> logsFromNow() {
        Map<WatchedJvm, Long> starts =
                services.stream().collect(Collectors.toMap(service -> service, WatchedJvm::logLength));
        return () -> services.stream()
                .map(service -> service.logFrom(starts.getOrDefault(service, 0L)))
                .collect(Collectors.joining());
    }

    /** Waits for a condition. A failure names it and shows the logs. */
    void await(String what, BooleanSupplier condition) {
        RetryPauses time = new RetryPauses(LIMIT);
        while (!condition.getAsBoolean()) {
            for (WatchedJvm service : services) {
                if (!service.process().isAlive()) {
                    throw new ServiceEndedException("Rensa's " + service.name() + " ended with status "
                            + service.process().exitValue() + " while the test waited for " + what + ".\n" + logs());
                }
            }
            if (time.left().isZero()) {
                throw new IllegalStateException(
                        "The test waited " + LIMIT.toSeconds() + " s for " + what + ".\n" + logs());
            }
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("The test was interrupted while it waited for " + what + ".", e);
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        services.forEach(WatchedJvm::kill);
        node.close();
        wallet.close();
        ParentWatch.delete(folder.toFile());
    }

    private NetworkProcesses launch(InstalledServices installed) throws IOException {
        try (Rensa probe =
                Rensa.builder(wallet.url().toString()).retryTime(Duration.ZERO).build()) {
            services.add(WatchedJvm.start("node", installed.java(), installed.jar("node"), folder, prepareNode()));
            services.add(
                    WatchedJvm.start("wallet", installed.java(), installed.jar("wallet"), folder, walletSettings()));
            await("the network to start", () -> isReady(probe));
            return this;
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private boolean isReady(Rensa probe) {
        try {
            ServiceStatus status = probe.status();
            return status.isReady()
                    && status.hasFaucet()
                    && status.networkName().equals(Optional.of(name))
                    && status.followedHeight().isPresent();
        } catch (RensaException e) {
            return false;
        }
    }

    private Map<String, String> prepareNode() throws IOException {
        Path data = Files.createDirectories(folder.resolve("node/data"));
        Files.writeString(data.resolve("node.key"), VALIDATOR_SECRET + "\n");
        // A validator votes without its earlier votes only if it is told that it has none.
        Files.createFile(data.resolve("first-start"));
        Path genesis = Files.writeString(folder.resolve("genesis.json"), genesis());
        return Map.of(
                "quarkus.http.port", ports.get(0).toString(),
                "quarkus.management.port", ports.get(2).toString(),
                "rensa.peer.port", ports.get(3).toString(),
                "rensa.data-dir", data.toString(),
                "rensa.genesis-file", genesis.toString(),
                "rensa.lab.enabled", "true");
    }

    private String genesis() {
        return """
            {"name": "%s", "addressPrefix": "rns", "coinSymbol": "RNS", "timestampMillis": %s,
             "easiestTargetBits": "2100ffff", "initialTargetBits": "2100ffff", "retargeting": "none",
             "spacingMillis": 10, "halfLifeMillis": 600000, "subsidy": 0, "halvingInterval": 1,
             "checkpointInterval": 100, "maxBlockBytes": 4194304, "minimumFee": 0,
             "allocations": [{"address": "rns1p5az389tn2d5l9mxleq5upam5az80zvpaledj7pxm42es556alhtqd0av5m",
                              "amount": 1000000000000000000}],
             "quorum": {"validators": ["531fe6068134503d2723133227c867ac8fa6c83c537e9a44c3c5bdbdcb1fe337"],
                        "heartbeatMillis": 1000, "rules": 5}}
            """.formatted(name, System.currentTimeMillis());
    }

    private Map<String, String> walletSettings() {
        return Map.of(
                "quarkus.http.port",
                ports.get(1).toString(),
                "quarkus.management.port",
                ports.get(4).toString(),
                "rensa.wallet.data-dir",
                folder.resolve("wallet/data").toString(),
                "rensa.wallet.nodes",
                node.url().toString(),
                "rensa.wallet.faucet.max-amount",
                NO_LIMIT,
                "rensa.wallet.faucet.recipient-per-day",
                NO_LIMIT,
                "rensa.wallet.faucet.client-per-hour",
                "1000000",
                "rensa.wallet.webhooks.allowed-hosts",
                "127.0.0.1,localhost");
    }

    /** All are open at the same time, so that they differ. */
    private static List<Integer> freePorts(int count) throws IOException {
        if (count == 0) {
            return new ArrayList<>();
        }
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            List<Integer> ports = freePorts(count - 1);
            ports.add(socket.getLocalPort());
            return ports;
        }
    }
}
