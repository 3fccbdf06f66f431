package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.TransferRefusedException;
import java.util.List;

/** Checks the balance and the limit of open transfers before a request is accepted. */
final class Funds {

    /**
     * Open transfers that this process holds in memory at most, of all its accounts; further requests are refused until
     * some are final.
     */
    static final int MAX_OPEN = 200_000;

    private Funds() {}

    /** Total cost of the orders in mon, capped at the maximum value. */
    static long cost(List<Order> orders) {
        long sum = 0;
        for (Order order : orders) {
            long cost = order.cost().mon();
            sum = sum > Long.MAX_VALUE - cost ? Long.MAX_VALUE : sum + cost;
        }
        return sum;
    }

    static void requireRoom(int open, int further) {
        if (open > MAX_OPEN - further) {
            throw new TransferRefusedException(
                    WalletProblem.TOO_MANY_OPEN_TRANSFERS,
                    "the wallet has " + open + " open transfers, and the limit is " + MAX_OPEN
                            + ": wait until some are final");
        }
    }

    /**
     * Rejects an amount that the account cannot pay.
     *
     * @param reservedMon mon reserved by open transfers that the account has not paid in that view
     */
    static void requirePayable(long cost, AccountView view, long reservedMon) {
        long available = view.balance() - reservedMon;
        if (cost > available) {
            String detail = "amount and fee total " + Amount.inWords(cost) + ", but the account has only "
                    + Amount.inWords(Math.max(0, available)) + " available. Its balance is "
                    + Amount.inWords(view.balance())
                    + ", and open transfers reserve " + Amount.inWords(reservedMon);
            throw new TransferRefusedException(
                    WalletProblem.INSUFFICIENT_FUNDS,
                    WalletProblem.INSUFFICIENT_FUNDS
                            .problem(detail)
                            .withShortage(cost, Math.max(0, available), reservedMon));
        }
    }
}
