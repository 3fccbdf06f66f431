package dev.rensa.wallet.shop.customer;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletExistsException;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.WalletName;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.shop.card.CardStore;
import jakarta.inject.Singleton;
import java.util.Optional;

/** Creates the wallets of customers, and brings back those that the database has lost. Thread-safe. */
@Singleton
public final class Customers {

    private static final int WORDS = 12;

    private final Wallets wallets;
    private final CardStore cards;
    private final CustomerHistory history;
    private final AuditLog audit;

    public Customers(Wallets wallets, CardStore cards, CustomerHistory history, AuditLog audit) {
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
     * Creates a customer. Without a reference nothing could find the wallet again, so its words are random.
     *
     * @throws WalletExistsException if a wallet has the reference. That may be a lost one of the other origin, which
     *     this call has brought back
     */
    public Enrolled enrol(WalletName name, Origin origin, String actor) {
        if (name.reference() == null) {
            Wallets.Created created =
                    wallets.create(name, WORDS, new char[0], (wallet, write) -> store(wallet, origin, actor, write));
            created.mnemonic().close();
            return new Enrolled(created.wallet(), false);
        }
        Owner own = lastOwner(name, origin, actor);
        if (bringBack(own, origin, actor)) {
            return new Enrolled(own.derived().wallet(), true);
        }
        Origin other = origin == Origin.ENROLLER ? Origin.ADMINISTRATOR : Origin.ENROLLER;
        if (bringBack(lastOwner(name, other, actor), other, actor)) {
            throw new WalletExistsException();
        }
        store(own.derived().wallet(), origin, actor, () -> wallets.addDerived(own.derived(), false));
        return new Enrolled(own.derived().wallet(), false);
    }

    /** The account that a reference gets. Nothing is stored. */
    public PublicKey keyOf(String reference, Origin origin) {
        return firstUnerased(new WalletName(reference, reference), origin, 0)
                .derived()
                .key();
    }

    /**
     * A phone number can pass to another person. So a reference whose customer was erased gets the next keys, and never
     * the former customer's points.
     *
     * @param number how many customers had the reference before
     */
    private record Generation(int number, Wallets.Derived derived) {}

    /** The keys that a reference gets now, and what the ledger knows of them. */
    private record Owner(Wallets.Derived derived, Optional<CustomerHistory.Past> past) {}

    /** The paths must never change. */
    private Generation firstUnerased(WalletName name, Origin origin, int from) {
        for (int number = from; ; number++) {
            String suffix = number == 0 ? "" : " " + number;
            Wallets.Derived derived = wallets.derive(name, origin.name() + suffix + "\n" + name.reference());
            if (!wallets.isErased(derived.wallet().id())) {
                return new Generation(number, derived);
            }
        }
    }

    /**
     * Repeats the erasures that a restore has lost, as far as the ledger shows them.
     *
     * <p>Example: Aiko is erased, Ren enrols with her number and earns points, and a restore loses both wallets. The
     * ledger knows generations 0 and 1. Only an erasure leads to generation 1, so the number is Ren's.
     */
    private Owner lastOwner(WalletName name, Origin origin, String actor) {
        Generation current = firstUnerased(name, origin, 0);
        Optional<CustomerHistory.Past> past = history.of(current.derived().key());
        while (past.isPresent()) {
            Generation next = firstUnerased(name, origin, current.number() + 1);
            Optional<CustomerHistory.Past> nextPast = history.of(next.derived().key());
            if (nextPast.isEmpty() && next.number() == current.number() + 1) {
                break;
            }
            WalletId former = current.derived().wallet().id();
            audit.apply(actor, "wallet-name-erased", "wallet " + former, () -> wallets.eraseName(former));
            current = next;
            past = nextPast;
        }
        return new Owner(current.derived(), past);
    }

    private boolean bringBack(Owner owner, Origin origin, String actor) {
        Wallets.Derived derived = owner.derived();
        owner.past()
                .ifPresent(found -> store(derived.wallet(), origin, actor, () -> {
                    wallets.addDerived(derived, true);
                    cards.markReturned(derived.wallet().id());
                    history.record(found);
                }));
        return owner.past().isPresent();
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
