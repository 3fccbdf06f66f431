package dev.rensa.wallet.key;

import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.DatabaseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jboss.logging.Logger;

/**
 * Keeps the private keys of accounts: the recent ones in memory, and all others encrypted in the store. Deriving a key
 * from its mnemonic takes 2,048 rounds of PBKDF2, which costs more than the rest of a payment. Thread-safe.
 */
final class SigningKeys {

    /** More than the requests of several commits. */
    private static final int MAX_IN_MEMORY = 4096;

    private static final Logger LOG = Logger.getLogger(SigningKeys.class);

    private final WalletStore store;
    private final Vault vault;
    private final SealedTexts texts;
    private final Function<WalletId, WalletSecret> secrets;

    /** Least recently used first. Guarded by this. Signers get copies, so that a key that leaves can be destroyed. */
    private final LinkedHashMap<PublicKey, PrivateKey> keys = new LinkedHashMap<>(16, 0.75f, true);

    /** How often the vault was locked. Guarded by this. */
    private long locks;

    SigningKeys(WalletStore store, Vault vault, Function<WalletId, WalletSecret> secrets) {
        this.store = store;
        this.vault = vault;
        this.texts = new SealedTexts(vault);
        this.secrets = secrets;
        vault.onLock(this::forget);
    }

    /** Returns a copy, which the caller closes. It writes nothing. */
    PrivateKey get(WalletId wallet, int index, PublicKey account) {
        return find(wallet, index, account, _ -> {});
    }

    /** Loads a key into memory, and stores it if it had to be derived. */
    void prepare(Account account) {
        List<String> derived = new ArrayList<>();
        try {
            find(account.wallet(), account.index(), account.key(), key -> derived.add(seal(account, key)))
                    .destroy();
            // No secret is open while the write waits.
            derived.forEach(text -> store.saveKey(account.key(), text));
        } catch (VaultException | DatabaseException e) {
            LOG.debug("a key could not be prepared; the writer reports a failure that matters", e);
        }
    }

    /** The form in which the store takes a key. */
    String seal(Account account, PrivateKey key) {
        return texts.seal(key.toBytes(), place(account.wallet(), account.index(), account.key()));
    }

    private PrivateKey find(WalletId wallet, int index, PublicKey account, Consumer<PrivateKey> whenDerived) {
        long before = locks();
        if (vault.isLocked()) {
            throw new VaultLockedException();
        }
        return inMemory(account).orElseGet(() -> {
            PrivateKey key =
                    stored(wallet, index, account).orElseGet(() -> derive(wallet, index, account, whenDerived));
            keepUnlessLocked(key, before);
            return key;
        });
    }

    private Optional<PrivateKey> stored(WalletId wallet, int index, PublicKey account) {
        try {
            return store.sealedKey(account)
                    .map(text -> texts.open(text, place(wallet, index, account), PrivateKey::of));
        } catch (VaultException e) {
            LOG.warnf("the stored key of account %s of wallet %s is damaged, so it is derived again", index, wallet);
            return Optional.empty();
        }
    }

    private PrivateKey derive(WalletId wallet, int index, PublicKey account, Consumer<PrivateKey> whenDerived) {
        try (WalletSecret secret = secrets.apply(wallet);
                PrivateKey key = AccountKeys.derive(secret, index)) {
            if (!key.publicKey().equals(account)) {
                throw new VaultException("the secret of wallet " + wallet + " does not belong to its account " + index
                        + ": restore the database from a backup");
            }
            whenDerived.accept(key);
            return key.copy();
        }
    }

    /** A sealed key opens only for its own wallet and account. */
    private static String place(WalletId wallet, int index, PublicKey account) {
        return "account/" + wallet + "/" + index + "/" + account.toHex();
    }

    private synchronized Optional<PrivateKey> inMemory(PublicKey account) {
        return Optional.ofNullable(keys.get(account)).map(PrivateKey::copy);
    }

    private synchronized long locks() {
        return locks;
    }

    /** Keeps a copy, unless the vault was locked since. A key that was loaded meanwhile must not outlive the lock. */
    private synchronized void keepUnlessLocked(PrivateKey key, long locksBefore) {
        if (locks != locksBefore) {
            return;
        }
        PrivateKey former = keys.put(key.publicKey(), key.copy());
        if (former != null) {
            former.destroy();
        }
        if (keys.size() > MAX_IN_MEMORY) {
            Objects.requireNonNull(keys.pollFirstEntry()).getValue().destroy();
        }
    }

    private synchronized void forget() {
        locks++;
        keys.values().forEach(PrivateKey::destroy);
        keys.clear();
    }

    synchronized int countInMemory() {
        return keys.size();
    }
}
