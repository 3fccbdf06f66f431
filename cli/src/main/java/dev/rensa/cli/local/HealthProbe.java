package dev.rensa.cli.local;

import dev.rensa.client.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Looks at the ports of services on this machine. It never uses a proxy. */
public final class HealthProbe {

    private static final int TIMEOUT_MILLIS = 5_000;

    private HealthProbe() {}

    /** Whether a probe such as {@code /q/health/ready} answers 200. */
    public static boolean passes(URI probe) {
        try {
            HttpURLConnection call = open(probe);
            try {
                return call.getResponseCode() == HttpURLConnection.HTTP_OK;
            } finally {
                call.disconnect();
            }
        } catch (IOException _) {
            return false;
        }
    }

    static Optional<JsonObject> read(URI url) {
        try (InputStream answer = open(url).getInputStream()) {
            return Optional.of(JsonObject.parse(new String(answer.readAllBytes(), StandardCharsets.UTF_8)));
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static HttpURLConnection open(URI url) throws IOException {
        HttpURLConnection call = (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
        call.setConnectTimeout(TIMEOUT_MILLIS);
        call.setReadTimeout(TIMEOUT_MILLIS);
        call.setInstanceFollowRedirects(false);
        call.setRequestProperty("Accept", "application/json");
        return call;
    }

    static boolean isTaken(int port) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(InetAddress.ofLiteral(NetworkSettings.HOST), port), TIMEOUT_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
