package dev.rensa.network.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.rensa.client.Rensa;
import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;

/** Calls from outside the cluster. They reach wallet, explorer, identity provider and Prometheus through the proxy. */
final class PublicProxy {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Half of the lifespan in {@code realm.json}. */
    private static final Duration TOKEN_USE = Duration.ofMinutes(1);

    private final RehearsalFolder folder;
    private final String url = "https://" + Surroundings.publicAddress() + ":" + Surroundings.PROXY_PORT;
    private final HttpClient http;

    PublicProxy(RehearsalFolder folder, HttpClient.Version version) {
        this.folder = folder;
        this.http = HttpClient.newBuilder()
                .version(version)
                .sslContext(new PrivateAuthority(folder).clientContext())
                .build();
    }

    Rensa.Builder wallet() {
        return Rensa.builder(url + "/wallet").httpClient(http);
    }

    /** The packaged command line. */
    RensaScript commandLine(String key) {
        return RensaScript.at(Namespace.ROOT.resolve("cli/target/rensa-cli/rensa"))
                .with("RENSA_WALLET_URL", url + "/wallet")
                .with("RENSA_API_KEY", key)
                .with(
                        "JAVA_TOOL_OPTIONS",
                        "-Djavax.net.ssl.trustStore=%s -Djavax.net.ssl.trustStorePassword=%s"
                                .formatted(new PrivateAuthority(folder).trustStore(), PrivateAuthority.STORE_PASSWORD));
    }

    /** Missing if the call fails. */
    JsonNode get(String path) {
        return json(request(path));
    }

    JsonNode get(String path, String key) {
        return json(request(path).header("X-Rensa-Api-Key", key));
    }

    /** The version on which client and proxy agree. */
    HttpClient.Version version() throws IOException, InterruptedException {
        return http.send(request("/").build(), HttpResponse.BodyHandlers.discarding())
                .version();
    }

    /** A new token of this client of the identity provider; empty if there is none. */
    String token(String client) {
        return json(request("/identity/realms/rensa/protocol/openid-connect/token")
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString("grant_type=client_credentials&client_id=" + client
                                + "&client_secret=" + folder.password())))
                .path("access_token")
                .asText();
    }

    /** Renews the token before it expires. */
    Supplier<String> tokens(String client) {
        return new Supplier<>() {
            private String token = "";
            private Instant renewal = Instant.MIN;

            @Override
            public synchronized String get() {
                if (token.isEmpty() || Instant.now().isAfter(renewal)) {
                    renewal = Instant.now().plus(TOKEN_USE);
                    token = token(client);
                }
                return token;
            }
        };
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(url + path)).timeout(Duration.ofSeconds(30));
    }

    private JsonNode json(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return response.statusCode() == 200 ? JSON.readTree(response.body()) : MissingNode.getInstance();
        } catch (IOException e) {
            return MissingNode.getInstance();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
