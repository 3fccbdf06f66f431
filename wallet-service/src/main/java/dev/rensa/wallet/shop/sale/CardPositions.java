package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Reversal;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.asset.LotSums;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.shop.sale.RefundStore.Holding;
import dev.rensa.wallet.shop.sale.SaleRefund.Effect;
import dev.rensa.wallet.shop.sale.SaleRefund.Origin;
import dev.rensa.wallet.shop.sale.SaleRefund.Rest;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferStore;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads what the next refund of a card depends on, and plans it. Thread-safe. */
@Singleton
public final class CardPositions {

    private final SaleStore sales;
    private final RefundStore store;
    private final LedgerRefunds ledger;
    private final TransferStore transfers;
    private final ExpiredLots expired;
    private final Assets assets;
    private final Nodes nodes;

    public CardPositions(
            SaleStore sales,
            RefundStore store,
            LedgerRefunds ledger,
            TransferStore transfers,
            ExpiredLots expired,
            Assets assets,
            Nodes nodes) {
        this.sales = sales;
        this.store = store;
        this.ledger = ledger;
        this.transfers = transfers;
        this.expired = expired;
        this.assets = assets;
        this.nodes = nodes;
    }

    /** The refunds of all sales of a card, by the ids of those sales. */
    record History(Holding holding, Map<String, List<SaleRefund>> bySale) {

        private Stream<SaleRefund> all() {
            return bySale.values().stream().flatMap(List::stream);
        }

        int size() {
            return (int) all().count();
        }

        Optional<TransferId> awaited() {
            return all().map(SaleRefund::step)
                    .filter(SaleStep::isPending)
                    .findFirst()
                    .map(SaleStep::transfer);
        }

        /** A sale with a request that needs another transaction. */
        Optional<String> unfinished() {
            return salesWith(rows -> SaleRefund.byRequest(rows).stream().anyMatch(SaleRefund::isUnfinished))
                    .findFirst();
        }

        List<String> owing() {
            return salesWith(rows -> Effect.sum(rows.stream()).owed() > 0).toList();
        }

        private Stream<String> salesWith(Predicate<List<SaleRefund>> condition) {
            return bySale.entrySet().stream()
                    .filter(each -> condition.test(each.getValue()))
                    .map(Map.Entry::getKey);
        }
    }

    /** Follows recoveries to the account that has the card's points now. Its debts move there too. */
    History history(Holding first) {
        Set<PublicKey> passed = new HashSet<>();
        Holding holding = first;
        while (passed.add(holding.account())) {
            Optional<RefundStore.Successor> next = store.successor(holding).filter(it -> !it.isOutdated());
            if (next.isPresent() && next.get().isMoving()) {
                throw new ProblemException(WalletProblem.BUSY, "a recovery is moving this card's points: try again");
            }
            if (next.isPresent() && isFrozen(holding)) {
                store.move(holding, next.get().account());
                holding = holding.in(next.get().account());
            }
        }
        return new History(holding, store.refunds(holding));
    }

    private boolean isFrozen(Holding holding) {
        return Assets.standing(assets.lots(holding.account(), holding.asset()), holding.asset())
                .frozen();
    }

    /**
     * An open transfer whose result the next plan needs: a reversal for this card, or a payment from it. Call this before
     * the ledger is read, so that a transfer which is mined meanwhile counts.
     */
    Optional<TransferId> awaited(History card, PublicKey issuer) {
        Holding holding = card.holding();
        Set<PublicKey> senders = Set.copyOf(List.of(issuer, holding.account()));
        return card.awaited()
                .or(() -> transfers.open(holding.network(), senders).stream()
                        .filter(open ->
                                open.paidOperations().stream().anyMatch(each -> concerns(each, open.sender(), holding)))
                        .map(Transfer::id)
                        .findFirst());
    }

    private static boolean concerns(AssetOperation operation, PublicKey sender, Holding holding) {
        PublicKey account = operation instanceof Reversal ? OperationList.counterparty(operation, sender) : sender;
        return operation.asset().equals(holding.asset()) && account.equals(holding.account());
    }

    /** The sales for which a card owes points, the oldest first. */
    List<Sale> debtors(History card) {
        return card.owing().stream()
                .map(id -> sales.find(id).orElseThrow())
                .filter(sale -> sale.earning().isFinal() && sale.owed() > 0)
                .toList();
    }

    /** Plans the next transaction for a sale. It also settles the card's other debts as far as it can. */
    RefundPlanner.Plan plan(History card, Sale sale, SaleRefund blank, long leastHeight, long maxUnits) {
        Holding holding = card.holding();
        AssetDefinition asset = assets.definition(holding.asset());
        SaleTransfers own = SaleTransfers.of(sale, transfers);
        LotsView view = assets.lots(holding.account(), asset.id(), Math.max(leastHeight, lastHeight(card, own)));
        Day today = asset.dayAt(view.timeMillis());
        Effect sums = Effect.sum(card.all());
        Rest rest = blank.origin().rest();
        long forgiven = asset.is(AssetFlag.CONTROLLABLE) ? 0 : rest.earned();
        Day earnedDay = own.earnedDay();
        if (forgiven < rest.earned() && earnedDay.isBefore(today)) {
            List<SaleRefund> refunds = card.all().toList();
            forgiven = expired.unspent(route(sale, holding), forgivenRoutes(card, earnedDay), asset, earnedDay, refunds)
                    .map(units -> Math.clamp(units + sums.lapsed().get(earnedDay), 0, rest.earned()))
                    .orElse(rest.earned());
        }
        Map.Entry<TransactionId, LotSums> spent = nextSpending(asset.id(), own, rest.spent());
        RefundPlanner.Wish wish = new RefundPlanner.Wish(
                new RefundPlanner.Claim(sale, blank, own.earningId()),
                spent.getKey(),
                spent.getValue(),
                LotSums.of(earnedDay, rest.earned() - forgiven),
                LotSums.of(earnedDay, forgiven));
        List<RefundPlanner.Claim> others = debtors(card).stream()
                .filter(each -> !each.terms().id().equals(sale.terms().id()))
                .map(each -> new RefundPlanner.Claim(
                        each,
                        settlement(each, blank.day(), blank.atMillis()),
                        SaleTransfers.of(each, transfers).earningId()))
                .toList();
        LotSums held = new LotSums(Assets.unexpired(view, asset.id()));
        LotSums shift = ledger.shiftFor(card.bySale(), sale, own);
        var position = new RefundPlanner.Position(asset, holding.account(), today, held, shift);
        return new RefundPlanner(position, wish, others)
                .plan(nodes.requireNetwork().maxTransactionBytes(), maxUnits);
    }

    static SaleRefund settlement(Sale debtor, Day day, long atMillis) {
        String id = SaleRefund.unusedId(debtor);
        return SaleRefund.blank(id, day, atMillis, null, Origin.of(id, Rest.NONE));
    }

    /** The lots must include the sale and the card's last refund. */
    private long lastHeight(History card, SaleTransfers own) {
        Optional<Transfer> last = card.all()
                .filter(each -> each.step().isFinal() && each.step().transfer() != null)
                .max(Comparator.comparingLong(SaleRefund::atMillis))
                .map(each -> each.step().transfer())
                .flatMap(transfers::find);
        return Stream.concat(own.all().stream(), last.stream())
                .mapToLong(each -> Objects.requireNonNullElse(each.height(), 0L))
                .max()
                .orElse(0);
    }

    /** The last spending has the latest lots, so it returns first. */
    private Map.Entry<TransactionId, LotSums> nextSpending(AssetId asset, SaleTransfers own, long units) {
        if (units == 0) {
            return Map.entry(TransactionId.ZERO, LotSums.NONE);
        }
        return own.spendings().reversed().stream()
                .map(each -> Map.entry(
                        SaleTransfers.idOf(each), ledger.unrefunded(asset, each).latest(units)))
                .filter(each -> each.getValue().total() > 0)
                .findFirst()
                .orElseThrow(() -> new ProblemException(
                        WalletProblem.REFUND_ABOVE_SALE, "the issuer has refunded this sale meanwhile"));
    }

    /** The routes of the sales for which points of a lot were forgiven before. */
    private List<ExpiredLots.Route> forgivenRoutes(History card, Day lot) {
        return card.salesWith(rows -> Effect.sum(rows.stream()).lapsed().get(lot) < 0)
                .map(id -> route(sales.find(id).orElseThrow(), card.holding()))
                .toList();
    }

    /** The accounts that recoveries have given a sale's card, up to its present one. */
    private ExpiredLots.Route route(Sale sale, Holding present) {
        List<PublicKey> passed = new ArrayList<>(List.of(sale.terms().holder()));
        while (!passed.contains(present.account())) {
            passed.add(store.successor(present.in(passed.getLast()))
                    .map(RefundStore.Successor::account)
                    .filter(next -> !passed.contains(next))
                    .orElse(present.account()));
        }
        PublicKey forwardedTo = SaleTransfers.of(sale, transfers).forwardedTo();
        return new ExpiredLots.Route(sale.terms(), passed.subList(1, passed.size()), forwardedTo);
    }
}
