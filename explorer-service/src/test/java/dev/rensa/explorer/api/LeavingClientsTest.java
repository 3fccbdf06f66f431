package dev.rensa.explorer.api;

import static dev.rensa.explorer.fixture.TestNetwork.ALICE;
import static dev.rensa.explorer.fixture.TestNetwork.address;
import static io.restassured.RestAssured.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.explorer.api.live.LiveEvents;
import dev.rensa.explorer.fixture.SplitNetwork;
import dev.rensa.fixture.Patience;
import io.quarkus.test.common.TestResourceScope;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * A client that leaves in the middle of an answer is no fault of the explorer. This test mines, so it follows those that
 * read the chain.
 */
@QuarkusTest
@WithTestResource(value = SplitNetwork.class, scope = TestResourceScope.MATCHING_RESOURCES)
@Order(Order.DEFAULT + 1)
class LeavingClientsTest {

    private static final int CLIENTS = 20;

    @Inject
    LiveEvents events;

    @TestHTTPResource
    URI explorer;

    @ConfigProperty(name = "rensa.explorer.nodes")
    List<String> nodes;

    @Test
    void shouldNotLogThatClientsLeft() throws IOException {
        SplitNetwork.untilSeen();
        Complaints complaints = new Complaints();
        Logger root = Logger.getLogger("");
        root.addHandler(complaints);
        try {
            Patience.until("the clients of other tests are gone", () -> events.clientCount() == 0);
            List<Socket> listeners = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                listeners.add(ask("/api/events"));
            }
            Patience.until("all listen", () -> events.clientCount() == CLIENTS);
            for (Socket listener : listeners) {
                reset(listener);
                nodes.subList(0, 2)
                        .forEach(node -> get(node + "/test/mine").then().statusCode(200));
            }
            for (int i = 0; i < CLIENTS; i++) {
                reset(ask("/api/address/" + address(ALICE) + "/statement.csv"));
            }
            Patience.until("all are gone", () -> events.clientCount() == 0);
            get("/api/status").then().statusCode(200);
        } finally {
            root.removeHandler(complaints);
        }

        assertThat(complaints.messages).isEmpty();
    }

    private Socket ask(String path) throws IOException {
        Socket socket = new Socket(explorer.getHost(), explorer.getPort());
        socket.getOutputStream()
                .write(("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    /** Without a farewell, as a process that is killed. */
    private static void reset(Socket socket) throws IOException {
        socket.setSoLinger(true, 0);
        socket.close();
    }

    private static final class Complaints extends Handler {
        private final Queue<String> messages = new ConcurrentLinkedQueue<>();

        @Override
        public void publish(LogRecord entry) {
            if (entry.getLevel().intValue() >= Level.WARNING.intValue()) {
                messages.add(entry.getLoggerName() + ": " + entry.getMessage() + " " + entry.getThrown());
            }
        }

        @Override
        public void flush() {
            // Nothing is held back.
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    }
}
