package dev.rensa.bench.load;

import java.net.http.HttpClient;

/** A plain HTTP/1.1 client. The command line's client retries a busy node, which would distort a latency. */
public final class SharedHttp {

    public static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private SharedHttp() {}
}
