package dev.rensa.wallet.shop.sale.model;

import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.shop.sale.SaleRefund;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Outages, crashes and restores while the shops are open. */
record ShopFaults(Town town, Cashiers cashiers, ShopDays days) {

    /** After this time, the customer has certainly left. */
    private static final Duration LONG = Duration.ofMinutes(10);

    /** The validators stop, or the node is unreachable, while sales are at any of their steps. */
    void outage() {
        List<Purchase> queue = days.queue();
        queue.forEach(cashiers::charge);
        if (town.oneIn(2)) {
            town.mine();
            if (town.oneIn(2)) {
                town.work();
            }
        }
        List<Purchase> unpaid =
                queue.stream().filter(it -> town.ledger.of(it).isEmpty()).toList();
        boolean isLong = town.oneIn(2);
        boolean isUnreachable = town.oneIn(3);
        town.trace(isUnreachable ? "the node is unreachable" : "the validators stop");
        town.node.setDown(isUnreachable);
        town.pass(isLong ? LONG : Duration.ofSeconds(20));
        if (isLong) {
            town.node.setStandstill(StandstillView.of(StandstillCode.VALIDATORS_MISSING, "too few validators"));
            town.work();
            Purchase late = cashiers.purchase(town.pick(cashiers.tills), days.anybody(), 0, 5);
            boolean isRefused = cashiers.offer(late, late.till).isPresent();
            town.require(BusinessRule.STANDSTILL_IS_REPORTED, isRefused, late, "is accepted");
        }
        queue.stream().filter(it -> cashiers.isPending(it) && !town.oneIn(3)).forEach(cashiers::end);
        if (town.oneIn(3)) {
            town.chain.loseMempool();
        }
        town.node.setDown(false);
        town.node.setStandstill(null);
        if (town.oneIn(4)) {
            withCrash(cashiers::settle);
        } else {
            cashiers.settle();
        }
        for (Purchase each : unpaid) {
            boolean isLate =
                    isLong && town.ledger.first(each, OperationKind.REDEEM).isPresent();
            town.require(BusinessRule.DEADLINE_IS_SHORT, !isLate, each, "takes points after", LONG);
        }
    }

    /** The validators stop while goods are returned, perhaps for longer than any transaction is valid. */
    void outageDuringReturn() {
        days.earlier(Purchase::isReturnable).ifPresent(cashiers::undoSome);
        town.pass(town.pick(List.of(LONG, Duration.ofHours(2))));
        town.work();
        cashiers.settle();
    }

    void crash() {
        withCrash(days::trade);
    }

    private void withCrash(Runnable work) {
        town.service.database.dieAfter(town.random.nextInt(12));
        work.run();
        town.service.database.survive();
    }

    /** The wallet's database goes back to a snapshot, which may have been taken in the middle of sales. */
    void restoreWallet() {
        long since = town.chain.timeMillis();
        int purchases = cashiers.purchases.size();
        cashiers.sentRefunds.clear();
        if (town.oneIn(3)) {
            days.queue().forEach(cashiers::charge);
            if (town.oneIn(3)) {
                town.mine();
                town.work();
            }
        }
        town.trace("a snapshot is taken");
        Path snapshot = town.snapshot();
        cashiers.settle();
        Optional<Shopper> newcomer = town.oneIn(2) ? Optional.of(cashiers.enrol()) : Optional.empty();
        newcomer.ifPresent(it -> cashiers.sell(List.of(cashiers.anyPurchase(it))));
        tradeAWhile(2);
        town.openIn(town.random.nextInt(2));
        List<Purchase> unanswered = town.oneIn(3) ? days.queue() : List.of();
        unanswered.forEach(cashiers::charge);
        town.mine();
        if (town.oneIn(2)) {
            town.work();
        }

        boolean isLate = town.oneIn(2);
        if (isLate) {
            town.mine();
            town.pass(LONG);
            town.mine();
        }
        town.startFrom(snapshot);
        town.work();
        newcomer.ifPresent(this::enrolAgain);
        unanswered.forEach(cashiers::repeat);
        List<Purchase> forgotten = paidAfter(purchases);
        if (town.oneIn(2)) {
            forgotten.stream()
                    .filter(it -> (isLate || !it.hasReturns) && town.oneIn(2))
                    .forEach(cashiers::repeat);
        }
        boolean areBack = town.runUntil(() -> forgotten.stream().allMatch(this::isKnown) && areRefundsKnown(since));
        town.require(BusinessRule.RESTORE_STRANDS_NOBODY, areBack, "the wallet lacks refunds or some of", forgotten);
        // A till that sends a return again must change nothing.
        for (Runnable refund : cashiers.sentRefunds) {
            if (town.oneIn(2)) {
                refund.run();
                cashiers.await();
            }
        }
        forgotten.forEach(cashiers::repeat);
        cashiers.settle();
    }

    private void enrolAgain(Shopper shopper) {
        Account account = town.service.enrol(shopper.reference);
        boolean isSame = account.key().equals(shopper.account.key());
        town.require(BusinessRule.RESTORE_STRANDS_NOBODY, isSame, shopper, "gets another account");
        shopper.account = account;
        shopper.card = cashiers.newCard(account);
    }

    private boolean isKnown(Purchase purchase) {
        return town.service
                        .find(purchase)
                        .filter(sale -> sale.terms().earned() == purchase.earned)
                        .isPresent()
                && !cashiers.isPending(purchase);
    }

    private boolean areRefundsKnown(long sinceMillis) {
        return town.ledger.between(sinceMillis, Long.MAX_VALUE).stream()
                .flatMap(line -> Stream.ofNullable(cashiers.purchases.get(line.order())))
                .distinct()
                .allMatch(purchase -> {
                    Turnover real = Turnover.of(town.ledger.of(purchase));
                    return town.service
                            .find(purchase)
                            .filter(sale -> sale.undone(SaleRefund::refunded) == real.refunded())
                            .filter(sale -> sale.undone(SaleRefund::takenBack) == real.takenBack())
                            .isPresent();
                });
    }

    /** The ledger goes back to a backup, and the wallet pays again what it has reported as final. */
    void restoreLedger() {
        long height = town.chain.height();
        long since = town.chain.timeMillis();
        tradeAWhile(0);
        town.ledger.between(since, Long.MAX_VALUE).stream()
                .flatMap(line -> Stream.ofNullable(cashiers.purchases.get(line.order())))
                .forEach(cashiers::watch);

        town.restoreLedger(height, town.pick(List.of(Duration.ofSeconds(10), LONG)));
        town.work();
        cashiers.settle();
    }

    private void tradeAWhile(int maxDaysBetween) {
        if (town.oneIn(2)) {
            days.buyAndReturn(maxDaysBetween);
        } else {
            days.trade();
            days.trade();
        }
    }

    private List<Purchase> paidAfter(int purchases) {
        return cashiers.purchases.values().stream()
                .skip(purchases)
                .filter(it -> it.answer == Purchase.Answer.PAID)
                .toList();
    }
}
