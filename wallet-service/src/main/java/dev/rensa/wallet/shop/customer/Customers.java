package dev.rensa.wallet.shop.customer;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.key.TypedReference;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletExistsException;
import dev.rensa.wallet.key.WalletName;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.seed.Generations;
import dev.rensa.wallet.seed.Generations.Generation;
import dev.rensa.wallet.seed.NewWallets;
import dev.rensa.wallet.shop.card.CardStore;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Creates the wallets of customers, and brings back those that the database has lost. Thread-safe. */
@Singleton
public final class Customers {

    private static final int WORDS = 12;

    private final Wallets wallets;
    private final CardStore cards;
    private final CustomerHistory history;
    private final NewWallets others;
    private final Generations generations;
    private final AuditLog audit;

    public Customers(
            Wallets wallets,
            CardStore cards,
            CustomerHistory history,
            NewWallets others,
            Generations generations,
            AuditLog audit) {
        this.others = others;
        this.generations = generations;
        this.wallets = wallets;
        this.cards = cards;
        this.history = history;
        this.audit = audit;
    }

    /**
     * Who has created a customer. The keys depend on it, so a restore opens no administrator's customer to enrollers.
     * The names must never change.
     */
    public enum Origin {
        ENROLLER,
        ADMINISTRATOR
    }

    /**
     * A wallet that was just stored.
     *
     * @param returned whether the ledger knew its account
     */
    public record Enrolled(Wallet wallet, boolean returned) {}

    /**
     * Creates a customer.
     *
     * @throws WalletExistsException if a wallet has the reference. That may be a lost one of another kind, which this call
     *     has brought back
     */
    public Enrolled enrol(WalletName name, Origin origin, String actor) {
        String reference = name.reference();
        if (reference == null) {
            NewWallets.Made made = others.numbered(name, WORDS, (wallet, write) -> store(wallet, origin, actor, write));
            made.words().close();
            return new Enrolled(made.wallet(), false);
        }
        Generation own = lastOwner(name, reference, origin, actor);
        Wallet wallet = own.derived().wallet();
        if (bringBack(own, origin, actor)) {
            return new Enrolled(wallet, true);
        }
        Origin other = origin == Origin.ENROLLER ? Origin.ADMINISTRATOR : Origin.ENROLLER;
        if (bringBack(lastOwner(name, reference, other, actor), other, actor)
                || others.bringBack(name, reference, actor)) {
            throw new WalletExistsException();
        }
        store(wallet, origin, actor, () -> wallets.addDerived(own.derived(), false));
        return new Enrolled(wallet, false);
    }

    /** Stores the lost customer with this reference, if the ledger knows one. */
    public boolean bringBack(WalletName name, String reference, String actor) {
        return generations.mayBeLost()
                && Stream.of(Origin.values())
                        .anyMatch(origin -> bringBack(lastOwner(name, reference, origin, actor), origin, actor));
    }

    /**
     * The spellings of the wallets that a typed reference can mean, in the database or in a lost time. The exact
     * spelling means only its own wallet.
     *
     * @param passphrase BIP-39's, empty for none
     */
    public List<String> spellingsOf(TypedReference reference, char[] passphrase) {
        List<String> stored = wallets.spellingsOf(reference);
        Predicate<String> isKnown = each -> stored.contains(each)
                || (generations.mayBeLost()
                        && (hasLostOwner(each) || (passphrase.length > 0 && others.hasLostOwner(each, passphrase))));
        return isKnown.test(reference.typed())
                ? List.of(reference.typed())
                : Stream.concat(stored.stream(), reference.spellings().stream().skip(1))
                        .distinct()
                        .filter(isKnown)
                        .toList();
    }

    /** Whether the ledger knows a wallet with this reference that the database has lost. Nothing is stored. */
    boolean hasLostOwner(String reference) {
        return Stream.of(Origin.values())
                        .anyMatch(origin -> history.of(keyOf(reference, origin)).isPresent())
                || others.hasLostOwner(reference, new char[0]);
    }

    /** The same for a customer whom an administrator or an import has created. It derives far fewer keys. */
    boolean hasLostImport(String reference) {
        return generations.mayBeLost()
                && history.of(keyOf(reference, Origin.ADMINISTRATOR)).isPresent();
    }

    /** The account that a reference gets. Nothing is stored. */
    public PublicKey keyOf(String reference, Origin origin) {
        return generations
                .firstUnerased(keys(new WalletName(reference, reference), reference, origin))
                .derived()
                .key();
    }

    private IntFunction<Wallets.Derived> keys(WalletName name, String reference, Origin origin) {
        return number -> wallets.derive(name, Generations.path(origin.name(), number, reference));
    }

    private Generation lastOwner(WalletName name, String reference, Origin origin, String actor) {
        return generations.lastOwner(
                keys(name, reference, origin),
                derived -> history.of(derived.key()).isPresent(),
                actor);
    }

    private boolean bringBack(Generation owner, Origin origin, String actor) {
        Wallets.Derived derived = owner.derived();
        Optional<CustomerHistory.Past> past = owner.isUsed() ? history.of(derived.key()) : Optional.empty();
        past.ifPresent(found -> store(derived.wallet(), origin, actor, () -> {
            wallets.addDerived(derived, true);
            cards.markReturned(derived.wallet().id());
            history.record(found);
        }));
        return past.isPresent();
    }

    private void store(Wallet wallet, Origin origin, String actor, Runnable write) {
        audit.apply(actor, "wallet-made", "wallet " + wallet.id(), () -> {
            write.run();
            if (origin == Origin.ENROLLER) {
                cards.markEnrolled(wallet.id(), actor);
            }
        });
    }
}
