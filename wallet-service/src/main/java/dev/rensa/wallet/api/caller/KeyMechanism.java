package dev.rensa.wallet.api.caller;

import dev.rensa.service.origin.RequestOrigin;
import dev.rensa.wallet.access.ApiKey;
import dev.rensa.wallet.access.KeyRing;
import dev.rensa.wallet.access.Role;
import dev.rensa.wallet.node.Nodes;
import io.quarkus.security.AuthenticationFailedException;
import io.quarkus.security.identity.IdentityProviderManager;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.security.identity.request.AuthenticationRequest;
import io.quarkus.security.runtime.QuarkusPrincipal;
import io.quarkus.security.runtime.QuarkusSecurityIdentity;
import io.quarkus.vertx.http.runtime.security.ChallengeData;
import io.quarkus.vertx.http.runtime.security.HttpAuthenticationMechanism;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Authenticates requests by API key. On a test network, local requests have full access until the first key exists. */
@Singleton
class KeyMechanism implements HttpAuthenticationMechanism {

    private static final String SCHEME = "ApiKey realm=\"rensa-wallet\"";
    private static final String SCHEMES = SCHEME + ", Bearer realm=\"rensa-wallet\"";

    private final KeyRing ring;
    private final KeylessAccess keyless;
    private final AccessSettings settings;

    KeyMechanism(KeyRing ring, AccessSettings settings, Nodes nodes) {
        this.keyless = new KeylessAccess(nodes::network);
        this.ring = ring;
        this.settings = settings;
    }

    @Override
    public Uni<SecurityIdentity> authenticate(RoutingContext request, IdentityProviderManager providers) {
        Optional<String> secret = Credentials.apiKey(request);
        if (secret.isPresent()) {
            Optional<ApiKey> key = ring.find(secret.get());
            return key.isEmpty() && KeyRing.mayBeNew(secret.get())
                    ? findNew(request, secret.get()).flatMap(found -> admit(request, found))
                    : admit(request, key);
        }
        if (ring.isOpen() && isOfThisMachine(request)) {
            return admitWithoutKey(request);
        }
        return Uni.createFrom().nullItem();
    }

    /** The status says why a wallet reaches no node, so it can be read before the network is known. */
    private Uni<SecurityIdentity> admitWithoutKey(RoutingContext request) {
        if (!keyless.isUndecided()) {
            return localIf(keyless.isPermitted());
        }
        if (request.normalizedPath().equals("/status")) {
            return localIf(true);
        }
        Future<Void> waited = Future.fromCompletionStage(
                CompletableFuture.runAsync(keyless::awaitDecision, Thread::startVirtualThread),
                request.vertx().getOrCreateContext());
        return Uni.createFrom().completionStage(waited.toCompletionStage()).chain(() -> localIf(keyless.isPermitted()));
    }

    private Uni<SecurityIdentity> localIf(boolean isAdmitted) {
        return isAdmitted
                ? Uni.createFrom()
                        .item(identity(Caller.LOCAL, Role.ADMIN, () -> ring.isOpen() && keyless.isPermitted()))
                : Uni.createFrom().nullItem();
    }

    /** Asks the database on a virtual thread. If it fails, the key is unknown, and the next refresh logs the cause. */
    private Uni<Optional<ApiKey>> findNew(RoutingContext request, String secret) {
        Future<Optional<ApiKey>> found = Future.fromCompletionStage(
                CompletableFuture.supplyAsync(() -> ring.findNew(secret), Thread::startVirtualThread),
                request.vertx().getOrCreateContext());
        return Uni.createFrom()
                .completionStage(found.otherwise(Optional.empty()).toCompletionStage());
    }

    private Uni<SecurityIdentity> admit(RoutingContext request, Optional<ApiKey> key) {
        if (key.isPresent()) {
            ApiKey active = key.get();
            request.put(Caller.API_KEY, active);
            return Uni.createFrom().item(identity(Caller.KEY + active.name(), active.role(), () -> ring.holds(active)));
        }
        return ring.isOpen() && isOfThisMachine(request)
                ? admitWithoutKey(request)
                : Uni.createFrom().failure(new AuthenticationFailedException("unknown API key"));
    }

    private static boolean isOfThisMachine(RoutingContext request) {
        return RequestOrigin.of(request.request()).isOfThisMachine();
    }

    @Override
    public Uni<ChallengeData> getChallenge(RoutingContext request) {
        return Uni.createFrom().item(new ChallengeData(401, "WWW-Authenticate", settings.tokens() ? SCHEMES : SCHEME));
    }

    @Override
    public Set<Class<? extends AuthenticationRequest>> getCredentialTypes() {
        return Set.of();
    }

    private static SecurityIdentity identity(String name, Role role, BooleanSupplier isValid) {
        return QuarkusSecurityIdentity.builder()
                .setPrincipal(new QuarkusPrincipal(name))
                .addAttribute(Caller.ATTRIBUTE, name)
                .addAttribute(Caller.VALIDITY_CHECK, isValid)
                .addRoles(role.includedCodes())
                .build();
    }
}
