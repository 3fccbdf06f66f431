package dev.rensa.service.node;

import dev.rensa.service.tls.TlsRenewals;
import io.quarkus.tls.TlsConfiguration;
import jakarta.enterprise.inject.spi.CDI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Optional;

/**
 * How wallet and explorer verify a node with an {@code https} URL: by the settings {@code quarkus.tls.nodes.*}, or else
 * by Java's authorities. Calls and event streams use different clients, and both get the same settings here.
 */
public final class NodeTls {

    private static final String NAME = "nodes";

    private NodeTls() {}

    /** A client for the event streams of nodes. */
    public static HttpClient streamClient(Duration connectTimeout) {
        return renewals()
                .httpClient(NAME)
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(connectTimeout)
                .build();
    }

    static Optional<TlsConfiguration> configuration() {
        return renewals().configuration(NAME);
    }

    private static TlsRenewals renewals() {
        return CDI.current().select(TlsRenewals.class).get();
    }
}
