package dev.rensa.explorer.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.protocol.api.route.NodeApi;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.http.HttpRules;
import dev.rensa.service.http.JsonProblems;
import dev.rensa.service.http.MethodGuard;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.http.ProblemResponses;
import dev.rensa.service.http.QueryRules;
import dev.rensa.service.http.SecondListener;
import dev.rensa.service.http.StatusProblems;
import dev.rensa.service.http.StrictJson;
import dev.rensa.service.origin.CrossOrigins;
import dev.rensa.service.origin.RequestOrigin;
import dev.rensa.service.origin.SignInProxy;
import io.quarkus.vertx.http.HttpServerStart;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import jakarta.ws.rs.WebApplicationException;
import java.io.IOException;
import java.util.Collection;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The explorer's rules for the HTTP layer. Its problem codes are in {@link ExplorerProblem}. */
@Singleton
class ExplorerHttp implements HttpRules {

    /** The search has its own message for an empty {@code q}. */
    private static final QueryRules QUERIES = new QueryRules(
            false,
            (name, value) -> value.isEmpty() && !name.equals("q"),
            ExplorerProblem.EMPTY_PARAMETER,
            ExplorerProblem.REPEATED_PARAMETER);

    private final Provider<CrossOrigins> pages;
    private final Provider<AdminSettings> admin;

    ExplorerHttp(Provider<AdminSettings> admin, Provider<CrossOrigins> pages) {
        this.pages = pages;
        this.admin = admin;
    }

    /** The ledger may be private, so neither foreign pages nor shared caches get an answer. */
    void keepPrivate(@Observes Router router, SignInProxy signIn) {
        HostCheck hosts = new HostCheck(admin.get().allowedHosts());
        router.route().order(MethodGuard.ORDER + 1).handler(context -> {
            RequestOrigin origin = RequestOrigin.of(context.request());
            signIn.keepFromCaches(origin, context);
            context.addHeadersEndHandler(_ -> {
                if (!context.response().headers().contains(HttpHeaders.CACHE_CONTROL)) {
                    context.response().headers().set(HttpHeaders.CACHE_CONTROL, "private, no-cache");
                }
            });
            hosts.refusal(origin)
                    .or(() -> signIn.refusal(origin))
                    .ifPresentOrElse(problem -> ProblemResponses.send(context, problem), context::next);
        });
    }

    void serveOtherMachines(@ObservesAsync HttpServerStart first, SecondListener second) {
        second.openBeside(first.options());
    }

    @Override
    public String service() {
        return "explorer";
    }

    /**
     * Unknown fields in node responses are ignored, because nodes may be newer. Those in requests are refused, because
     * a misspelt duration would make a command permanent.
     */
    @Override
    public void customize(ObjectMapper json) {
        StrictJson.configure(json, Set.of(StrictJson.Tolerance.UNKNOWN_FIELDS));
        json.addHandler(new UnknownRequestFields());
    }

    @Override
    public QueryRules queries() {
        return QUERIES;
    }

    @Override
    public boolean isApi(String path) {
        return path.equals("/api") || path.startsWith("/api/");
    }

    @Override
    public void requireAdmin(HttpServerRequest request) {
        AdminSettings settings = admin.get();
        RequestOrigin origin = RequestOrigin.of(request);
        settings.require(
                settings.key().isPresent() ? pages.get().admit(origin) : origin,
                request.getHeader(NodeApi.ADMIN_KEY_HEADER));
    }

    @Override
    public @Nullable ProblemException refusal(Throwable e) {
        return switch (e) {
            case JsonProcessingException json ->
                new ProblemException(
                        ExplorerProblem.INVALID_BODY,
                        JsonProblems.of(json).rejection().detail());
            case WebApplicationException refused
            when refused.getResponse().getStatus() == 400 ->
                new ProblemException(ExplorerProblem.BAD_REQUEST, "The request cannot be read.");
            // The client has disconnected.
            case IOException _ -> StatusProblems.unreadable();
            default -> null;
        };
    }

    @Override
    public @Nullable ProblemException failure(Throwable e) {
        return e instanceof DatabaseException
                ? new ProblemException(
                        ExplorerProblem.INDEX_UNAVAILABLE, "The explorer's database does not answer; its log says why.")
                : null;
    }

    private static final class UnknownRequestFields extends DeserializationProblemHandler {
        @Override
        public boolean handleUnknownProperty(
                DeserializationContext context,
                JsonParser parser,
                @Nullable JsonDeserializer<?> deserializer,
                Object beanOrClass,
                String name)
                throws IOException {
            Class<?> type = beanOrClass instanceof Class<?> named ? named : beanOrClass.getClass();
            if (type.getEnclosingClass() == LabRequests.class) {
                Collection<Object> known = deserializer == null ? null : deserializer.getKnownPropertyNames();
                throw UnrecognizedPropertyException.from(parser, beanOrClass, name, known);
            }
            return false;
        }
    }
}
