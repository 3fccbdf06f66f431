package dev.rensa.node.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.api.TransactionRequest;
import dev.rensa.protocol.api.route.NodeApi;
import dev.rensa.service.http.BodySizeGuard;
import dev.rensa.service.http.ProblemMappers;
import dev.rensa.service.http.ProblemResponses;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.io.IOException;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Serves the usual form of {@code POST /transactions} and short packed batches without Jakarta REST, whose filters and
 * content negotiation cost more than parsing and admitting a transaction. Every other form, and every invalid body,
 * continues to {@link SubmissionResource} through Jakarta REST. The guards for size, method and origin have run before
 * both.
 */
@ApplicationScoped
class SubmissionRoute {

    /** After the framework's filters and the guards, and before Jakarta REST. */
    private static final int ORDER = 0;

    static final String PATH = "/transactions";

    private static final Set<String> JSON_TYPES =
            Set.of("application/json", "application/json; charset=utf-8", "application/json;charset=utf-8");
    private static final Set<String> ACCEPTS = Set.of(
            "*/*", "application/json", "application/json, " + Problem.MEDIA_TYPE, "application/json, text/plain, */*");
    private static final CharSequence RESPONSE_TYPE = HttpHeaders.createOptimized("application/json;charset=UTF-8");

    private final SubmissionResource submissions;
    private final ProblemMappers problems;
    private final ObjectReader requests;
    private final ObjectWriter answers;

    /** Submits a body, and gives the body of the response. It has submitted nothing if it throws. */
    @FunctionalInterface
    private interface Call {
        CompletionStage<byte[]> submit(byte[] body) throws IOException;
    }

    SubmissionRoute(SubmissionResource submissions, ProblemMappers problems, ObjectMapper json) {
        this.submissions = submissions;
        this.problems = problems;
        this.requests = json.readerFor(TransactionRequest.class);
        this.answers = json.writer();
    }

    void register(@Observes Router router) {
        serve(router, PATH, JSON_TYPES, Long.MAX_VALUE, this::submitOne);
        serve(router, PATH + "/batch", Set.of(NodeApi.PACKED), submissions.maxShortBytes(), this::submitBatch);
    }

    private void serve(Router router, String path, Set<String> types, long maxBytes, Call call) {
        router.post(path).order(ORDER).handler(routing -> {
            if (isUsual(routing, path, types) && BodySizeGuard.declaredBytes(routing) <= maxBytes) {
                routing.request().body().onSuccess(body -> submit(routing, body, call));
                routing.request().resume();
            } else {
                routing.next();
            }
        });
    }

    private static boolean isUsual(RoutingContext routing, String path, Set<String> types) {
        HttpServerRequest request = routing.request();
        String type = request.getHeader(HttpHeaders.CONTENT_TYPE);
        String accept = request.getHeader(HttpHeaders.ACCEPT);
        // The router also matches a path with a query, which this route would ignore.
        return request.uri().equals(path)
                && BodySizeGuard.declaredBytes(routing) > 0
                && !routing.body().available()
                && !request.headers().contains(HttpHeaders.TRANSFER_ENCODING)
                && !request.headers().contains(HttpHeaders.CONTENT_ENCODING)
                && !request.headers().contains(HttpHeaders.EXPECT)
                && !request.headers().contains("Idempotency-Key")
                && type != null
                && types.contains(type.toLowerCase(Locale.ROOT))
                && (accept == null || ACCEPTS.contains(accept));
    }

    @SuppressWarnings("deprecation") // Vert.x has no other public way to pass on a body that was read.
    private void submit(RoutingContext routing, Buffer body, Call call) {
        try {
            var _ = call.submit(body.getBytes()).whenComplete((json, failure) -> {
                if (failure == null) {
                    respond(routing, json);
                } else {
                    ProblemResponses.send(routing, problems.problem(failure));
                }
            });
        } catch (IOException | RuntimeException e) {
            // Nothing was submitted, so Jakarta REST can start again and report the error.
            routing.setBody(body);
            routing.next();
        }
    }

    private CompletionStage<byte[]> submitOne(byte[] body) throws IOException {
        return submissions
                .submit(requests.<TransactionRequest>readValue(body), false)
                .thenApply(this::write);
    }

    private CompletionStage<byte[]> submitBatch(byte[] body) {
        return submissions.submitShort(body).thenApply(this::write);
    }

    private byte[] write(Object view) {
        try {
            return answers.writeValueAsBytes(view);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("could not write the answer to a submission", e);
        }
    }

    private static void respond(RoutingContext routing, byte[] json) {
        routing.response().putHeader(HttpHeaders.CONTENT_TYPE, RESPONSE_TYPE).end(Buffer.buffer(json));
    }
}
