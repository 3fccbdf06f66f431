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
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Looks at the ports of services on this machine. It never uses a proxy. */
public final class HealthProbe {

    private static final int ANSWER_MILLIS = 5_000;

    /**
     * The kernel itself accepts a connection, however busy the listener is. A closed port can stay silent instead of
     * refusing, as in WSL's mirrored networking.
     */
    private static final int CONNECT_MILLIS = 300;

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
        call.setConnectTimeout(CONNECT_MILLIS);
        call.setReadTimeout(ANSWER_MILLIS);
        call.setInstanceFollowRedirects(false);
        call.setRequestProperty("Accept", "application/json");
        return call;
    }

    /** Tries all ports at once, so that silent ones share one wait. */
    static Set<Integer> takenAmong(Collection<Integer> ports) {
        Set<Integer> taken = ConcurrentHashMap.newKeySet();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int port : ports) {
                threads.execute(() -> {
                    if (isTaken(port)) {
                        taken.add(port);
                    }
                });
            }
        }
        return taken;
    }

    static boolean isTaken(int port) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(InetAddress.ofLiteral(NetworkSettings.HOST), port), CONNECT_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
