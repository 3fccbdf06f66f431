package dev.rensa.wallet.shop.sale.model;

import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.transaction.OperationKind;
import java.time.Duration;
import java.util.List;

/** Outages and crashes while the shops are open. */
record ShopFaults(Town town, Cashiers cashiers, ShopDays days, Office office) {

    /** After this time, the customer has certainly left. */
    static final Duration LONG = Duration.ofMinutes(10);

    /** The validators stop, or the nodes are unreachable, while sales are at any of their steps. */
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
        town.trace(isUnreachable ? "the nodes are unreachable" : "the validators stop");
        town.nodes.forEach(node -> node.fake().setDown(isUnreachable));
        town.pass(isLong ? LONG : Duration.ofSeconds(20));
        if (isLong) {
            StandstillView cause = StandstillView.of(StandstillCode.VALIDATORS_MISSING, "too few validators");
            town.nodes.forEach(node -> node.fake().setStandstill(cause));
            town.work();
            Purchase late = cashiers.purchase(town.pick(cashiers.tills), days.anybody(), 0, 5);
            boolean isRefused = cashiers.offer(late, late.till).isPresent();
            town.require(BusinessRule.STANDSTILL_IS_REPORTED, isRefused, late, "is accepted");
        }
        queue.stream().filter(it -> cashiers.isPending(it) && !town.oneIn(3)).forEach(cashiers::end);
        if (town.oneIn(3)) {
            town.chain.loseMempool();
        }
        town.rejoinNodes();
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
        withCrash(town.oneIn(3) ? office::paySome : days::trade);
    }

    private void withCrash(Runnable work) {
        town.service.database.dieAfter(town.random.nextInt(12));
        work.run();
        town.service.database.survive();
    }

    /** The first of two nodes fails. Often the wallet dies too, between a signature and its submission. */
    void loseFirstNode() {
        boolean walletDies = town.nodes.size() == 1 || !town.oneIn(3);
        if (walletDies) {
            town.service.stopSubmitting();
        }
        days.queue().forEach(cashiers::charge);
        Duration pause = town.pick(List.of(Duration.ofSeconds(20), LONG, Duration.ofHours(2)));
        office.pay().mayFail = pause.compareTo(LONG) > 0;
        if (town.nodes.size() > 1) {
            town.trace("the first node is down");
            town.nodes.getFirst().fake().setDown(true);
        }
        town.mine();
        town.pass(pause);
        town.mine();
        if (walletDies) {
            town.restart();
        }
        cashiers.settle();
        office.pay();
        days.trade();
        office.settle();
        town.rejoinNodes();
    }

    /** The first node loses its peers, and perhaps its latest blocks. The network pays what it has got before. */
    void staleNode() {
        long height = town.chain.height();
        if (town.oneIn(2)) {
            office.paySome();
        }
        days.queue().forEach(cashiers::charge);
        Payment before = office.pay();
        town.freezeFirstNode(height, town.pick(List.of(3, 3, 8, 35)));
        town.mine();
        town.pass(town.pick(List.of(Duration.ZERO, LONG, Duration.ofHours(2))));
        if (town.oneIn(2)) {
            town.restart();
        }
        town.work();
        office.pay().mayFail = true;
        office.send(before);
        town.awaitNodes();
        cashiers.settle();
        office.settle();
    }
}
