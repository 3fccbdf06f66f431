package dev.rensa.network.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;

/** Addresses that are some milliseconds away and can lose power. Use it only in a network namespace of the test's own. */
final class DistantMachines implements AutoCloseable {

    /** Servers listen here, and are reached at {@link #address}. */
    static final String LISTEN = "192.0.2.1";

    private static final Duration ONE_WAY = Duration.ofNanos(1_250_000);
    private static final Path PROGRAM =
            Path.of(System.getProperty("rensa.root"), "testing/network-tests/src/test/resources/distant_machines.py");

    private final Process link;

    DistantMachines() throws IOException {
        link = new ProcessBuilder("python3", PROGRAM.toString(), Long.toString(ONE_WAY.toNanos() / 1000))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat(link.inputReader().readLine()).isEqualTo("done");
    }

    static String address(int machine) {
        return "192.0.2." + (11 + machine);
    }

    /** A machine without power answers no packet. */
    void setPower(int machine, boolean isOn) throws IOException {
        link.outputWriter()
                .append((isOn ? "on " : "off ") + address(machine) + "\n")
                .flush();
        assertThat(link.inputReader().readLine()).isEqualTo("done");
    }

    /** The median time of a TCP handshake. */
    double roundTripMillis() throws IOException {
        double[] millis = new double[9];
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.ofLiteral(LISTEN))) {
            for (int i = 0; i < millis.length; i++) {
                long start = System.nanoTime();
                try (var _ = new Socket(InetAddress.ofLiteral(address(0)), server.getLocalPort())) {
                    millis[i] = (System.nanoTime() - start) / 1e6;
                }
            }
        }
        Arrays.sort(millis);
        return millis[millis.length / 2];
    }

    @Override
    public void close() {
        link.destroyForcibly().onExit().join();
    }
}
