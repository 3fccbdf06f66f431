package dev.rensa.network.kubernetes;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.rensa.client.event.InvalidWebhookException;
import dev.rensa.client.event.RensaEvent;
import dev.rensa.client.event.WebhookVerifier;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The shops' server. It books the redemptions of points that signed webhooks report. */
final class WebhookReceiver {

    static final int PORT = 8444;

    private static final String BOOKED = "webhooks/booked";

    private final RehearsalFolder folder;
    private final String address = Surroundings.operatorAddress();

    WebhookReceiver(RehearsalFolder folder) {
        this.folder = folder;
    }

    /** A native wallet reads no JVM options, so it cannot trust a private authority. */
    private boolean usesTls() {
        return !folder.has("native");
    }

    URI url() {
        return URI.create((usesTls() ? "https" : "http") + "://" + address + ":" + PORT + "/");
    }

    void start() throws IOException, GeneralSecurityException {
        PrivateAuthority authority = new PrivateAuthority(folder);
        authority.issue("webhooks", "IP:" + address);
        InetSocketAddress socket = new InetSocketAddress(address, PORT);
        if (usesTls()) {
            HttpsServer server = HttpsServer.create(socket, 0, "/", this::receive);
            server.setHttpsConfigurator(new HttpsConfigurator(authority.serverContext("webhooks")));
            // The handshake of a wallet that has lost its power must not block the others.
            server.setExecutor(Thread.ofVirtual()::start);
            server.start();
        } else {
            HttpServer.create(socket, 0, "/", this::receive).start();
        }
    }

    /** It skips a known {@code webhook-id}, and a known {@code requestId}, which a sale keeps when a restore repeats it. */
    List<Sale> booked() {
        Set<String> seen = new HashSet<>();
        List<Sale> sales = new ArrayList<>();
        for (String line : folder.lines(BOOKED)) {
            String[] parts = line.split(" ", 4);
            boolean isNewEvent = seen.add("event " + parts[0]);
            boolean isNewRequest = seen.add("request " + parts[1]);
            if (isNewEvent && isNewRequest) {
                sales.add(new Sale(parts[2], "redeem", Long.parseLong(parts[3])));
            }
        }
        return sales;
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            try {
                book(WebhookVerifier.of(folder.read("webhooks/secret"))
                        .verify(
                                exchange.getRequestHeaders()::getFirst,
                                exchange.getRequestBody().readAllBytes()));
                exchange.sendResponseHeaders(204, -1);
            } catch (InvalidWebhookException e) {
                exchange.sendResponseHeaders(401, -1);
            }
        }
    }

    private void book(RensaEvent event) {
        long points = event.operations().stream()
                .filter(operation -> operation.symbol().equals(Sale.ASSET)
                        && operation.kind().equals("redeem"))
                .mapToLong(
                        operation -> operation.quantity().orElseThrow().value().longValueExact())
                .sum();
        if (points > 0) {
            String request = event.requestId().orElse(event.id());
            folder.append(BOOKED, event.id() + " " + request + " " + event.memo() + " " + points);
        }
    }
}
