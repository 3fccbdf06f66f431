package dev.rensa.wallet.key;

import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.service.limit.BoundedMap;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates wallets, adds accounts, and hands signing keys to the signer. Thread-safe. */
@Singleton
public final class Wallets {

    /** Maximum number of cached paying wallets. With 1,000 accounts each they use about 40 MiB. */
    private static final int MAX_PAYERS = 256;

    private final WalletStore store;
    private final Vault vault;
    private final Clock clock;

    private final SigningKeys keys;

    /** Wallets that pay, least recently used first. Guarded by itself. */
    private final Map<WalletId, Wallet> payers = BoundedMap.lru(MAX_PAYERS);

    public Wallets(WalletStore store, Vault vault, Clock clock) {
        this.store = store;
        this.vault = vault;
        this.clock = clock;
        this.keys = new SigningKeys(store, vault, this::secret);
    }

    /**
     * A wallet with a mnemonic that exists already; the mnemonic stays the caller's. A lost wallet whose erasure was repeated
     * returns without its name.
     *
     * @param passphrase BIP-39's, empty for none
     * @throws WalletExistsException if a wallet holds it
     */
    public Wallet importMnemonic(WalletName name, Mnemonic mnemonic, char[] passphrase, WriteScope scope) {
        try (WalletSecret secret = new WalletSecret(copy(mnemonic), passphrase);
                PrivateKey first = AccountKeys.derive(secret, 0)) {
            return add(idOf(first), name, secret, scope);
        }
    }

    /** A wallet that follows from the seed. It is not stored yet. */
    public record Derived(Wallet wallet, String sealedSecret, String sealedKey) {

        public PublicKey key() {
            return wallet.accounts().getFirst().key();
        }

        /** The same with a label, and without a reference. */
        public Derived labelled(String label) {
            return new Derived(
                    new Wallet(wallet.id(), label, null, wallet.createdAtMillis(), false, wallet.accounts()),
                    sealedSecret,
                    sealedKey);
        }
    }

    /** A customer's wallet. The same path always gives the same id and keys. */
    public Derived derive(WalletName name, String path) {
        try (CustomerSeed seed = vault.seed();
                WalletSecret secret = seed.secret(path);
                PrivateKey key = AccountKeys.derive(secret, 0)) {
            Wallet wallet = withFirstAccount(seed.id(path), name, key.publicKey());
            return new Derived(
                    wallet,
                    seal(wallet.id(), secret),
                    keys.seal(wallet.accounts().getFirst(), key));
        }
    }

    /** The id of the customer's wallet with a path. It costs far less than its keys. */
    public WalletId idOf(String path) {
        try (CustomerSeed seed = vault.seed()) {
            return seed.id(path);
        }
    }

    /**
     * The recovery words of any other wallet, which the caller closes. The same arguments always give the same words.
     *
     * @param count 12 or 24
     * @param passphrase BIP-39's, empty for none
     */
    public Mnemonic wordsOf(String path, int count, char[] passphrase) {
        try (CustomerSeed seed = vault.seed()) {
            return seed.words(path, count, passphrase);
        }
    }

    /** The wallet of some words, with the id that their import would get. The words stay the caller's. */
    public Derived derive(WalletName name, Mnemonic words, char[] passphrase) {
        try (WalletSecret secret = new WalletSecret(copy(words), passphrase);
                PrivateKey key = AccountKeys.derive(secret, 0)) {
            Wallet wallet = withFirstAccount(idOf(key), name, key.publicKey());
            return new Derived(
                    wallet,
                    seal(wallet.id(), secret),
                    keys.seal(wallet.accounts().getFirst(), key));
        }
    }

    /** The first accounts of some words, which stay the caller's. */
    public static List<PublicKey> accountsOf(Mnemonic words, char[] passphrase, int count) {
        try (WalletSecret secret = new WalletSecret(copy(words), passphrase)) {
            return AccountKeys.publicKeys(secret, count);
        }
    }

    /** The first accounts of a wallet that is not stored yet. */
    public List<PublicKey> accountsOf(Derived derived, int count) {
        try (WalletSecret secret = open(derived.wallet().id(), derived.sealedSecret())) {
            return AccountKeys.publicKeys(secret, count);
        }
    }

    /** Whether a wallet can pay from an account. */
    public boolean canPayFrom(PublicKey account) {
        return store.payerOf(account).isPresent();
    }

    /**
     * Stores a derived wallet.
     *
     * @param hasPast whether blocks name its account
     * @throws WalletExistsException if it is stored already, or another wallet has its reference
     */
    public void addDerived(Derived derived, boolean hasPast) {
        if (hasPast || store.holderOf(derived.key()).isPresent()) {
            store.add(derived.wallet(), Optional.of(derived.sealedSecret()));
        } else {
            store.addGenerated(derived.wallet(), derived.sealedSecret(), derived.sealedKey());
        }
    }

    /** Whether a wallet can pay from the accounts of these words. */
    public boolean holds(Wallet wallet, Mnemonic mnemonic, char[] passphrase) {
        try (WalletSecret secret = new WalletSecret(copy(mnemonic), passphrase)) {
            return store.payerOf(AccountKeys.publicKeys(secret, 1).getFirst()).equals(Optional.of(wallet.id()));
        }
    }

    /**
     * A wallet that shows accounts and cannot pay from them.
     *
     * @param keys 1 to {@link Wallet#MAX_ACCOUNTS}, all different
     * @throws WalletExistsException if a wallet holds one of them
     */
    public synchronized Wallet watch(WalletName name, List<PublicKey> keys, WriteScope scope) {
        keys.forEach(this::requireUnheld);
        WalletId id = new WalletId(UUID.randomUUID().toString());
        long now = clock.millis();
        List<Account> accounts = new ArrayList<>();
        for (PublicKey key : keys) {
            accounts.add(new Account(id, accounts.size(), key, now, null));
        }
        Wallet wallet = new Wallet(id, name.label(), name.reference(), now, true, accounts);
        scope.write(wallet, () -> store.add(wallet, Optional.empty()));
        return wallet;
    }

    /** The wallet that holds this mnemonic, made under the given id when there is none yet. */
    public synchronized Wallet ensure(WalletId id, String label, Mnemonic mnemonic) {
        try (WalletSecret secret = new WalletSecret(copy(mnemonic), new char[0]);
                PrivateKey first = AccountKeys.derive(secret, 0)) {
            Optional<Wallet> known = store.payerOf(first.publicKey()).flatMap(store::find);
            return known.isPresent()
                    ? known.get()
                    : add(id, new WalletName(label, null), secret, (_, write) -> write.run());
        }
    }

    public void rename(WalletId id, String label) {
        store.rename(id, label);
    }

    /**
     * Erases the names of a wallet. Its id, its keys and its payments stay, so the books still add up.
     *
     * @throws VaultLockedException if the wallet has a reference, whose hash needs the seed
     */
    public void eraseName(WalletId id) {
        eraseName(id, store.find(id).map(Wallet::reference).orElse(null));
    }

    /** The same for a wallet whose reference the database may have lost. */
    public void eraseName(WalletId id, @Nullable String reference) {
        store.eraseName(id, erasedLabel(id), reference == null ? null : hashOf(reference));
        synchronized (payers) {
            payers.remove(id);
        }
    }

    private static String erasedLabel(WalletId id) {
        return "erased-" + id.value();
    }

    private ReferenceHash hashOf(String reference) {
        try (CustomerSeed seed = vault.seed()) {
            return seed.hashOf(reference);
        }
    }

    /** The first accounts of the wallets whose erasures have left the hash of this reference, the oldest first. */
    public List<PublicKey> erasedAccounts(String reference) {
        return store.erasedAccounts(hashOf(reference));
    }

    /** Whether an erasure has left the hash of a reference with the same plain spelling. */
    public boolean hasErasedAlike(String reference) {
        return store.hasErasedAlike(hashOf(reference));
    }

    /** How the stored wallets spell a reference, the typed spelling first. */
    public List<String> spellingsOf(TypedReference reference) {
        return Stream.concat(
                        Stream.of(reference.typed())
                                .filter(typed ->
                                        !list(WalletQuery.ofReference(typed)).isEmpty()),
                        SpellingSearch.find(reference, store).stream())
                .distinct()
                .toList();
    }

    /** Whether a wallet's name was erased. The wallet need not be stored. */
    public boolean isErased(WalletId id) {
        return store.isErased(id);
    }

    /** Whether the name of any wallet was erased. */
    public boolean hasErased() {
        return store.hasErased();
    }

    /** Whether any erasure knew no reference: one of release 0.8, or one of a wallet that a restore had lost. */
    public boolean hasErasedWithoutHash() {
        return store.hasErasedWithoutHash();
    }

    /** Whether such an erasure concerns the stored wallet with this account. */
    public boolean isErasedWithoutHash(PublicKey account) {
        return store.isErasedWithoutHash(account);
    }

    /** Names an account; null removes its name. */
    public void rename(WalletId id, int index, @Nullable String label) {
        store.rename(id, index, label);
    }

    /**
     * Fails early if signing would fail because the vault is locked.
     *
     * @throws VaultLockedException if the vault is locked
     */
    public void requireUnlocked() {
        if (vault.isLocked()) {
            throw new VaultLockedException();
        }
    }

    /**
     * Returns a cached wallet that has the account, for high payment rates. Its labels may be stale. Other replicas
     * only add accounts.
     */
    public Optional<Wallet> payer(WalletId id, int index) {
        synchronized (payers) {
            Wallet known = payers.get(id);
            if (known != null && known.account(index).isPresent()) {
                return Optional.of(known);
            }
        }
        Optional<Wallet> found = store.find(id);
        found.filter(wallet -> !wallet.watchOnly()).ifPresent(wallet -> {
            synchronized (payers) {
                payers.put(id, wallet);
            }
        });
        return found;
    }

    public Optional<Wallet> find(WalletId id) {
        return store.find(id);
    }

    public List<Wallet> list(WalletQuery query) {
        return query.prefix() == null ? store.list(query) : store.search(query);
    }

    /**
     * The next account of a wallet.
     *
     * @param label display name, if it is to have one
     * @throws IllegalStateException if the wallet has {@link Wallet#MAX_ACCOUNTS} already, or only watches
     * @throws WalletExistsException if another wallet can pay from it
     */
    public synchronized Account addAccount(Wallet wallet, @Nullable String label) {
        int index = store.find(wallet.id()).orElse(wallet).accounts().size();
        if (index >= Wallet.MAX_ACCOUNTS) {
            throw new IllegalStateException(
                    "a wallet has at most " + Wallet.MAX_ACCOUNTS + " accounts: make another wallet");
        }
        try (WalletSecret secret = secret(wallet.id());
                PrivateKey key = AccountKeys.derive(secret, index)) {
            requireNoPayer(key.publicKey());
            Account account = new Account(wallet.id(), index, key.publicKey(), clock.millis(), label);
            if (!store.addAccount(account)) {
                throw new IllegalStateException("another request added this account at the same time: try again");
            }
            return account;
        }
    }

    /** The first accounts that a wallet with a secret can have, in the order of their indexes. */
    public List<Account> possibleAccounts(WalletId id, int count) {
        try (WalletSecret secret = secret(id)) {
            List<Account> accounts = new ArrayList<>();
            for (PublicKey key : AccountKeys.publicKeys(secret, count)) {
                accounts.add(new Account(id, accounts.size(), key, clock.millis(), null));
            }
            return accounts;
        }
    }

    /** Adds the first of the {@link #possibleAccounts} of a wallet, as far as it lacks them. */
    public synchronized void addAll(List<Account> first) {
        int present =
                store.find(first.getFirst().wallet()).orElseThrow().accounts().size();
        first.stream().skip(present).forEach(store::addAccount);
    }

    /**
     * The key that signs for an account: a copy, which the caller closes after the signature.
     *
     * @throws VaultException if the wallet's secret does not open or leads to another key
     * @throws VaultLockedException if the vault is locked
     */
    public PrivateKey signingKey(WalletId wallet, int index, PublicKey account) {
        return keys.get(wallet, index, account);
    }

    /**
     * The key with which a wallet signs for joint accounts. The caller closes it.
     *
     * @throws VaultLockedException if the vault is locked
     */
    public PrivateKey signerKey(WalletId wallet) {
        try (WalletSecret secret = secret(wallet)) {
            return AccountKeys.deriveSigner(secret);
        }
    }

    /** Loads the key of an account that is about to pay, so that the writer's single thread need not. */
    public void prepareKey(Account account) {
        keys.prepare(account);
    }

    private synchronized Wallet add(WalletId id, WalletName name, WalletSecret secret, WriteScope scope) {
        boolean isErased = store.isErased(id);
        Wallet wallet = withFirstAccount(
                id,
                isErased ? new WalletName(erasedLabel(id), null) : name,
                AccountKeys.publicKeys(secret, 1).getFirst());
        requireNoPayer(wallet.accounts().getFirst().key());
        String sealed = seal(id, secret);
        scope.write(wallet, () -> {
            store.add(wallet, Optional.of(sealed));
            if (isErased) {
                eraseName(id, name.reference());
            }
        });
        return wallet;
    }

    private Wallet withFirstAccount(WalletId id, WalletName name, PublicKey key) {
        long now = clock.millis();
        Account first = new Account(id, 0, key, now, null);
        return new Wallet(id, name.label(), name.reference(), now, false, List.of(first));
    }

    private String seal(WalletId id, WalletSecret secret) {
        byte[] bytes = secret.toBytes();
        try {
            return vault.box().seal(bytes, place(id));
        } finally {
            Arrays.fill(bytes, (byte) 0);
        }
    }

    private void requireUnheld(PublicKey key) {
        store.holderOf(key).ifPresent(holder -> {
            throw new WalletExistsException(holder);
        });
    }

    /** A watch-only wallet does not prevent another wallet from owning the account. */
    private void requireNoPayer(PublicKey key) {
        store.payerOf(key).ifPresent(holder -> {
            throw new WalletExistsException(holder);
        });
    }

    private WalletSecret secret(WalletId id) {
        String sealed = store.sealedSecret(id)
                .orElseThrow(() -> new VaultException("wallet " + id + " is watch-only and has no secret"));
        return open(id, sealed);
    }

    private WalletSecret open(WalletId id, String sealed) {
        byte[] bytes = vault.box().open(sealed, place(id));
        try {
            return WalletSecret.ofBytes(bytes);
        } finally {
            Arrays.fill(bytes, (byte) 0);
        }
    }

    /** How many keys are kept decrypted. */
    int cachedKeys() {
        return keys.countInMemory();
    }

    private static Mnemonic copy(Mnemonic mnemonic) {
        byte[] entropy = mnemonic.toEntropy();
        try {
            return Mnemonic.ofEntropy(entropy);
        } finally {
            Arrays.fill(entropy, (byte) 0);
        }
    }

    private static String place(WalletId id) {
        return "wallet/" + id;
    }

    /**
     * The marks of signatures depend on the id, so it must return with the words. It follows from the private key, because
     * an address must not reveal it. The derivation must never change.
     */
    private static WalletId idOf(PrivateKey first) {
        byte[] secret = first.toBytes();
        try {
            return new WalletId(UUID.nameUUIDFromBytes(Sha256.taggedHash("rensa/wallet-id", secret))
                    .toString());
        } finally {
            Arrays.fill(secret, (byte) 0);
        }
    }

    /** Writes a wallet and related data atomically. */
    public interface WriteScope {
        void write(Wallet wallet, Runnable store);
    }

    public boolean isLocked() {
        return vault.isLocked();
    }
}
