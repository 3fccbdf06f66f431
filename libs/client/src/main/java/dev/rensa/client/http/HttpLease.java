package dev.rensa.client.http;

import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The HTTP client of one connection and its open streams, until the connection is closed. Threads may share it. */
final class HttpLease implements AutoCloseable {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /** The JDK's own pool keeps idle threads for a minute, also after its client has ended on Java 17. */
    private static final long IDLE_THREAD_SECONDS = 2;

    private final boolean ownsClient;
    private final Set<StreamedLines> streams = ConcurrentHashMap.newKeySet();

    /** Null once it is closed. Java 17 ends a client only when nothing refers to it, not even a kept connection. */
    private volatile @Nullable HttpClient client;

    /** Takes null for a client of its own. */
    HttpLease(URI base, @Nullable HttpClient borrowed) {
        this.ownsClient = borrowed == null;
        this.client = borrowed == null ? newClient(base) : borrowed;
    }

    private static HttpClient newClient(URI base) {
        HttpClient.Builder client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_TIMEOUT)
                .executor(shortLivedThreads());
        if (base.getScheme().equals("http")) {
            client.sslContext(NoTls.context());
        }
        return client.build();
    }

    private static Executor shortLivedThreads() {
        return new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, IDLE_THREAD_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
                    Thread thread = new Thread(null, task, "rensa-client", 0, false);
                    thread.setDaemon(true);
                    return thread;
                });
    }

    HttpClient client() {
        HttpClient open = client;
        if (open == null) {
            throw new IllegalStateException("this client of Rensa is closed");
        }
        return open;
    }

    /** A stream that ends with this lease at the latest. Its reader closes it. */
    StreamedLines newStream() {
        StreamedLines stream = new StreamedLines(streams::remove);
        streams.add(stream);
        return stream;
    }

    boolean isClosed() {
        return client == null;
    }

    @Override
    public void close() {
        HttpClient open = client;
        client = null;
        streams.forEach(StreamedLines::close);
        if (ownsClient && (Object) open instanceof AutoCloseable) {
            try {
                // Unlike close, this does not wait for running calls. Java 17 has neither method.
                HttpClient.class.getMethod("shutdown").invoke(open);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("the HTTP client could not be closed", e);
            }
        }
    }
}
