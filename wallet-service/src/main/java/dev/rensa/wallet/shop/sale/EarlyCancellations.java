package dev.rensa.wallet.shop.sale;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Attempt;
import dev.rensa.wallet.transfer.RefusalStore;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;

/**
 * Remembers a cancellation that arrives before its sale. For example, a proxy delays a sale, and the cashier cancels it
 * and takes cash:
 *
 * <ol>
 *   <li>The wallet has no such sale, and notes the cancellation. That refuses the attempts that arrive from now on.
 *   <li>It notes a refusal of the sale. That ends the attempts that have arrived, but have not committed.
 *   <li>It looks for the sale again. If an attempt has committed meanwhile, the caller cancels that sale as usual.
 * </ol>
 *
 * <p>A till's cancellation concerns its own sale, and an administrator's that of any till.
 */
@Singleton
public final class EarlyCancellations {

    /** Far longer than a request is delayed. A mistyped order number is free again after this time. */
    private static final Duration REMEMBERED = Duration.ofDays(1);

    private final Sales sales;
    private final RefusalStore refusals;
    private final RecoveryPhase phase;

    EarlyCancellations(Sales sales, RefusalStore refusals, RecoveryPhase phase) {
        this.sales = sales;
        this.refusals = refusals;
        this.phase = phase;
    }

    /** What identifies the attempts of a sale. */
    public static List<String> nameOfSale(Seller seller, String order) {
        return List.of("sale", seller.shop().toHex(), order);
    }

    /** Returns only if the sale is stored. */
    public void requireArrived(Seller seller, String order) {
        if (sales.lookUp(seller, order).isPresent()) {
            return;
        }
        boolean isCertain = refusals.note(cancellation(seller, seller.till(), order))
                && refusals.note(Attempt.requestOf(nameOfSale(seller, order)))
                // After a restore, a sale that the database has lost may still wait at a node.
                && phase.knowsAllTransactions();
        if (!isCertain) {
            throw new ProblemException(
                    WalletProblem.BUSY,
                    "the wallet does not know yet whether order " + order + " is paid: repeat this");
        }
        if (sales.lookUp(seller, order).isEmpty()) {
            throw new ProblemException(
                    WalletProblem.UNKNOWN_ORDER,
                    "this shop has no sale with the order number " + order + ". If "
                            + (seller.isTill() ? "this" : "any") + " till sends one within a day, it is refused."
                            + " Another shop's sale can be undone only there");
        }
    }

    public void requireUncancelled(Seller seller, String order) {
        List<Long> cancellations = List.of(cancellation(seller, seller.till(), order), cancellation(seller, "", order));
        if (refusals.hasNotedAny(cancellations, REMEMBERED)
                && sales.lookUp(seller, order).isEmpty()) {
            throw new ProblemException(
                    WalletProblem.ORDER_CANCELLED, "order " + order + " was cancelled before this request arrived");
        }
    }

    private static long cancellation(Seller seller, String till, String order) {
        return Attempt.requestOf(List.of("cancellation", seller.shop().toHex(), till, order));
    }
}
