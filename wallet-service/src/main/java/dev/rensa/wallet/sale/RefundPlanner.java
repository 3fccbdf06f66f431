package dev.rensa.wallet.sale;

import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.payment.AssetOrders;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.TransferStore;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.stream.Stream;

/** Decides what a refund returns, and from which lots it takes the earned points back. Thread-safe. */
final class RefundPlanner {

    /** Lots from which earned points are taken. The returned lots need the rest of the transaction. */
    private static final int MAX_REVOKED_LOTS = 10;

    private final TransferStore transfers;
    private final AssetOrders orders;
    private final Assets assets;

    RefundPlanner(TransferStore transfers, AssetOrders orders, Assets assets) {
        this.transfers = transfers;
        this.orders = orders;
        this.assets = assets;
    }

    /** The operations of a refund, and its amounts as {@link SaleRefund} has them. */
    record Plan(List<AssetOperation> operations, long refunded, long takenBack, long kept) {}

    /** Plans the next refund of a sale whose transfers have all ended. */
    Plan plan(Sale sale, TillRefunds.Part part, Day today, String memo) {
        Sale.Terms terms = sale.terms();
        AssetDefinition asset = assets.definition(terms.asset());
        long spentLeft = sale.spentLeft();
        long refunded = part.isWhole() ? spentLeft : Objects.requireNonNullElse(part.spent(), 0L);
        long owed = part.earned() != null ? part.earned() : share(sale, spentLeft - refunded);
        if (refunded > spentLeft || owed > sale.earnedLeft() || (refunded == 0 && owed == 0)) {
            throw new ProblemException(
                    WalletProblem.REFUND_ABOVE_SALE,
                    "the refund is too large: order " + terms.order() + " has " + asset.format(spentLeft)
                            + " left to return, and " + asset.format(sale.earnedLeft()) + " to take back");
        }
        List<Refund> refunds = refunded == 0
                ? List.of()
                : List.of(AssetOrders.refund(
                        terms.asset(), idOf(transfer(sale.spending())), terms.shop(), terms.holder(), refunded, memo));
        List<Revoke> revokes =
                owed > 0 && asset.is(AssetFlag.CONTROLLABLE) ? takeBack(sale, owed, refunds, today, memo) : List.of();
        List<AssetOperation> operations = new ArrayList<>(refunds);
        operations.addAll(revokes);
        long takenBack = revokes.stream().mapToLong(Revoke::amount).sum();
        return new Plan(operations, refunded, takenBack, owed - takenBack);
    }

    /** What the issuer has refunded as operations of its own, and the sale does not show yet. */
    long refundedElsewhere(Sale sale) {
        long left = sale.spentLeft();
        if (left == 0) {
            return 0;
        }
        long mined = orders.refunded(sale.terms().asset(), transfer(sale.spending()));
        return Math.max(0, left - (sale.terms().spent() - mined));
    }

    /** What the card has earned above the share of the spending that stays. That share is rounded up. */
    private static long share(Sale sale, long spentStaying) {
        if (spentStaying <= 0) {
            return sale.earnedLeft();
        }
        long staying = BigDecimal.valueOf(sale.terms().earned())
                .multiply(BigDecimal.valueOf(spentStaying))
                .divide(BigDecimal.valueOf(sale.terms().spent()), RoundingMode.CEILING)
                .longValueExact();
        return Math.max(0, sale.earnedLeft() - staying);
    }

    /**
     * Takes from the earned lot first. What the card has spent of it comes from its other lots, the earliest first. An
     * earned lot that has expired may never have been spent, so nothing is taken for it.
     */
    private List<Revoke> takeBack(Sale sale, long owed, List<Refund> refunds, Day today, String memo) {
        Sale.Terms terms = sale.terms();
        Transfer earning = transfer(sale.earning());
        Day earnedDay = ((Issue) earning.paidOperations().getFirst()).lastDay();
        if (earnedDay.isBefore(today)) {
            return List.of();
        }
        LotsView view = assets.lots(terms.holder(), terms.asset(), Objects.requireNonNull(earning.height()));
        NavigableMap<Day, Long> lots = Assets.unexpired(view, terms.asset());
        if (lots.getOrDefault(earnedDay, 0L) < owed) {
            refunds.stream()
                    .flatMap(refund -> orders.lotsOf(refund).stream())
                    .forEach(lot -> lots.merge(lot.lastDay(), lot.amount(), Long::sum));
        }
        List<Revoke> revokes = new ArrayList<>();
        long left = owed;
        for (Day day : Stream.concat(Stream.of(earnedDay), lots.keySet().stream())
                .distinct()
                .toList()) {
            long units = Math.min(left, lots.getOrDefault(day, 0L));
            if (units > 0 && revokes.size() < MAX_REVOKED_LOTS) {
                revokes.add(new Revoke(terms.asset(), terms.holder(), idOf(earning), day, units, memo));
                left -= units;
            }
        }
        return revokes;
    }

    private Transfer transfer(SaleStep step) {
        return transfers
                .find(Objects.requireNonNull(step.transfer()))
                .filter(found -> found.state() == TransferState.FINAL)
                .orElseThrow(() -> new ProblemException(
                        WalletProblem.SALE_PENDING, "the chain has just lost this sale: wait, and try again"));
    }

    private static TransactionId idOf(Transfer transfer) {
        return Objects.requireNonNull(transfer.transaction()).id();
    }
}
