package dev.rensa.wallet.key;

import dev.rensa.protocol.crypto.PublicKey;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Stores wallets. Secrets reach it sealed. Thread-safe. */
public interface WalletStore {

    /**
     * Atomically writes a wallet, its accounts and its sealed secret, if any. A wallet with a secret takes over its
     * accounts from watch-only wallets. A watch-only wallet that loses its last account is deleted.
     *
     * @throws WalletExistsException if another wallet has its reference
     */
    void add(Wallet wallet, Optional<String> sealedSecret);

    /** Like {@link #add} for a new secret, whose only account no block can name yet. Also stores that account's key. */
    void addGenerated(Wallet wallet, String sealedSecret, String sealedKey);

    /**
     * Writes a further account of a wallet with a secret, and takes it over from a wallet that only watched it; false
     * if its index is taken already.
     */
    boolean addAccount(Account account);

    Optional<Wallet> find(WalletId id);

    /** The wallet that holds an account. */
    Optional<WalletId> holderOf(PublicKey account);

    /** The wallet that can pay from an account. */
    Optional<WalletId> payerOf(PublicKey account);

    /** The account of a key, if a wallet can pay from it. */
    Optional<Account> payingAccount(PublicKey key);

    /** A page of wallets: in creation order, or with a prefix in the order of their names. */
    List<Wallet> list(WalletQuery query);

    /** Like {@link #list} with a prefix, followed by the wallets that have its {@link NameWords}. */
    List<Wallet> search(WalletQuery query);

    /** The first stored reference that is not before this text, in the order of code points. */
    Optional<String> firstReferenceFrom(String text);

    /** Indexes some thousand new and renamed wallets. A search is slower while many remain, but finds them too. */
    void indexNames();

    /** Reads the names of all wallets. The time grows with their number. */
    void forEachName(BiConsumer<WalletId, WalletName> reader);

    /** The sealed secret of a wallet. */
    Optional<String> sealedSecret(WalletId id);

    /** The sealed private key of an account, if one is stored. */
    Optional<String> sealedKey(PublicKey account);

    /** Stores or replaces that key. */
    void saveKey(PublicKey account, String sealed);

    void rename(WalletId id, String label);

    /**
     * Replaces a wallet's label, and deletes its reference, the names of its accounts, and its contacts. It records the
     * erasure also if no wallet has the id.
     *
     * @param reference null keeps the hash of an earlier erasure
     */
    void eraseName(WalletId id, String label, @Nullable ReferenceHash reference);

    /** The first accounts of the erased wallets that had exactly this reference, the oldest first. */
    List<PublicKey> erasedAccounts(ReferenceHash reference);

    /** Whether an erased wallet had a reference with the same plain spelling. */
    boolean hasErasedAlike(ReferenceHash reference);

    /** Whether any erasure has no hash of a reference. */
    boolean hasErasedWithoutHash();

    /** Whether the wallet with this account was erased, and has left no hash of a reference. */
    boolean isErasedWithoutHash(PublicKey account);

    boolean isErased(WalletId id);

    boolean hasErased();

    /** Names an account; null removes its name. */
    void rename(WalletId id, int index, @Nullable String label);
}
