package dev.rensa.wallet.shop.customer;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletExistsException;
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
        Wallets.Derived own = derive(name, origin);
        if (bringBack(own, origin, actor)) {
            return new Enrolled(own.wallet(), true);
        }
        Origin other = origin == Origin.ENROLLER ? Origin.ADMINISTRATOR : Origin.ENROLLER;
        if (bringBack(derive(name, other), other, actor)) {
            throw new WalletExistsException();
        }
        store(own.wallet(), origin, actor, () -> wallets.addDerived(own, false));
        return new Enrolled(own.wallet(), false);
    }

    /** The account that a reference gets. Nothing is stored. */
    public PublicKey keyOf(String reference, Origin origin) {
        return derive(new WalletName(reference, reference), origin).key();
    }

    /**
     * A phone number can pass to another person. So a reference whose customer was erased gets the next keys, and never
     * the former customer's points. The paths must never change.
     */
    private Wallets.Derived derive(WalletName name, Origin origin) {
        for (int erased = 0; ; erased++) {
            String generation = erased == 0 ? "" : " " + erased;
            Wallets.Derived derived = wallets.derive(name, origin.name() + generation + "\n" + name.reference());
            if (wallets.find(derived.wallet().id())
                    .filter(stored -> stored.reference() == null)
                    .isEmpty()) {
                return derived;
            }
        }
    }

    private boolean bringBack(Wallets.Derived derived, Origin origin, String actor) {
        Optional<CustomerHistory.Past> past = history.of(derived.key());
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
