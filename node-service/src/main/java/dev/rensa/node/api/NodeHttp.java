package dev.rensa.node.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.protocol.api.route.NodeApi;
import dev.rensa.protocol.api.route.ProposalApi;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.BodySizeGuard;
import dev.rensa.service.http.HttpProblem;
import dev.rensa.service.http.HttpRules;
import dev.rensa.service.http.MethodGuard;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.http.ProblemMappers;
import dev.rensa.service.http.ProblemResponses;
import dev.rensa.service.http.QueryRules;
import dev.rensa.service.http.StatusProblems;
import dev.rensa.service.http.StrictJson;
import dev.rensa.service.http.StrictJson.Tolerance;
import dev.rensa.service.origin.AdminKey;
import dev.rensa.service.origin.BrowserGuard;
import dev.rensa.service.origin.CrossOrigins;
import dev.rensa.service.origin.RequestOrigin;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The node's rules for the HTTP layer. Its problem codes are the protocol's {@link RejectionReason}s. */
@Singleton
class NodeHttp implements HttpRules {

    private static final QueryRules QUERIES = new QueryRules(
            true, (_, value) -> value.isEmpty(), HttpProblem.MALFORMED_REQUEST, HttpProblem.MALFORMED_REQUEST);

    private static final Pattern HOLD = Pattern.compile("/history/backup/[0-9]+");

    private final Provider<ApiSettings> settings;
    private final Provider<Genesis> genesis;

    /** Kept, because looking up the settings for each request is slow. Threads that race create equal values. */
    private BodySizeGuard.@Nullable Limit transactionLimit;

    NodeHttp(Provider<ApiSettings> settings, Provider<Genesis> genesis) {
        this.settings = settings;
        this.genesis = genesis;
    }

    /**
     * Guards every call against web pages, including those of {@link SubmissionRoute}. The wallet calls nodes by
     * address, also through a sidecar on loopback. The API description under {@code /q/} is public.
     */
    void guardAgainstPages(@Observes Router router, CrossOrigins pages) {
        BrowserGuard guard = new BrowserGuard(settings.get().allowedHosts(), "rensa.api.allowed-hosts", true);
        router.route()
                .order(MethodGuard.ORDER + 1)
                .handler(context -> guard.refusal(
                                pages.admit(RequestOrigin.of(context.request())), MethodGuard.reads(context.request()))
                        .or(() -> guard.refusalOfBrowser(
                                RequestOrigin.of(context.request()),
                                context.request().headers()::contains))
                        .filter(_ -> !context.normalizedPath().startsWith("/q/"))
                        .ifPresentOrElse(problem -> ProblemResponses.send(context, problem), context::next));
    }

    @Override
    public String service() {
        return "node";
    }

    @Override
    public void customize(ObjectMapper json) {
        StrictJson.configure(json, Set.of(Tolerance.SCALARS_AS_TEXT, Tolerance.BLANK_AS_NULL));
    }

    @Override
    public QueryRules queries() {
        return QUERIES;
    }

    @Override
    public Optional<BodySizeGuard.Limit> bodyLimit(String path) {
        return path.equals(SubmissionRoute.PATH) || path.equals(ProposalApi.SHARE_PATH)
                ? Optional.of(transactionLimit())
                : Optional.empty();
    }

    private BodySizeGuard.Limit transactionLimit() {
        BodySizeGuard.Limit limit = transactionLimit;
        if (limit == null) {
            limit = new BodySizeGuard.Limit(settings.get().maxTransactionBodyBytes(), "rensa.api.max-transaction-body");
            transactionLimit = limit;
        }
        return limit;
    }

    @Override
    public void requireAdmin(HttpServerRequest request) {
        String given = request.getHeader(NodeApi.ADMIN_KEY_HEADER);
        if (!permitsHold(request.method(), request.path(), given)) {
            requireAdmin(RequestOrigin.of(request), given);
        }
    }

    /** A proxy that adds no header looks like a local caller, so only a test network trusts one. */
    void requireAdmin(RequestOrigin origin, @Nullable String given) {
        Optional<String> key = settings.get().adminKey();
        if (key.isEmpty() && !DevelopmentGenesis.isOpenToAll(genesis.get())) {
            throw new ProblemException(
                    HttpProblem.ADMIN_KEY_REQUIRED,
                    "this network has no public faucet, so this call needs an admin key, and none is set: set"
                            + " rensa.admin-key, and restart the node");
        }
        new AdminKey(key, "rensa.admin-key").require(origin, given);
    }

    /** Whether the call is the hold of a backup, and has the key for that. */
    boolean permitsHold(HttpMethod method, String path, @Nullable String key) {
        return method.equals(HttpMethod.PUT)
                && HOLD.matcher(path).matches()
                && new AdminKey(settings.get().holdKey(), "rensa.history.hold-key").matches(key);
    }

    @Override
    public @Nullable ProblemException refusal(Throwable e) {
        return switch (e) {
            case MalformedException malformed -> new ProblemException(malformed.rejection());
            case StorageException _, JsonProcessingException _ -> null;
            default -> isOfTheConnection(e) ? StatusProblems.unreadable() : null;
        };
    }

    /** Disk errors arrive as {@link StorageException}, so any other I/O error comes from the client's connection. */
    private static boolean isOfTheConnection(Throwable e) {
        return ProblemMappers.cause(e, IOException.class).isPresent()
                || ProblemMappers.cause(e, HttpClosedException.class).isPresent();
    }

    @Override
    public @Nullable ProblemException failure(Throwable e) {
        return e instanceof StorageException
                ? new ProblemException(
                        RejectionReason.STORAGE_FAILURE, "the node cannot read its storage; its log says why")
                : null;
    }
}
