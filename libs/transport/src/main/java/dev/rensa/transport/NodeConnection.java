package dev.rensa.transport;

import dev.rensa.client.http.RetryPauses;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The client with which all commands call a node. Threads may share it. */
public final class NodeConnection {
    /** More than the largest block, and than a genesis document with a million accounts. */
    private static final long MAX_RESPONSE_BYTES = 256L << 20;

    /** A node under load asks its clients to come back. A node that is down is reported at once. */
    private static final Set<Integer> BUSY = Set.of(429, 503);

    private static final Set<String> REPEATABLE = Set.of("GET", "PUT");
    private static final Duration RETRY_TIME = Duration.ofSeconds(20);

    private final HostUrl url;
    private final URI address;
    private final RouteVariables variables;
    private final Duration answerTime;
    private final Map<String, String> commonHeaders;

    /** Chosen at the first call, and again after a failure, because the choice depends on what was reachable. */
    private volatile @Nullable Way way;

    private record Way(ServiceRoute route, ServiceRoute.Opened opened) {}

    /**
     * Connects to nothing yet.
     *
     * @param answerTime for one whole response, so that no command can hang
     * @param commonHeaders of every request
     * @throws IllegalArgumentException if the text is no URL of a service
     */
    public NodeConnection(
            String url, RouteVariables variables, Duration answerTime, Map<String, String> commonHeaders) {
        this.url = HostUrl.parse(url.strip().replaceFirst("/+$", ""));
        this.address = this.url.toUri();
        this.variables = variables;
        this.answerTime = answerTime;
        this.commonHeaders = Map.copyOf(commonHeaders);
    }

    public URI url() {
        return address;
    }

    /** Reads a path with its parameters. It fails like {@link #send}. */
    public NodeAnswer get(String target) throws NoAnswerException {
        return send("GET", target, Map.of(), new byte[0]);
    }

    /**
     * Sends a request, and returns the last answer of any status. It repeats a GET or PUT while the node is busy.
     *
     * @param target the encoded path with its parameters
     * @throws RouteException if a variable or a header cannot be used
     */
    public NodeAnswer send(String method, String target, Map<String, String> headers, byte[] body)
            throws NoAnswerException {
        Way chosen = way();
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create(chosen.opened().base() + target))
                .method(method, body.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
        for (Map<String, String> some : List.of(chosen.opened().headers(), commonHeaders, headers)) {
            some.forEach((name, value) -> setHeader(request, name, value));
        }
        NodeAnswer answer = exchange(chosen, request.build());
        RetryPauses pauses = new RetryPauses(REPEATABLE.contains(method) ? RETRY_TIME : Duration.ZERO);
        while (BUSY.contains(answer.status()) && pauses.pause(Duration.ZERO)) {
            answer = exchange(chosen, request.build());
        }
        return answer;
    }

    private static void setHeader(HttpRequest.Builder request, String name, String value) {
        try {
            request.setHeader(name, value);
        } catch (IllegalArgumentException e) {
            // The JDK's message quotes the value, which may be a key.
            throw RouteException.misconfigured("The header " + name + " must be printable ASCII characters.");
        }
    }

    private Way way() throws NoAnswerException {
        Way chosen = way;
        if (chosen == null) {
            try {
                ServiceRoute route = ServiceRoute.toNode(url, variables);
                chosen = new Way(route, route.open());
            } catch (RouteException e) {
                if (!e.isUnknownHost()) {
                    throw e;
                }
                throw new NoAnswerException(
                        address, new UnknownHostException(url.host()), Optional.ofNullable(e.getMessage()));
            }
            way = chosen;
        }
        return chosen;
    }

    /** The JDK's own time limit ends with the headers, so this one waits for the body as well. */
    private NodeAnswer exchange(Way chosen, HttpRequest request) throws NoAnswerException {
        CompletableFuture<HttpResponse<byte[]>> sending = chosen.opened()
                .http()
                .sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_RESPONSE_BYTES));
        try {
            HttpResponse<byte[]> response = sending.get(answerTime.toMillis(), TimeUnit.MILLISECONDS);
            // The JDK skips the body when a proxy asks for a password before it opens a tunnel.
            NodeAnswer answer =
                    new NodeAnswer(response.statusCode(), Objects.requireNonNullElse(response.body(), new byte[0]));
            if (answer.status() == ServiceRoute.PROXY_WANTS_PASSWORD) {
                throw unanswered(chosen, answer.refusal());
            }
            return answer;
        } catch (ExecutionException e) {
            throw unanswered(chosen, Objects.requireNonNullElse(e.getCause(), e));
        } catch (TimeoutException e) {
            sending.cancel(true);
            throw unanswered(chosen, new HttpTimeoutException("it took over " + answerTime.toSeconds() + " s"));
        } catch (InterruptedException e) {
            sending.cancel(true);
            Thread.currentThread().interrupt();
            throw new NoAnswerException(address, e, Optional.empty());
        }
    }

    private NoAnswerException unanswered(Way failed, Throwable cause) {
        way = null;
        return new NoAnswerException(address, cause, failed.route().advice(cause));
    }
}
