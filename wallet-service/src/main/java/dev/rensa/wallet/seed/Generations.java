package dev.rensa.wallet.seed;

import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.transfer.recovery.RestoreReview;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Finds the keys that a reference gets now. A phone number can pass to another person, so each erasure moves a reference to
 * the next generation of keys.
 *
 * <p>Example: Aiko is erased, Ren enrols with her number and earns points, and a restore loses both wallets.
 *
 * <ol>
 *   <li>The ledger knows generations 0 and 1. Only an erasure leads to generation 1, so the number is Ren's.
 *   <li>Aiko's wallet is stored again without its names, so that an administrator can still move what it has.
 * </ol>
 *
 * <p>Thread-safe.
 */
@Singleton
public final class Generations {

    /** After a loss, so many owners in a row may have been erased before anybody paid them. */
    private static final int UNPAID_OWNERS = 2;

    private final Wallets wallets;
    private final RestoreReview review;
    private final ReceivedStore received;
    private final AuditLog audit;

    public Generations(Wallets wallets, RestoreReview review, ReceivedStore received, AuditLog audit) {
        this.wallets = wallets;
        this.review = review;
        this.received = received;
        this.audit = audit;
    }

    /**
     * One owner of a reference.
     *
     * @param number how many wallets had the reference before
     * @param isUsed whether the ledger knows it
     */
    public record Generation(int number, Wallets.Derived derived, boolean isUsed) {}

    /** The path of a generation, which must never change. */
    public static String path(String kind, int number, String reference) {
        return kind + (number == 0 ? "" : " " + number) + "\n" + reference;
    }

    /** Whether the database is known to have lost anything, which justifies more questions to the ledger. */
    public boolean mayBeLost() {
        return review.last().isPresent();
    }

    /** The present owner as far as the database knows. It does not ask the ledger. */
    public Generation firstUnerased(IntFunction<Wallets.Derived> derive) {
        for (int number = 0; ; number++) {
            Wallets.Derived derived = derive.apply(number);
            if (!wallets.isErased(derived.wallet().id())) {
                return new Generation(number, derived, false);
            }
        }
    }

    /** The present owner, which is not stored. It repeats the lost erasures that the ledger shows. */
    public Generation lastOwner(IntFunction<Wallets.Derived> derive, Predicate<Wallets.Derived> isUsed, String actor) {
        int ahead = mayBeLost() ? UNPAID_OWNERS : 0;
        List<Generation> all = new ArrayList<>();
        int owner = 0;
        for (int number = 0, last = ahead; number <= last; number++) {
            Wallets.Derived derived = derive.apply(number);
            WalletId id = derived.wallet().id();
            boolean isErased = wallets.isErased(id);
            boolean isKept = isErased && wallets.find(id).isPresent();
            Generation generation = new Generation(number, derived, !isKept && isUsed.test(derived));
            all.add(generation);
            if (isErased || generation.isUsed()) {
                owner = isErased ? number + 1 : number;
                last = number + 1 + ahead;
            }
        }
        all.subList(0, owner).forEach(former -> erase(former, actor));
        return all.get(owner);
    }

    private void erase(Generation former, String actor) {
        WalletId id = former.derived().wallet().id();
        boolean isLost = former.isUsed() && wallets.find(id).isEmpty();
        if (isLost || !wallets.isErased(id)) {
            audit.apply(actor, "wallet-name-erased", "wallet " + id, () -> {
                if (isLost) {
                    wallets.addDerived(former.derived().labelled("erased"), true);
                    received.requestSearches();
                }
                wallets.eraseName(id, former.derived().wallet().reference());
            });
        }
    }
}
