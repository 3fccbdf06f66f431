package dev.rensa.wallet.api.caller;

import dev.rensa.service.http.HttpProblem;
import dev.rensa.service.http.MethodGuard;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.http.ProblemResponses;
import dev.rensa.service.origin.BrowserGuard;
import dev.rensa.service.origin.CrossOrigins;
import dev.rensa.service.origin.RequestOrigin;
import dev.rensa.service.origin.SignInProxy;
import dev.rensa.wallet.access.AddressGroup;
import dev.rensa.wallet.access.ApiKey;
import dev.rensa.wallet.access.KeyRing;
import dev.rensa.wallet.access.KeySecret;
import dev.rensa.wallet.access.KnownTokens;
import dev.rensa.wallet.access.RateLimiter;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.problem.WalletProblem;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.HttpHeaders;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks the origin, the rate limit and the headers of every request before it is processed. */
@Singleton
class AccessGuard {

    private static final int BEFORE_EVERYTHING = 2000;
    private static final int UNAUTHORIZED = 401;

    /** It permits neither ".." nor escapes, which could lead to another route. */
    private static final Pattern PAGE_FILE = Pattern.compile("/assets(/[a-z0-9-]+){1,4}(\\.min)?\\.(js|css|svg)");

    /** A page loads about 70 files without a key, and several people may share an address. */
    private static final long FILES_PER_CALL = 20;

    private final CrossOrigins pages;
    private final AccessSettings settings;
    private final KeyRing ring;
    private final BrowserGuard browsers;
    private final SignInProxy signIn;

    /** A token counts as anonymous until it is verified. */
    private final KnownTokens tokens = new KnownTokens();

    /** A separate limiter, so that anonymous requests from many addresses cannot evict keys and tokens. */
    private final RateLimiter keys;

    private final RateLimiter addresses;

    AccessGuard(AccessSettings settings, KeyRing ring, RateClock clock, CrossOrigins pages, SignInProxy signIn) {
        this.signIn = signIn;
        this.pages = pages;
        this.settings = settings;
        this.ring = ring;
        this.keys = new RateLimiter(clock::nanos);
        this.addresses = new RateLimiter(clock::nanos);
        this.browsers = new BrowserGuard(settings.allowedHosts(), "rensa.wallet.access.allowed-hosts", false);
    }

    void install(@Observes Filters filters) {
        filters.register(this::check, BEFORE_EVERYTHING);
    }

    private void check(RoutingContext request) {
        RequestOrigin origin = RequestOrigin.of(request.request());
        signIn.keepFromCaches(origin, request);
        refusal(origin, request.request())
                .or(() -> overLimit(count(request, origin.address())))
                .or(() -> unclearKey(request.request()))
                .ifPresentOrElse(problem -> ProblemResponses.send(request, problem), request::next);
    }

    private Optional<ProblemException> refusal(RequestOrigin origin, HttpServerRequest request) {
        if (ring.isOpen() && !origin.isOfThisMachine()) {
            return Optional.of(
                    new ProblemException(
                            WalletProblem.LOOPBACK_ONLY,
                            "this wallet has no API key yet and accepts only direct requests from its own machine: "
                                    + "set rensa.wallet.access.admin-key, or on a test network create a key there with POST /keys"));
        }
        if (ring.isOpen() && pages.isByWildcard(origin)) {
            return Optional.of(new ProblemException(
                    HttpProblem.FOREIGN_ORIGIN,
                    "this wallet has no API key yet, so a wildcard in quarkus.http.cors.origins does not open it: "
                            + "create a key, or name this origin exactly"));
        }
        return signIn.refusal(origin).or(() -> browsers.refusal(pages.admit(origin), MethodGuard.reads(request)));
    }

    private static Optional<ProblemException> overLimit(long waitSeconds) {
        if (waitSeconds == 0) {
            return Optional.empty();
        }
        return Optional.of(new ProblemException(
                        WalletProblem.TOO_MANY_REQUESTS,
                        "rate limit exceeded (rensa.wallet.access.requests-per-second, …unknown-per-second): "
                                + "try again in " + waitSeconds + " s")
                .withHeader(HttpHeaders.RETRY_AFTER, waitSeconds));
    }

    /** The framework would use the first of several values. It takes an empty one for none, so a retry would pay again. */
    private static Optional<ProblemException> unclearKey(HttpServerRequest request) {
        String name = WalletInputs.IDEMPOTENCY_KEY;
        if ("".equals(request.getHeader(name))) {
            return Optional.of(ProblemException.malformed("the header `" + name + "` is empty"));
        }
        return request.headers().getAll(name).size() > 1
                ? Optional.of(ProblemException.malformed("the header `" + name + "` is given twice"))
                : Optional.empty();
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
        if (MethodGuard.isPreflight(request)) {
            // A browser sends one without the key before each call.
            return addresses.take("preflight:" + group, settings.requestsPerSecond());
        }
        // The proxy for sign-in adds a token, which nothing verifies for a file.
        if (secret.isEmpty() && isFileOfAPage(request)) {
            return addresses.take("files:" + group, FILES_PER_CALL * settings.unknownPerSecond());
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

    private static boolean isFileOfAPage(RoutingContext request) {
        return MethodGuard.reads(request.request())
                && PAGE_FILE.matcher(request.request().path()).matches();
    }

    /** Record a result only if the token was checked. Many responses need no check. */
    private void learn(String token, RoutingContext request) {
        if (TokenCheck.held(request)) {
            tokens.learn(token, true);
        } else if (request.response().getStatusCode() == UNAUTHORIZED) {
            tokens.learn(token, false);
        }
    }
}
