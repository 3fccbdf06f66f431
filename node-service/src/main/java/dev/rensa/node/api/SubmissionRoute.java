package dev.rensa.node.api;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.api.SubmissionView;
import dev.rensa.protocol.api.TransactionRequest;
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
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Serves the usual form of {@code POST /transactions} without Jakarta REST, whose filters and content negotiation cost
 * more than parsing and admitting the transaction. Every other form, and every invalid body, continues to
 * {@link SubmissionResource} through Jakarta REST. The guards for size, method and origin have run before both.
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

    SubmissionRoute(SubmissionResource submissions, ProblemMappers problems, ObjectMapper json) {
        this.submissions = submissions;
        this.problems = problems;
        this.requests = json.readerFor(TransactionRequest.class);
    }

    void register(@Observes Router router) {
        router.post(PATH).order(ORDER).handler(routing -> {
            if (isUsual(routing)) {
                routing.request().body().onSuccess(body -> submit(routing, body));
                routing.request().resume();
            } else {
                routing.next();
            }
        });
    }

    private static boolean isUsual(RoutingContext routing) {
        HttpServerRequest request = routing.request();
        String type = request.getHeader(HttpHeaders.CONTENT_TYPE);
        String accept = request.getHeader(HttpHeaders.ACCEPT);
        // The router also matches other spellings of the path. Each would become a label of the HTTP metrics.
        return request.uri().equals(PATH)
                && BodySizeGuard.declaredBytes(routing) > 0
                && !routing.body().available()
                && !request.headers().contains(HttpHeaders.TRANSFER_ENCODING)
                && !request.headers().contains(HttpHeaders.CONTENT_ENCODING)
                && !request.headers().contains(HttpHeaders.EXPECT)
                && type != null
                && JSON_TYPES.contains(type.toLowerCase(Locale.ROOT))
                && (accept == null || ACCEPTS.contains(accept));
    }

    @SuppressWarnings("deprecation") // Vert.x has no other public way to pass on a body that was read.
    private void submit(RoutingContext routing, Buffer body) {
        try {
            var _ = submissions.submit(read(body.getBytes()), false).whenComplete((view, failure) -> {
                if (failure == null) {
                    respond(routing, view);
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

    private @Nullable TransactionRequest read(byte[] body) throws IOException {
        Optional<TransactionRequest> plain = PlainSubmission.read(body);
        return plain.isPresent() ? plain.get() : requests.readValue(body);
    }

    private static void respond(RoutingContext routing, SubmissionView view) {
        routing.response()
                .putHeader(HttpHeaders.CONTENT_TYPE, RESPONSE_TYPE)
                .end(Buffer.buffer(PlainSubmission.write(view)));
    }
}
