package dev.rensa.bench.sales;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * One till's connection to a wallet. The JDK's HTTP client would take nearly as much of the shared cores as the wallet
 * does. One thread uses it.
 */
final class TillConnection implements AutoCloseable {

    private static final int TIMEOUT_MILLIS = 120_000;
    private static final int MAX_ATTEMPTS = 10;
    private static final String LENGTH = "content-length:";

    /** All tills get the same refusal, apart from its trace id. It is printed once. */
    private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

    private final Socket socket;
    private final InputStream answers;
    private final String host;

    TillConnection(URI wallet) {
        try {
            socket = new Socket(wallet.getHost(), wallet.getPort());
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            answers = new BufferedInputStream(socket.getInputStream());
            host = wallet.getAuthority();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the body of a successful answer. A payment is answered when it has ended. */
    String send(Post post) {
        return send("POST", post);
    }

    /** A request that gets 503 is repeated after a second, as a till would do. */
    String send(String method, Post post) {
        String body = post.body().replace('\'', '"');
        String request =
                method + " " + post.path() + " HTTP/1.1\r\nHost: " + host + "\r\nX-Rensa-Api-Key: " + post.key()
                        + (post.path().endsWith("/transfers") ? "\r\nIdempotency-Key: " + post.idempotencyKey() : "")
                        + "\r\nPrefer: wait=50\r\nContent-Type: application/json\r\nContent-Length: "
                        + body.getBytes(UTF_8).length + "\r\n\r\n" + body;
        try {
            for (int attempt = 1; ; attempt++) {
                socket.getOutputStream().write(request.getBytes(UTF_8));
                String status = line();
                String answer = new String(body(), UTF_8);
                if (status.startsWith("HTTP/1.1 2")) {
                    return answer;
                }
                if (!status.startsWith("HTTP/1.1 503") || attempt == MAX_ATTEMPTS) {
                    throw new IllegalStateException(post.path() + " was refused: " + status + " " + answer);
                }
                if (REPORTED.add(answer.replaceFirst("\"traceId\":\"\\w+\"", ""))) {
                    System.err.println("Tills repeat their requests after " + answer);
                }
                LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private byte[] body() throws IOException {
        int length = -1;
        for (String header = line(); !header.isEmpty(); header = line()) {
            if (header.regionMatches(true, 0, LENGTH, 0, LENGTH.length())) {
                length = Integer.parseInt(header.substring(LENGTH.length()).strip());
            }
        }
        return length < 0 ? chunks() : answers.readNBytes(length);
    }

    /** The answer to a batch is too long for one piece. */
    private byte[] chunks() throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        int size;
        do {
            size = Integer.parseInt(line(), 16);
            all.write(answers.readNBytes(size));
            var _ = line();
        } while (size > 0);
        return all.toByteArray();
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = answers.read(); next != '\n'; next = answers.read()) {
            if (next < 0) {
                throw new EOFException("the wallet has closed the connection");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
