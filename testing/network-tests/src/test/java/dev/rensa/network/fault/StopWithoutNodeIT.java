package dev.rensa.network.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.network.cluster.LocalPorts;
import dev.rensa.network.cluster.ServiceProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** SIGTERM to a wallet or an explorer that is connecting to the address of a pod that no longer exists. */
@Tag("long")
class StopWithoutNodeIT {

    /** Quarkus by itself waits 10 s for a blocked thread, and says so each second. A busy machine adds no such line. */
    private static final int QUARKUS_WAITS = 9;

    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final int TERMINATED = 143;

    @TempDir
    Path directory;

    private final List<SocketChannel> backlog = new ArrayList<>();

    @AfterEach
    void disconnect() throws IOException {
        for (SocketChannel channel : backlog) {
            channel.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"wallet", "explorer"})
    void shouldNotWaitForTheAnswer(String service) throws IOException {
        try (ServerSocket gone = listen();
                ServerSocket silent = listen()) {
            // A full backlog drops further connection attempts.
            for (int i = 0; i < 3; i++) {
                backlog.add(SocketChannel.open());
                backlog.getLast().configureBlocking(false);
                backlog.getLast().connect(gone.getLocalSocketAddress());
            }
            List<Integer> ports = LocalPorts.free(2);
            String prefix = "rensa." + service;
            ServiceProcess process = ServiceProcess.start(
                    service,
                    service + "-service",
                    directory.resolve("log"),
                    Map.of(
                            "quarkus.http.port",
                            ports.getFirst().toString(),
                            "quarkus.management.port",
                            ports.getLast().toString(),
                            prefix + ".data-dir",
                            directory.resolve("data").toString(),
                            prefix + ".connect-timeout",
                            "600s",
                            "quarkus.thread-pool.shutdown-check-interval",
                            "1s",
                            prefix + ".nodes",
                            "http://127.0.0.1:%d,http://127.0.0.1:%d"
                                    .formatted(gone.getLocalPort(), silent.getLocalPort())));
            // All nodes are asked together, so this connection shows that the requests have begun.
            try (Socket _ = silent.accept()) {
                process.awaitLive(ports.getLast());

                assertThat(process.terminate(BOUND)).isEqualTo(TERMINATED);
                assertThat(Files.readAllLines(process.log()))
                        .filteredOn(line -> line.contains("Awaiting thread pool shutdown"))
                        .hasSizeLessThan(QUARKUS_WAITS);
            } finally {
                process.kill();
            }
        }
    }

    private static ServerSocket listen() throws IOException {
        ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        socket.setSoTimeout(Patience.MILLIS);
        return socket;
    }
}
