package dev.rensa.wallet.webhook;

import dev.rensa.service.node.NodeSources;
import dev.rensa.service.trace.TraceIds;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Sends one signed request. It follows no redirects and never reads the body of the response. */
public final class Sender implements AutoCloseable {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /** The width of the columns for results. */
    private static final int MAX_RESULT_LENGTH = 200;

    private final HttpClient client;
    private final HostRule hosts;
    private final NodeSources.Resolver resolver;
    private final Duration timeout;
    private final Clock clock;

    /**
     * Creates a sender.
     *
     * @param http decides which authorities are trusted
     * @param timeout longest wait for an answer
     */
    public Sender(HttpClient.Builder http, HostRule hosts, Duration timeout, Clock clock) {
        this(http, hosts, timeout, clock, InetAddress::getAllByName);
    }

    Sender(HttpClient.Builder http, HostRule hosts, Duration timeout, Clock clock, NodeSources.Resolver resolver) {
        this.resolver = resolver;
        this.hosts = hosts;
        this.timeout = timeout;
        this.clock = clock;
        this.client = http.version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(CONNECT_TIMEOUT)
                .build();
    }

    Duration timeout() {
        return timeout;
    }

    /**
     * The end of one request.
     *
     * @param text {@link Webhook.Attempt#TAKEN}, or why the message was not taken
     * @param pauseMillis what the receiver has asked for with {@code Retry-After}, or 0
     */
    record Result(String text, long pauseMillis) {

        Result(String text) {
            this(text, 0);
        }
    }

    Result send(Webhook webhook, WebhookSecret secret, String id, byte[] body, @Nullable String traceId)
            throws InterruptedException {
        if (!hosts.allows(webhook.url())) {
            return new Result("its host is not among rensa.wallet.webhooks.allowed-hosts");
        }
        try {
            HttpResponse<InputStream> answer =
                    client.send(request(webhook, secret, id, body, traceId), HttpResponse.BodyHandlers.ofInputStream());
            answer.body().close();
            int status = answer.statusCode();
            return status >= 200 && status < 300
                    ? new Result(Webhook.Attempt.TAKEN)
                    : new Result(describe(answer), pauseMillis(answer));
        } catch (HttpTimeoutException e) {
            return new Result("no answer within " + timeout.toSeconds() + " s");
        } catch (ConnectException | UnknownHostException e) {
            return new Result("no connection");
        } catch (SSLException e) {
            return new Result("TLS handshake failed, or the certificate is not trusted");
        } catch (IOException e) {
            return new Result("the connection broke");
        } catch (IllegalArgumentException e) {
            return new Result("its URL is invalid");
        }
    }

    /** The header has seconds or a date. An invalid one counts as absent. */
    private long pauseMillis(HttpResponse<?> answer) {
        String value = answer.headers().firstValue("Retry-After").orElse("0").strip();
        try {
            // A double takes any number of digits.
            double millis = value.matches("[0-9]+")
                    ? Double.parseDouble(value) * 1000
                    : (double) (DateTimeFormatter.RFC_1123_DATE_TIME
                                    .parse(value, Instant::from)
                                    .toEpochMilli()
                            - clock.millis());
            return Math.clamp((long) millis, 0, Retries.MAX_BACKOFF_MILLIS);
        } catch (DateTimeException _) {
            return 0;
        }
    }

    /** A redirect's target is the receiver's text. Its query and its user may be secrets, and are left out. */
    private static String describe(HttpResponse<?> answer) {
        String result = "answered " + answer.statusCode();
        Optional<String> location = answer.headers().firstValue("Location");
        if (answer.statusCode() / 100 != 3 || location.isEmpty()) {
            return result;
        }
        try {
            String target = answer.uri().resolve(new URI(location.get())).toASCIIString();
            String named = result + ", a redirect to "
                    + target.replaceFirst("[?#].*", "").replaceFirst("//[^/]*@", "//");
            return named.length() <= MAX_RESULT_LENGTH ? named : named.substring(0, MAX_RESULT_LENGTH - 1) + "…";
        } catch (URISyntaxException e) {
            return result + ", a redirect to an invalid URL";
        }
    }

    private HttpRequest request(Webhook webhook, WebhookSecret secret, String id, byte[] body, @Nullable String traceId)
            throws UnknownHostException {
        long timestamp = clock.millis() / 1000;
        HttpRequest.Builder request = HttpRequest.newBuilder(WebhookHost.callable(webhook.url(), resolver));
        if (traceId != null) {
            request.header(TraceIds.TRACEPARENT, TraceIds.traceparent(traceId));
        }
        return request.timeout(timeout)
                .header("Content-Type", "application/json")
                .header("User-Agent", "rensa-wallet")
                .header("webhook-id", id)
                .header("webhook-timestamp", Long.toString(timestamp))
                .header("webhook-signature", secret.sign(id, timestamp, body))
                .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                .build();
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
