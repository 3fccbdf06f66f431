package dev.rensa.wallet.access;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.problem.WalletProblem;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps all API keys in memory, so that authentication needs no query. Changes by other replicas appear after the next
 * {@link #refresh()}, and a new key also with {@link #findNew}. Thread-safe.
 */
public final class KeyRing {

    /** Name of the configured key. */
    public static final String CONFIGURED = "configured-admin";

    /**
     * Maximum number of keys, which are all in memory. The oldest revoked keys are deleted first and remain in the
     * audit log.
     */
    static final int MAX_KEYS = 10_000;

    /** Lookups must not pile up while the database does not answer. */
    private static final int LOOKUP_WAIT_SECONDS = 2;

    private final ApiKeyStore store;
    private final AuditLog audit;
    private final Optional<ApiKey> configured;
    private final boolean adminsElsewhere;
    private final SecureRandom random;
    private final Clock clock;

    /** Not the ring's own lock, so that wrong keys cannot delay a revocation. */
    private final Lock lookup = new ReentrantLock(true);

    private volatile Map<String, ApiKey> activeByHash = Map.of();

    /**
     * Creates a key ring and reads the store.
     *
     * @param configuredSecret secret of an administrator's key from the configuration
     * @param adminsElsewhere whether administrators may also come without a key, with a token
     * @throws IllegalArgumentException if the configured secret is too short or too long
     */
    public KeyRing(
            ApiKeyStore store,
            AuditLog audit,
            Optional<String> configuredSecret,
            boolean adminsElsewhere,
            SecureRandom random,
            Clock clock) {
        this.store = store;
        this.audit = audit;
        this.configured = configuredSecret.map(secret -> configuredKey(secret, clock.millis()));
        this.adminsElsewhere = adminsElsewhere;
        this.random = random;
        this.clock = clock;
        refresh();
    }

    /** Whether no key exists. Only local requests on a test network are accepted in that case. */
    public boolean isOpen() {
        return activeByHash.isEmpty() && !adminsElsewhere;
    }

    /** The active key of that secret. */
    public Optional<ApiKey> find(String secret) {
        return secret.length() > KeySecret.MAX_LENGTH
                ? Optional.empty()
                : Optional.ofNullable(activeByHash.get(KeySecret.hash(secret)))
                        .or(() -> Optional.ofNullable(activeByHash.get(KeySecret.limitedHash(secret))))
                        .or(() -> Optional.ofNullable(activeByHash.get(KeySecret.shopHash(secret))));
    }

    /** Whether a secret has the form of a created key, which another replica may have stored since the last refresh. */
    public static boolean mayBeNew(String secret) {
        return secret.startsWith(KeySecret.PREFIX) && secret.length() <= KeySecret.MAX_LENGTH;
    }

    /** Looks for a key in the store too. It blocks, and uses one connection for all callers. */
    public Optional<ApiKey> findNew(String secret) {
        try {
            if (lookup.tryLock(LOOKUP_WAIT_SECONDS, TimeUnit.SECONDS)) {
                try {
                    refreshIfStored(secret);
                } finally {
                    lookup.unlock();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return find(secret);
    }

    private void refreshIfStored(String secret) {
        List<String> hashes =
                List.of(KeySecret.hash(secret), KeySecret.limitedHash(secret), KeySecret.shopHash(secret));
        if (find(secret).isEmpty() && store.hasActive(hashes)) {
            refresh();
        }
    }

    /** Whether an active key of a till names an asset. */
    public boolean hasTillFor(AssetDefinition asset) {
        return activeByHash.values().stream()
                .flatMap(key -> key.till() == null ? Stream.empty() : key.till().assets().stream())
                .anyMatch(each -> each.definition().equals(asset));
    }

    /** Whether a previously found key is still valid. */
    public boolean holds(ApiKey key) {
        return key.equals(activeByHash.get(key.hash()));
    }

    /**
     * Creates a key.
     *
     * @throws ProblemException if it is the first key and lacks the admin role, has the name of the configured
     *     key, or there are too many
     */
    public Created create(String name, Role role, WalletScope scope, String by) {
        if (role == Role.ADMIN && scope.isLimited()) {
            throw ProblemException.malformed(
                    "an administrator's key cannot be limited to `wallets`, because it can create other keys");
        }
        if (role == Role.TILL || (role == Role.ENROLLER && scope.isLimited())) {
            throw ProblemException.malformed(
                    "a till's key needs `shop` and `assets`, and neither it nor an enroller's can have `wallets`");
        }
        return add(name, role, scope, null, List.of(), by);
    }

    /** The same for a till. */
    public Created create(String name, Till till, String by) {
        return add(name, Role.TILL, WalletScope.ALL, till, List.of(), by);
    }

    /** The same for an enroller that admits its customers to assets for members. */
    public Created createEnroller(String name, List<AssetId> admits, String by) {
        return add(name, Role.ENROLLER, WalletScope.ALL, null, admits, by);
    }

    private synchronized Created add(
            String name, Role role, WalletScope scope, @Nullable Till till, List<AssetId> admits, String by) {
        List<ApiKey> forgotten = makeRoom(name, role);
        String secret = KeySecret.generate(random);
        String hash = role.isOfAShop()
                ? KeySecret.shopHash(secret)
                : scope.isLimited() ? KeySecret.limitedHash(secret) : KeySecret.hash(secret);
        ApiKey key = new ApiKey(
                UUID.randomUUID().toString(), name, role, scope, till, admits, hash, clock.millis(), by, null, null);
        String limit = scope.isLimited() ? ", limited to the wallets " + String.join(", ", scope.sorted()) : "";
        String detail = role.code() + " key " + key.id() + " for " + name + (till == null ? limit : till.describe())
                + (admits.isEmpty() ? "" : ", which admits to the assets " + admits);
        audit.apply(by, "key-created", detail, () -> {
            forgotten.forEach(each -> store.forget(each.id()));
            store.add(key);
        });
        refresh();
        return new Created(key, secret);
    }

    /** Checks that a key may be added, and returns the revoked keys that must go for it. */
    private List<ApiKey> makeRoom(String name, Role role) {
        if (isOpen() && role != Role.ADMIN) {
            throw new ProblemException(
                    WalletProblem.FIRST_KEY_MUST_BE_ADMIN,
                    "the first key must have the role admin, because only an administrator can create "
                            + "further keys");
        }
        if (name.equals(CONFIGURED)) {
            throw new ProblemException(
                    WalletProblem.RESERVED_NAME,
                    "the name " + CONFIGURED + " is reserved for the configured key: choose another name");
        }
        List<ApiKey> all = store.list();
        if (all.stream().filter(ApiKey::active).count() >= MAX_KEYS) {
            throw new ProblemException(
                    WalletProblem.TOO_MANY_KEYS,
                    "the limit of " + MAX_KEYS + " active keys is reached: revoke some first");
        }
        return all.stream()
                .filter(each -> !each.active())
                .sorted(Comparator.comparing(ApiKey::revokedAtMillis))
                .limit(Math.max(0, all.size() + 1 - MAX_KEYS))
                .toList();
    }

    /**
     * Revokes a key. This takes effect immediately here, and on other replicas at their next refresh.
     *
     * @return false if there is no active key of this id
     * @throws ProblemException if no administrator would be left
     */
    public synchronized boolean revoke(String id, String by) {
        boolean othersAdminister = adminsElsewhere
                || activeByHash.values().stream()
                        .anyMatch(key -> key.role() == Role.ADMIN && !key.id().equals(id));
        if (!othersAdminister
                && activeByHash.values().stream().anyMatch(key -> key.id().equals(id))) {
            throw new ProblemException(
                    WalletProblem.LAST_ADMIN_KEY,
                    "the last administrator's key cannot be revoked: create another one first");
        }
        boolean revoked = audit.apply(by, "key-revoked", "key " + id, () -> store.revoke(id, clock.millis(), by));
        refresh();
        return revoked;
    }

    /** All keys that were ever made through the API, oldest first. */
    public List<ApiKey> list() {
        return store.list();
    }

    /** Reloads the keys. Refreshes run one at a time, so that a stale list cannot restore a revoked key. */
    public synchronized void refresh() {
        Map<String, ApiKey> fresh = new HashMap<>();
        store.list().stream().filter(ApiKey::active).forEach(key -> fresh.put(key.hash(), key));
        configured.ifPresent(key -> fresh.put(key.hash(), key));
        activeByHash = Map.copyOf(fresh);
    }

    private static ApiKey configuredKey(String secret, long now) {
        if (secret.length() < KeySecret.MIN_LENGTH || secret.length() > KeySecret.MAX_LENGTH) {
            throw new IllegalArgumentException("rensa.wallet.access.admin-key must have " + KeySecret.MIN_LENGTH
                    + " to " + KeySecret.MAX_LENGTH + " random characters: generate it with `openssl rand -hex 32`");
        }
        return new ApiKey(
                CONFIGURED,
                CONFIGURED,
                Role.ADMIN,
                WalletScope.ALL,
                null,
                List.of(),
                KeySecret.hash(secret),
                now,
                "configuration",
                null,
                null);
    }

    /** A fresh key and its secret, which is shown once. */
    public record Created(ApiKey key, String secret) {
        @Override
        public String toString() {
            return "Created[" + key + "]";
        }
    }
}
