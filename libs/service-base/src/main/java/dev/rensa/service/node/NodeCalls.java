package dev.rensa.service.node;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.tls.TlsFailure;
import io.quarkus.rest.client.reactive.QuarkusRestClientBuilder;
import jakarta.ws.rs.ProcessingException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.ext.ContextResolver;
import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Calls to one node, with one meaning for each answer. A node's answer is input from outside: whatever it is, a call
 * ends with a value or with an exception of this package. Thread-safe.
 */
public final class NodeCalls {

    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVER_ERROR = 500;
    private static final Logger LOG = Logger.getLogger(NodeCalls.class);

    /** A body may take so many timeouts, because a page of blocks can be large. */
    private static final int BODY_TIMEOUTS = 12;

    /** A newer node may send more fields than this service knows. */
    private static final ObjectMapper LENIENT = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private final URI url;
    private final Duration timeout;
    private volatile boolean silent;

    /**
     * Prepares calls.
     *
     * @param timeout longest wait for an answer
     */
    public NodeCalls(URI url, Duration timeout) {
        this.url = url;
        this.timeout = timeout;
    }

    /** A builder of REST clients for the node; nothing is sent yet. */
    public QuarkusRestClientBuilder client(Duration connectTimeout) {
        QuarkusRestClientBuilder builder = QuarkusRestClientBuilder.newBuilder();
        NodeTls.configuration().ifPresent(builder::tlsConfiguration);
        return builder.baseUri(url)
                .connectTimeout(connectTimeout.toMillis(), TimeUnit.MILLISECONDS)
                .readTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                // The client would inherit the server's setting, and pass answers to a native decoder.
                .enableCompression(false)
                .httpClientRequestCustomizer(new AnswerLimit(timeout.multipliedBy(BODY_TIMEOUTS)))
                .register(new LenientJson());
    }

    /**
     * The node's event stream, which is not opened yet.
     *
     * @param types names of the events that are wanted, separated by commas
     */
    public HttpEventStream events(HttpClient http, String types) {
        return new HttpEventStream(http, url, types, timeout, LENIENT);
    }

    /**
     * Requests something that may not exist.
     *
     * @return empty only if the node looked and found nothing
     * @throws BelowBaseException if the node cannot know, because it joined from a snapshot above what was asked for
     */
    public <T> Optional<T> find(Supplier<@Nullable T> call) {
        try {
            return Optional.of(present(call.get()));
        } catch (WebApplicationException e) {
            if (e.getResponse().getStatus() == NOT_FOUND) {
                return absent(e);
            }
            throw unavailable(e);
        } catch (RuntimeException e) {
            throw unavailable(e);
        }
    }

    /**
     * Tries a call that the caller can replace with others.
     *
     * @return empty if the call is refused, as by a node that lacks the data or a proxy that does not know the path
     */
    public <T> Optional<T> attempt(Supplier<@Nullable T> call) {
        try {
            return Optional.of(present(call.get()));
        } catch (WebApplicationException e) {
            int status = e.getResponse().getStatus();
            if (status == TOO_MANY_REQUESTS || status >= SERVER_ERROR) {
                throw unavailable(e);
            }
            return Optional.empty();
        } catch (RuntimeException e) {
            throw unavailable(e);
        }
    }

    /** Requests something that every node has. */
    public <T> T require(Supplier<@Nullable T> call) {
        return find(call)
                .orElseThrow(() -> new NodeUnavailableException(
                        "the service at " + url + " lacks a path of the node API: is it a node of this version?"));
    }

    /**
     * Asks a question whose parameters come from a user.
     *
     * @throws NodeRefusalException if the parameters are invalid or name an unknown asset. Any other refusal is a
     *     failure of this node, and another one may answer
     */
    public <T> T query(Supplier<@Nullable T> call) throws NodeRefusalException {
        try {
            return command(call);
        } catch (NodeRefusalException e) {
            Problem problem = e.problem();
            if (problem.status() == BAD_REQUEST || problem.code().equals(RejectionReason.UNKNOWN_ASSET.code())) {
                throw e;
            }
            throw new NodeUnavailableException("the node at " + url + " cannot answer: " + problem.detail(), e);
        }
    }

    /**
     * Sends a command to the node.
     *
     * @throws NodeRefusalException if the node refuses and says why
     */
    public <T> T command(Supplier<@Nullable T> call) throws NodeRefusalException {
        try {
            return present(call.get());
        } catch (WebApplicationException e) {
            throw refusal(e);
        } catch (RuntimeException e) {
            throw unavailable(e);
        }
    }

    /** The asynchronous variant. */
    public <T> T await(Supplier<CompletionStage<@Nullable T>> call) throws NodeRefusalException {
        try {
            return present(call.get().toCompletableFuture().get(timeout.toMillis(), TimeUnit.MILLISECONDS));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof WebApplicationException answer) {
                throw refusal(answer);
            }
            throw unavailable(e);
        } catch (TimeoutException | RuntimeException e) {
            throw unavailable(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeUnavailableException("interrupted while waiting for the node at " + url, e);
        }
    }

    /** Whether a call has timed out, and none has succeeded since. */
    public boolean isSilent() {
        return silent;
    }

    /** Closes REST clients that {@link #client} has built. */
    public void close(Object... clients) {
        for (Object client : clients) {
            try {
                if (client instanceof Closeable closeable) {
                    closeable.close();
                }
            } catch (IOException e) {
                LOG.debugf(e, "The client of node %s could not be closed", url);
            }
        }
    }

    private <T> T present(@Nullable T answer) {
        if (answer == null) {
            throw new NodeUnavailableException("the node at " + url + " sent an empty response");
        }
        silent = false;
        return answer;
    }

    /**
     * A 404 that is not a node's may come from a proxy whose node is down. It says nothing about the requested item.
     */
    private <T> Optional<T> absent(WebApplicationException answer) {
        String code = problem(answer).map(Problem::code).orElse("");
        if (code.equals(RejectionReason.NOT_FOUND.code())) {
            return Optional.empty();
        }
        if (code.equals(RejectionReason.BELOW_SNAPSHOT_BASE.code())) {
            throw new BelowBaseException("the node at " + url + " does not have the blocks up to its base");
        }
        throw new NodeUnavailableException(
                "the service at " + url + " answers with HTTP status 404, and not as a node does: is it a node?",
                answer);
    }

    private NodeRefusalException refusal(WebApplicationException answer) {
        if (answer.getResponse().getStatus() < 400) {
            throw unavailable(answer);
        }
        return new NodeRefusalException(problem(answer)
                .filter(problem -> problem.code() != null && problem.detail() != null)
                .orElseThrow(() ->
                        new NodeUnavailableException("the node at " + url + " refused without a reason", answer)));
    }

    private static Optional<Problem> problem(WebApplicationException answer) {
        try {
            return Optional.ofNullable(answer.getResponse().readEntity(Problem.class));
        } catch (ProcessingException | IllegalStateException e) {
            return Optional.empty();
        }
    }

    private NodeUnavailableException unavailable(Exception failure) {
        if (Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(TimeoutException.class::isInstance)) {
            silent = true;
        }
        return failure instanceof NodeUnavailableException known
                ? known
                : new NodeUnavailableException(describe(failure), failure);
    }

    private String describe(Exception failure) {
        Optional<String> tls = TlsFailure.reason(failure);
        if (tls.isPresent()) {
            return "no secure connection to " + url + ": " + tls.get();
        }
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            switch (cause) {
                case WebApplicationException answer
                when answer.getResponse().getStatus() >= 400 -> {
                    return "the node at " + url + " answers with HTTP status "
                            + answer.getResponse().getStatus();
                }
                case UnknownHostException unknown -> {
                    return "the name " + url.getHost() + " does not resolve";
                }
                case ConnectException refused -> {
                    return "no connection to " + url + ": is the node running, and is this its address?";
                }
                case TimeoutException late -> {
                    return "the node at " + url + " gave no answer within " + timeout.toMillis() + " ms";
                }
                default -> {
                    // This exception is a wrapper. Its cause has the reason.
                }
            }
        }
        String message = failure.getMessage();
        return "the answer of " + url + " cannot be read: "
                + (message == null ? failure.getClass().getSimpleName() : message);
    }

    private static final class LenientJson implements ContextResolver<ObjectMapper> {
        @Override
        public ObjectMapper getContext(Class<?> type) {
            return LENIENT;
        }
    }
}
