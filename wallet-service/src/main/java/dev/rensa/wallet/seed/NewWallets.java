package dev.rensa.wallet.seed;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletExistsException;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.WalletName;
import dev.rensa.wallet.key.WalletNumberStore;
import dev.rensa.wallet.key.WalletNumbers;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.node.UsedAccounts;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.seed.Generations.Generation;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Creates the wallets that have recovery words, and brings back lost ones by their references. Thread-safe. */
@Singleton
public final class NewWallets {

    static final List<Integer> WORD_COUNTS = List.of(12, 24);

    /** The ledger knows a wallet if it knows one of so many accounts. A shop may never use the first one. */
    static final int FIRST_ACCOUNTS = 2;

    /** Further accounts are looked for up to this many beyond the known ones, as in BIP-44. */
    static final int ACCOUNT_GAP = 20;

    private static final char[] NO_PASSPHRASE = {};

    private final Wallets wallets;
    private final WalletNumberStore numbers;
    private final Generations generations;
    private final UsedAccounts used;
    private final ReceivedStore received;
    private final RecoveryPhase phase;
    private final AuditLog audit;
    private final Clock clock;

    public NewWallets(
            Wallets wallets,
            WalletNumberStore numbers,
            Generations generations,
            UsedAccounts used,
            ReceivedStore received,
            RecoveryPhase phase,
            AuditLog audit,
            Clock clock) {
        this.wallets = wallets;
        this.numbers = numbers;
        this.generations = generations;
        this.used = used;
        this.received = received;
        this.phase = phase;
        this.audit = audit;
        this.clock = clock;
    }

    /**
     * A wallet that was just stored.
     *
     * @param words the caller closes them
     * @param returned whether the ledger knew the wallet
     */
    public record Made(Wallet wallet, Mnemonic words, boolean returned) {}

    /**
     * Creates a wallet.
     *
     * @param count of the recovery words, 12 or 24
     * @param passphrase BIP-39's, empty for none
     * @throws WalletExistsException if a wallet has the reference. That may be a lost one with the other count of words,
     *     which this call has brought back
     */
    public Made create(WalletName name, int count, char[] passphrase, String actor) {
        String reference = name.reference();
        if (reference != null) {
            return named(name, reference, count, passphrase, actor);
        }
        if (passphrase.length > 0) {
            throw ProblemException.malformed(
                    "a new wallet with a `passphrase` needs a `reference`, because no backup has"
                            + " the passphrase: after a restore, create the wallet again with both");
        }
        return numbered(
                name, count, (wallet, write) -> audit.apply(actor, "wallet-made", "wallet " + wallet.id(), write));
    }

    /** Creates a wallet without a reference. */
    public Made numbered(WalletName name, int count, Wallets.WriteScope scope) {
        wallets.requireUnlocked();
        // A failover may just have lost a number, and the scheduled check can come too late.
        phase.review().refresh();
        WalletNumbers taken = numbers.change(present -> present.next(clock.millis()));
        if (taken.isBlocked()) {
            throw searching();
        }
        String path = pathOf(taken.last());
        Wallets.Derived derived = derive(name, path, count, NO_PASSPHRASE);
        if (isKnownAsUsed(derived)) {
            // The database went back unnoticed, and the search finds the other wallets of that time too.
            numbers.change(present -> present.afterLoss(0, clock.millis()));
            phase.review().noteLostWallet();
            throw searching();
        }
        scope.write(derived.wallet(), () -> wallets.addDerived(derived, false));
        return new Made(derived.wallet(), wallets.wordsOf(path, count, NO_PASSPHRASE), false);
    }

    /** Stores the lost wallet that has this reference and no passphrase, if the ledger knows one. */
    public boolean bringBack(WalletName name, String reference, String actor) {
        return generations.mayBeLost()
                && WORD_COUNTS.stream().anyMatch(count -> bringBack(name, reference, count, NO_PASSPHRASE, actor));
    }

    /** Whether the ledger knows a wallet with this reference that the database has lost. Nothing is stored. */
    public boolean hasLostOwner(String reference, char[] passphrase) {
        if (!generations.mayBeLost()) {
            return false;
        }
        // A stale node would not know it.
        phase.require(RecoveryNeed.COMPLETE_HISTORY);
        WalletName name = new WalletName(reference, reference);
        return WORD_COUNTS.stream()
                .map(count ->
                        generations.firstUnerased(number -> derive(name, pathOf(number, reference), count, passphrase)))
                .anyMatch(owner -> isUsed(owner.derived()));
    }

    /**
     * The first accounts of the erased wallets that had this reference and no passphrase. It derives some keys, so it
     * answers only if an erasure has left no hash for {@link Wallets#erasedAccounts}.
     */
    public List<PublicKey> erasedAccounts(String reference) {
        if (!wallets.hasErasedWithoutHash()) {
            return List.of();
        }
        WalletName name = new WalletName(reference, reference);
        return WORD_COUNTS.stream()
                .flatMap(count -> Stream.iterate(0, number -> number + 1)
                        .map(number -> derive(name, pathOf(number, reference), count, NO_PASSPHRASE))
                        .takeWhile(derived -> wallets.isErased(derived.wallet().id())))
                .map(Wallets.Derived::key)
                .toList();
    }

    /** The path must never change. */
    static String pathOf(long number) {
        return "NUMBER\n" + number;
    }

    private static String pathOf(int generation, String reference) {
        return Generations.path("WALLET", generation, reference);
    }

    Wallets.Derived derive(WalletName name, String path, int count, char[] passphrase) {
        try (Mnemonic words = wallets.wordsOf(path, count, passphrase)) {
            return wallets.derive(name, words, passphrase);
        }
    }

    /** Stores a wallet that the ledger knows, and asks for the search of its payments and further accounts. */
    void storeUsed(Wallets.Derived derived, String actor, String action) {
        List<PublicKey> accounts = wallets.accountsOf(derived, 1 + ACCOUNT_GAP);
        boolean hasMore = !used.among(accounts.subList(1, accounts.size())).isEmpty();
        WalletId id = derived.wallet().id();
        audit.apply(actor, action, "wallet " + id, () -> {
            wallets.addDerived(derived, true);
            received.requestSearches();
            if (hasMore) {
                received.requestAccountSearch(id);
            }
        });
    }

    private Made named(WalletName name, String reference, int count, char[] passphrase, String actor) {
        IntFunction<Wallets.Derived> derive = number -> derive(name, pathOf(number, reference), count, passphrase);
        Optional<Generation> known = lastOwner(derive, actor);
        Generation owner = known.orElseGet(() -> generations.firstUnerased(derive));
        Wallet wallet = owner.derived().wallet();
        if (owner.isUsed()) {
            storeUsed(owner.derived(), actor, "wallet-made");
        } else if (generations.mayBeLost()
                && WORD_COUNTS.stream()
                        .anyMatch(other -> other != count && bringBack(name, reference, other, passphrase, actor))) {
            throw new WalletExistsException();
        } else {
            audit.apply(actor, "wallet-made", "wallet " + wallet.id(), () -> {
                wallets.addDerived(owner.derived(), known.isEmpty());
                if (known.isEmpty()) {
                    received.requestSearches();
                }
            });
        }
        return new Made(wallet, wallets.wordsOf(pathOf(owner.number(), reference), count, passphrase), owner.isUsed());
    }

    private boolean bringBack(WalletName name, String reference, int count, char[] passphrase, String actor) {
        Optional<Generation> lost = lastOwner(
                        number -> derive(name, pathOf(number, reference), count, passphrase), actor)
                .filter(Generation::isUsed);
        lost.ifPresent(owner -> storeUsed(owner.derived(), actor, "wallet-made"));
        return lost.isPresent();
    }

    /** Empty if no node answers. Only a database that has lost something needs the answer. */
    private Optional<Generation> lastOwner(IntFunction<Wallets.Derived> derive, String actor) {
        boolean mayBeLost = generations.mayBeLost();
        if (mayBeLost) {
            // A stale node would show a lost wallet as a new one.
            phase.require(RecoveryNeed.COMPLETE_HISTORY);
        }
        try {
            return Optional.of(generations.lastOwner(derive, this::isUsed, actor));
        } catch (NodeUnavailableException e) {
            if (mayBeLost) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private boolean isUsed(Wallets.Derived derived) {
        List<PublicKey> accounts =
                generations.mayBeLost() ? wallets.accountsOf(derived, FIRST_ACCOUNTS) : List.of(derived.key());
        return !used.among(accounts).isEmpty();
    }

    private boolean isKnownAsUsed(Wallets.Derived derived) {
        try {
            return used.contains(derived.key());
        } catch (NodeUnavailableException e) {
            return false;
        }
    }

    private static ProblemException searching() {
        return new ProblemException(
                WalletProblem.BUSY,
                "the wallet is searching the ledger for lost wallets, and a new one could get their keys. Nothing was"
                        + " created: try again later, or give a `reference`");
    }
}
