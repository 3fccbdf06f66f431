package dev.rensa.wallet.api;

import dev.rensa.protocol.api.Problem;
import dev.rensa.service.origin.RequestOrigin;
import dev.rensa.wallet.access.AddressGroup;
import dev.rensa.wallet.access.ApiKey;
import dev.rensa.wallet.access.KeyRing;
import dev.rensa.wallet.access.KeySecret;
import dev.rensa.wallet.access.KnownTokens;
import dev.rensa.wallet.access.RateLimiter;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.Json;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.Optional;

/** Checks the origin and the rate limit of every API request before it is processed. */
@Singleton
class AccessGuard {

    private static final int BEFORE_EVERYTHING = 2000;
    private static final int UNAUTHORIZED = 401;

    private final AccessSettings settings;
    private final KeyRing ring;
    /** A token counts as anonymous until it is verified. */
    private final KnownTokens tokens = new KnownTokens();

    /** A separate limiter, so that anonymous requests from many addresses cannot evict keys and tokens. */
    private final RateLimiter keys = new RateLimiter(System::nanoTime);

    private final RateLimiter addresses = new RateLimiter(System::nanoTime);

    AccessGuard(AccessSettings settings, KeyRing ring) {
        this.settings = settings;
        this.ring = ring;
    }

    void install(@Observes Filters filters) {
        filters.register(this::check, BEFORE_EVERYTHING);
    }

    private void check(RoutingContext request) {
        RequestOrigin origin = RequestOrigin.of(request.request());
        if (ring.isOpen() && !origin.isOfThisMachine()) {
            refuse(
                    request,
                    403,
                    "loopback-only",
                    "this wallet has no API key yet and accepts only direct requests from its own machine: "
                            + "create a key there with POST /keys, or set rensa.wallet.access.admin-key");
            return;
        }
        Optional<String> foreign = judge(origin, reads(request.request().method()));
        if (foreign.isPresent()) {
            refuse(request, 403, "foreign-origin", foreign.get());
            return;
        }
        long waitSeconds = count(request, origin.address());
        if (waitSeconds > 0) {
            request.response().putHeader(HttpHeaders.RETRY_AFTER, Long.toString(waitSeconds));
            refuse(
                    request,
                    429,
                    "too-many-requests",
                    "rate limit exceeded (rensa.wallet.access.requests-per-second, …unknown-per-second): "
                            + "try again in " + waitSeconds + " s");
            return;
        }
        request.next();
    }

    /**
     * Prevents other sites from using the wallet through a user's browser. The host check also covers reads, because a
     * site that owns the host name could see the responses.
     */
    private Optional<String> judge(RequestOrigin origin, boolean reads) {
        if (!reads && origin.lostPortAtProxy()) {
            return Optional.of("a proxy dropped the port from the Host header, so the request appears to come from "
                    + "another origin: forward the whole header (nginx: proxy_set_header Host $http_host)");
        }
        if (!reads && origin.isOfForeignPage()) {
            return Optional.of("requests from web pages of another origin are not allowed: call the wallet directly, "
                    + "without an Origin header");
        }
        if (origin.isUnderForeignName(settings.allowedHosts())) {
            return Optional.of("the Host header of this local request names an unknown host: use localhost, or add the"
                    + " name to rensa.wallet.access.allowed-hosts");
        }
        return Optional.empty();
    }

    private long count(RoutingContext request, String address) {
        Optional<String> secret = Credentials.apiKey(request);
        Optional<ApiKey> key = secret.flatMap(ring::find);
        if (key.isPresent()) {
            return keys.take(key.get().id(), settings.requestsPerSecond());
        }
        String group = AddressGroup.of(address);
        if (ring.isOpen()) {
            return addresses.take("known:" + group, settings.requestsPerSecond());
        }
        // A request with an invalid key is anonymous, even if it has a token.
        Optional<String> token = secret.isPresent() || !settings.tokens()
                ? Optional.empty()
                : Credentials.token(request).map(KeySecret::hash);
        token.ifPresent(hash -> request.addEndHandler(end -> learn(hash, request)));
        return token.filter(tokens::contains).isPresent()
                ? keys.take(token.get(), settings.requestsPerSecond())
                : addresses.take("unknown:" + group, settings.unknownPerSecond());
    }

    /** Record a result only if the token was checked. Many responses need no check. */
    private void learn(String token, RoutingContext request) {
        if (TokenCheck.held(request)) {
            tokens.learn(token, true);
        } else if (request.response().getStatusCode() == UNAUTHORIZED) {
            tokens.learn(token, false);
        }
    }

    private static boolean reads(HttpMethod method) {
        return method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
    }

    private static void refuse(RoutingContext request, int status, String code, String detail) {
        request.response()
                .setStatusCode(status)
                .putHeader(HttpHeaders.CONTENT_TYPE, Problem.MEDIA_TYPE)
                .end(Json.encode(Problem.of(status, code, detail)));
    }
}
