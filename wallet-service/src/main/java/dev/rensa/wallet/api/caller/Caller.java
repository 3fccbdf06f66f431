package dev.rensa.wallet.api.caller;

import dev.rensa.service.origin.RequestOrigin;
import dev.rensa.service.origin.SignInProxy;
import dev.rensa.wallet.access.Actor;
import dev.rensa.wallet.access.ApiKey;
import dev.rensa.wallet.access.KeyRing;
import dev.rensa.wallet.access.Role;
import dev.rensa.wallet.access.WalletScope;
import io.quarkus.security.identity.CurrentIdentityAssociation;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import io.quarkus.vertx.http.runtime.security.QuarkusHttpUser;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.eclipse.microprofile.jwt.JsonWebToken;

/** The identity of the current request, as the logs name it. */
@Singleton
public class Caller {

    static final String KEY = "key:";
    static final String LOCAL = "local";

    /**
     * Holds the name of a caller without a token. It is separate because a token's subject can be any text, even
     * `key:NAME`.
     */
    static final String ATTRIBUTE = "rensa.caller";

    private static final int MAX_LENGTH = 300;

    /** Holds a check of whether a caller without a token is still authorised. */
    static final String VALIDITY_CHECK = "rensa.validity-check";

    /** Where the framework notes when a token expires, in seconds since 1970. */
    private static final String EXPIRY = "quarkus.identity.expire-time";

    /** Holds the {@link ApiKey} of a request. */
    static final String API_KEY = "rensa.api-key";

    private final CurrentVertxRequest request;
    private final CurrentIdentityAssociation identity;
    private final Clock clock;
    private final SignInProxy signIn;

    Caller(CurrentVertxRequest request, CurrentIdentityAssociation identity, Clock clock, SignInProxy signIn) {
        this.signIn = signIn;
        this.request = request;
        this.identity = identity;
        this.clock = clock;
    }

    /**
     * The caller of a long-lived stream.
     *
     * @param check whether the caller is still authorised: a key until it is revoked, a token until it expires, a
     *     local caller until the first key exists, and a person who has signed in only for a short time
     */
    public record Session(String name, WalletScope scope, BooleanSupplier check) {
        public boolean isValid() {
            return check.getAsBoolean();
        }

        /** The same session, which also ends when a condition holds. */
        public Session until(BooleanSupplier end) {
            return new Session(name, scope, () -> !end.getAsBoolean() && isValid());
        }
    }

    /** The caller, with a check that can be repeated later. */
    public Session session() {
        BooleanSupplier known = identity.getIdentity().getAttribute(VALIDITY_CHECK);
        Long expiry = identity.getIdentity().getAttribute(EXPIRY);
        BooleanSupplier check = known != null
                ? known
                : () -> expiry == null || expiry == 0 || clock.instant().getEpochSecond() < expiry;
        if (signIn.serves(RequestOrigin.of(request.getCurrent().request()))) {
            Instant end = clock.instant().plus(SignInProxy.STREAM_LIFETIME);
            return new Session(actor(), scope(), () -> clock.instant().isBefore(end) && check.getAsBoolean());
        }
        return new Session(actor(), scope(), check);
    }

    /** The wallets that the caller may see and spend from. */
    public WalletScope scope() {
        return scopeOf(request.getCurrent());
    }

    /** The same for an authenticated request. */
    public static WalletScope scopeOf(RoutingContext authenticated) {
        ApiKey key = authenticated.get(API_KEY);
        return key == null ? WalletScope.ALL : key.scope();
    }

    /**
     * Whether the caller is an administrator whom no backup can bring back: one with the configured key, with a token, or
     * on the machine of a wallet without keys.
     */
    public boolean isAdministratorOfSettings() {
        return isAdministratorOfSettings(request.getCurrent());
    }

    /** The same for an authenticated request. */
    public static boolean isAdministratorOfSettings(RoutingContext authenticated) {
        ApiKey key = authenticated.get(API_KEY);
        return key != null
                ? key.id().equals(KeyRing.CONFIGURED)
                : authenticated.user() instanceof QuarkusHttpUser user
                        && user.getSecurityIdentity().hasRole(Role.ADMIN.code());
    }

    /** Empty for a token, and where no key is needed. */
    public Optional<ApiKey> key() {
        return Optional.ofNullable(request.getCurrent().get(API_KEY));
    }

    /** Whether the caller has a role, or one that includes it. */
    public boolean has(Role role) {
        return identity.getIdentity().hasRole(role.code());
    }

    /**
     * {@code key:NAME}, {@code token:SUBJECT}, {@code token:SUBJECT (NAME)} for a person who has signed in, or
     * {@code local} where no key is needed. Compare actors with {@link Actor#isSame}.
     */
    public String actor() {
        SecurityIdentity caller = identity.getIdentity();
        String name = caller.getPrincipal() == null ? "" : caller.getPrincipal().getName();
        String known = caller.getAttribute(ATTRIBUTE);
        // An issuer can use any subject. Characters that the log cannot store are replaced.
        String actor = known == null ? withPersonsName(Actor.TOKEN + name.replace('\0', '?'), caller) : known;
        return actor.length() > MAX_LENGTH ? actor.substring(0, MAX_LENGTH) : actor;
    }

    private String withPersonsName(String actor, SecurityIdentity caller) {
        return caller.getPrincipal() instanceof JsonWebToken token
                        && token.getClaim("preferred_username") instanceof String name
                        && signIn.serves(RequestOrigin.of(request.getCurrent().request()))
                ? Actor.named(actor, name)
                : actor;
    }
}
