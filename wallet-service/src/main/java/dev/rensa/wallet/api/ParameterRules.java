package dev.rensa.wallet.api;

import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.verdict.RejectionReason;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.Json;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/**
 * Rejects ambiguous requests: repeated or empty parameters, and a second Idempotency-Key. Also answers OPTIONS
 * requests.
 */
@Singleton
class ParameterRules {

    /** Runs after the request limits and before the body is read. */
    private static final int BEFORE_READING = 890;

    private final ApiPaths paths;

    ParameterRules(ApiPaths paths) {
        this.paths = paths;
    }

    void install(@Observes Filters filters) {
        filters.register(this::check, BEFORE_READING);
    }

    private void check(RoutingContext request) {
        HttpServerRequest message = request.request();
        if (message.method().equals(HttpMethod.OPTIONS)) {
            request.response()
                    .setStatusCode(204)
                    .putHeader(HttpHeaders.ALLOW, paths.allowed(message.path()))
                    .end();
            return;
        }
        Optional<String> problem = problem(message);
        if (problem.isPresent()) {
            request.response()
                    .setStatusCode(400)
                    .putHeader(HttpHeaders.CONTENT_TYPE, Problem.MEDIA_TYPE)
                    .end(Json.encode(Problem.of(400, RejectionReason.MALFORMED_REQUEST.code(), problem.get())));
            return;
        }
        request.next();
    }

    private Optional<String> problem(HttpServerRequest message) {
        if (message.headers().getAll(WalletInputs.IDEMPOTENCY_KEY).size() > 1) {
            return Optional.of("the header `" + WalletInputs.IDEMPOTENCY_KEY + "` is given twice");
        }
        if (message.query() == null) {
            return Optional.empty();
        }
        ApiPaths.Operation operation =
                paths.at(message.path()).get(message.method().name());
        if (operation == null) {
            return Optional.empty();
        }
        MultiMap given = message.params();
        return operation.parameters().stream()
                .filter(given::contains)
                .map(name -> problem(name, given.getAll(name)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<String> problem(String name, List<String> values) {
        if (values.size() > 1) {
            return Optional.of("the parameter `" + name + "` is given " + values.size() + " times: give it once");
        }
        return values.getFirst().isBlank()
                ? Optional.of("the parameter `" + name + "` is empty: give a value, or leave it out")
                : Optional.empty();
    }
}
