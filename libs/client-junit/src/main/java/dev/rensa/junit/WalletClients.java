package dev.rensa.junit;

import dev.rensa.client.Rensa;
import dev.rensa.client.http.WalletConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;

/** Gives each test a client of its own, which it may close. They share one HTTP client, so one that stays open costs nothing. */
final class WalletClients implements AutoCloseable {

    private final URI url;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Guarded by this object. */
    private final Set<WalletConnection> given = Collections.newSetFromMap(new WeakHashMap<>());

    WalletClients(URI url) {
        this.url = url;
    }

    URI url() {
        return url;
    }

    synchronized Rensa newClient() {
        Rensa client = Rensa.builder(url.toString()).httpClient(http).build();
        given.add(client.connection());
        return client;
    }

    /** Ends the readers of events. The garbage collector ends the HTTP client, because Java 17 cannot close one. */
    @Override
    public synchronized void close() {
        given.forEach(WalletConnection::close);
    }
}
