package dev.rensa.wallet.shop.sale.model;

import dev.rensa.wallet.shop.sale.Seller;

/** What a cashier has asked for under one order number, and what the till has answered. */
final class Purchase {

    enum Answer {
        WAITING,
        PAID,
        REFUSED,
        FAILED,
        ENDED
    }

    final String order;
    final Seller till;
    final Shopper shopper;
    final long spent;
    final long earned;

    Answer answer = Answer.WAITING;

    /** The spent points of all accepted returns. */
    long returned;

    boolean hasReturns;
    boolean isUndone;
    boolean isConsumed;

    /** Whether the earned lot had expired at a return, so that nothing needs to be taken back. */
    boolean isReturnedLate;

    Purchase(String order, Seller till, Shopper shopper, long spent, long earned) {
        this.order = order;
        this.till = till;
        this.shopper = shopper;
        this.spent = spent;
        this.earned = earned;
    }

    boolean isReturnable() {
        return answer == Answer.PAID && !isUndone && !isConsumed;
    }

    /** The share of the earned points that belongs to the goods which the customer keeps. */
    long deserved() {
        if (isUndone) {
            return 0;
        }
        return spent == 0 ? earned : Math.ceilDiv(earned * (spent - returned), spent);
    }

    @Override
    public String toString() {
        return order + " (" + shopper + " spends " + spent + ", earns " + earned + ")";
    }
}
