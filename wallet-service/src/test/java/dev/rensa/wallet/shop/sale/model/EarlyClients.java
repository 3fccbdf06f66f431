package dev.rensa.wallet.shop.sale.model;

import java.util.ArrayList;
import java.util.List;

/** Requests that reach a wallet right after a restore, in any order. */
final class EarlyClients {

    private final Town town;
    private final Cashiers cashiers;
    private final ShopDays days;
    private final Office office;
    private final List<Runnable> requests = new ArrayList<>();
    private final List<Purchase> refused = new ArrayList<>();

    EarlyClients(Town town, Cashiers cashiers, ShopDays days, Office office) {
        this.town = town;
        this.cashiers = cashiers;
        this.days = days;
        this.office = office;
    }

    /** One in three clients stays away. */
    void add(Runnable request) {
        if (!town.oneIn(3)) {
            requests.add(request);
        }
    }

    /** One customer spends points that the ledger shows, which a lost payment may need. Another one returns goods. */
    void addSaleAndUndo() {
        Shopper buyer = days.anybody();
        add(() -> {
            Purchase sale = cashiers.anyPurchase(buyer);
            cashiers.offer(sale, sale.till).ifPresent(_ -> refused.add(sale));
        });
        add(() -> days.earlier(it -> it.isReturnable() && !it.shopper.equals(buyer))
                .ifPresent(cashiers::undoSome));
    }

    void arrive() {
        for (Runnable request : town.shuffled(requests)) {
            request.run();
            if (town.oneIn(4)) {
                town.mine();
                town.work();
            }
        }
    }

    /** Waits for the results, and checks them. */
    void settle() {
        cashiers.settle();
        office.settle();
        for (Purchase sale : refused) {
            boolean lacksPoints = sale.spent > town.balance(sale.shopper);
            town.require(BusinessRule.BALANCE_IS_SPENDABLE, lacksPoints, sale, "is refused after a restore");
        }
    }
}
