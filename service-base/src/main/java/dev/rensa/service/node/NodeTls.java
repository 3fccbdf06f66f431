package dev.rensa.service.node;

import io.quarkus.tls.TlsConfiguration;
import io.quarkus.tls.TlsConfigurationRegistry;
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
        HttpClient.Builder http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(connectTimeout);
        Optional<TlsConfiguration> tls = configuration();
        if (tls.isPresent()) {
            try {
                http.sslContext(tls.get().createSSLContext());
            } catch (Exception e) {
                throw new IllegalStateException("The settings quarkus.tls." + NAME + " cannot be used", e);
            }
        }
        return http.build();
    }

    static Optional<TlsConfiguration> configuration() {
        return CDI.current().select(TlsConfigurationRegistry.class).get().get(NAME);
    }
}
