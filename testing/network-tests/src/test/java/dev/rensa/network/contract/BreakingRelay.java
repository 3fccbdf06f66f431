package dev.rensa.network.contract;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.function.IntConsumer;

/** Passes an event stream on, and breaks the link at the worst moments. A payment is made after each break. */
final class BreakingRelay implements AutoCloseable {
    /** After the first position, inside an event's data, and just before the empty line that ends an event. */
    private static final List<String> BREAKS = List.of("\n\n", "\"amount\":1,", "\"}\n");

    private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

    /** Starts it. {@code pay} gets the amounts 1, 2 and 3. */
    BreakingRelay(URI service, IntConsumer pay) throws IOException {
        Thread.ofPlatform().daemon().start(() -> {
            for (int link = 0; link < BREAKS.size(); link++) {
                relay(service, BREAKS.get(link));
                pay.accept(link + 1);
            }
            relay(service, "\0");
        });
    }

    String url() {
        return "http://127.0.0.1:" + server.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }

    private void relay(URI service, String end) {
        try (Socket near = server.accept();
                Socket far = new Socket(service.getHost(), service.getPort())) {
            copy(near, far, "\r\n\r\n");
            copy(far, near, end);
        } catch (IOException e) {
            // The client has left. Its output shows whether it has heard everything.
        }
    }

    private static void copy(Socket from, Socket to, String end) throws IOException {
        StringBuilder seen = new StringBuilder();
        while (seen.indexOf(end) < 0) {
            int next = from.getInputStream().read();
            if (next < 0) {
                return;
            }
            to.getOutputStream().write(next);
            seen.append((char) next);
        }
    }
}
