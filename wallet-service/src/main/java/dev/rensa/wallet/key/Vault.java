package dev.rensa.wallet.key;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Holds the random data key that encrypts all secrets. The operator's passphrase or master secret encrypts that key, so
 * a new passphrase changes only 32 bytes. The data key is not in memory while the vault is locked. Thread-safe.
 */
public final class Vault {

    /** Shortest passphrase in characters. */
    public static final int MIN_PASSPHRASE_LENGTH = 8;

    /** Longest passphrase in characters. */
    public static final int MAX_PASSPHRASE_LENGTH = 1024;

    /** Longest timed unlock. */
    public static final int MAX_UNLOCK_SECONDS = 86_400;

    /** Argon2id's memory and passes are RFC 9106's second recommendation, with one lane instead of four. */
    static final int ARGON2_MEMORY_KIB = 64 * 1024;

    static final int ARGON2_ITERATIONS = 3;

    private static final int SALT_LENGTH = 32;
    private static final String DATA_KEY_PLACE = "data-key";

    private final VaultStore store;
    private final SecureRandom random;
    private final Clock clock;
    private final List<Runnable> onLock = new CopyOnWriteArrayList<>();

    /** The configured secret, which unlocks the vault without input. Absent if a person must unlock it. */
    private final Optional<MasterSecret> configured;

    private final UnlockThrottle throttle;

    /** How often the vault was locked. */
    private long locks;

    private @Nullable SecretBox box;
    private byte @Nullable [] dataKey;
    private @Nullable Long lockAtMillis;

    private Vault(VaultStore store, Optional<MasterSecret> configured, SecureRandom random, Clock clock) {
        this.store = store;
        this.configured = configured;
        this.random = random;
        this.clock = clock;
        this.throttle = new UnlockThrottle(clock);
    }

    /**
     * Opens the vault, and creates it on first start. Without a secret it stays locked until a user provides the
     * passphrase.
     *
     * @throws VaultException if it was made with another secret
     */
    public static Vault open(VaultStore store, Optional<MasterSecret> secret, SecureRandom random, Clock clock) {
        Vault vault = new Vault(store, secret, random, clock);
        if (secret.isPresent()) {
            byte[] key =
                    store.load().isPresent() ? vault.unseal(secret.get(), vault.record()) : vault.create(secret.get());
            vault.keep(key, null);
        }
        return vault;
    }

    /** Whether secrets can be opened now. */
    public synchronized boolean isLocked() {
        lockWhenDue();
        return box == null;
    }

    /** When it locks by itself, in milliseconds since 1970-01-01 UTC. */
    public synchronized OptionalLong lockAtMillis() {
        lockWhenDue();
        Long at = lockAtMillis;
        return at == null ? OptionalLong.empty() : OptionalLong.of(at);
    }

    /** Whether a passphrase, and not a file, opens it. */
    public boolean wantsPassphrase() {
        return record().source().equals(MasterSecret.Passphrase.SOURCE);
    }

    /** Whether the vault's secret is configured. */
    public boolean opensByItself() {
        String source = record().source();
        return configured.filter(secret -> secret.source().equals(source)).isPresent();
    }

    /** Whether the vault is sealed with this secret. It is not throttled, so the secret must not come from a caller. */
    public boolean opensWith(MasterSecret secret) {
        try {
            Arrays.fill(unseal(secret, record()), (byte) 0);
            return true;
        } catch (WrongSecretException e) {
            return false;
        }
    }

    /** Wipes the key from memory. Operations that need a secret then wait or are rejected. */
    public synchronized void lock() {
        locks++;
        close();
    }

    /**
     * Unlocks the vault. Key derivation takes hundreds of milliseconds and does not block other callers.
     *
     * @param given the passphrase; without one, what is configured
     * @param duration after which it locks by itself; null for never
     * @throws VaultException if the secret is wrong or missing
     * @throws TooManyGuessesException if it must wait
     * @throws VaultLockedException if the vault was locked meanwhile; it stays locked
     */
    public void unlock(Optional<MasterSecret> given, @Nullable Duration duration) {
        MasterSecret secret =
                given.or(() -> configured).orElseThrow(() -> new VaultException("this wallet requires its passphrase"));
        long before = locks();
        byte[] key = throttle.attempt(() -> unseal(secret, record()));
        synchronized (this) {
            if (locks != before) {
                Arrays.fill(key, (byte) 0);
                throw new VaultLockedException();
            }
            keep(key, duration == null ? null : clock.millis() + duration.toMillis());
        }
    }

    /**
     * Encrypts the data key with a new passphrase, which takes effect when it is {@link #install installed}. The old
     * secret then no longer unlocks this vault. The data key does not change, so the old secret can still recover it
     * from a copy of the old vault.
     *
     * @param former the present passphrase; without one, what is configured
     * @throws VaultException if the former secret is wrong or missing
     * @throws TooManyGuessesException if it must wait
     */
    public Resealed reseal(Optional<MasterSecret> former, MasterSecret next) {
        MasterSecret present = former.or(() -> configured)
                .orElseThrow(() -> new VaultException("the current passphrase is required to set a new one"));
        VaultRecord sealed = record();
        byte[] key = throttle.attempt(() -> unseal(present, sealed));
        try {
            return new Resealed(sealed, seal(next, key));
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }

    /** Writes the re-encrypted vault; false if it was changed concurrently. */
    public boolean install(Resealed resealed) {
        return store.replace(resealed.former(), resealed.next());
    }

    /** A vault and its replacement. */
    public record Resealed(VaultRecord former, VaultRecord next) {}

    /** Returns the current cipher for secrets. */
    synchronized SecretBox box() {
        lockWhenDue();
        SecretBox open = box;
        if (open == null) {
            throw new VaultLockedException();
        }
        return open;
    }

    /** Returns a copy of the data key, which the caller wipes. Tests use it to detect leaks. */
    public synchronized byte[] copyDataKey() {
        lockWhenDue();
        byte[] key = dataKey;
        if (key == null) {
            throw new VaultLockedException();
        }
        return key.clone();
    }

    /** The customers' seed for a backup. Empty if it follows from the data key. */
    public Optional<String> sealedSeed() {
        return store.sealedSeed();
    }

    /** It is read each time, because a restore replaces it. The caller closes it. */
    CustomerSeed seed() {
        try (DataKey key = DataKey.of(this)) {
            return key.seed(sealedSeed().orElse(null));
        }
    }

    void replaceSeed(CustomerSeed seed) {
        store.saveSeed(seed.sealWith(box()));
    }

    /** Calls back whenever the vault is locked, so that derived keys leave memory too. */
    void onLock(Runnable action) {
        onLock.add(action);
    }

    private void lockWhenDue() {
        Long at = lockAtMillis;
        if (at != null && clock.millis() >= at) {
            close();
        }
    }

    private synchronized long locks() {
        return locks;
    }

    private void close() {
        wipe();
        lockAtMillis = null;
        onLock.forEach(Runnable::run);
    }

    private void keep(byte[] key, @Nullable Long lockAt) {
        wipe();
        box = new SecretBox(key, random);
        dataKey = key;
        lockAtMillis = lockAt;
    }

    private void wipe() {
        SecretBox open = box;
        if (open != null) {
            open.destroy();
        }
        byte[] key = dataKey;
        if (key != null) {
            Arrays.fill(key, (byte) 0);
        }
        box = null;
        dataKey = null;
    }

    private byte[] create(MasterSecret secret) {
        byte[] key = new byte[SecretBox.KEY_LENGTH];
        random.nextBytes(key);
        if (store.add(seal(secret, key))) {
            return key;
        }
        // Another replica created the vault first. Only its key decrypts the secrets that it has stored since.
        Arrays.fill(key, (byte) 0);
        VaultRecord first = store.load()
                .orElseThrow(() -> new VaultException(
                        "the database contains encrypted wallets, but their vault is missing: restore the "
                                + "database from a backup"));
        return unseal(secret, first);
    }

    private VaultRecord seal(MasterSecret secret, byte[] key) {
        byte[] salt = new byte[SALT_LENGTH];
        random.nextBytes(salt);
        boolean stretched = secret.source().equals(MasterSecret.Passphrase.SOURCE);
        VaultRecord parameters = new VaultRecord(
                secret.source(),
                HexFormat.of().formatHex(salt),
                stretched ? ARGON2_MEMORY_KIB : 0,
                stretched ? ARGON2_ITERATIONS : 0,
                "");
        SecretBox outer = outerBox(parameters, secret);
        try {
            return parameters.withSealedKey(outer.seal(key, DATA_KEY_PLACE));
        } finally {
            outer.destroy();
        }
    }

    private byte[] unseal(MasterSecret secret, VaultRecord vault) {
        if (!vault.source().equals(secret.source())) {
            throw new VaultException("this wallet's secrets were encrypted with a " + vault.source() + ", but a "
                    + secret.source() + " is given: set "
                    + (vault.source().equals(MasterSecret.Passphrase.SOURCE)
                            ? "rensa.wallet.passphrase, or neither to unlock by hand"
                            : "rensa.wallet.master-secret-file"));
        }
        SecretBox outer = outerBox(vault, secret);
        try {
            return outer.open(vault.sealedKey(), DATA_KEY_PLACE);
        } catch (VaultException e) {
            throw new WrongSecretException(
                    "the given " + vault.source() + " does not decrypt this wallet's secrets", e);
        } finally {
            outer.destroy();
        }
    }

    private VaultRecord record() {
        return store.load()
                .orElseThrow(() -> new VaultException("there is no vault yet: start once with a secret configured"));
    }

    private SecretBox outerBox(VaultRecord parameters, MasterSecret secret) {
        byte[] key = secret.deriveKey(parameters);
        try {
            return new SecretBox(key, random);
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }
}
