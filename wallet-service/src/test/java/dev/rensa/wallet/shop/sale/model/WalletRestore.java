package dev.rensa.wallet.shop.sale.model;

import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.shop.sale.SaleRefund;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The wallet's database goes back once to a snapshot, which may have been taken in the middle of payments. */
final class WalletRestore {

    private final Town town;
    private final Cashiers cashiers;
    private final ShopDays days;
    private final Office office;

    private final long since;
    private final int knownPurchases;
    private final int knownPayments;

    WalletRestore(Town town, Cashiers cashiers, ShopDays days, Office office) {
        this.town = town;
        this.cashiers = cashiers;
        this.days = days;
        this.office = office;
        since = town.chain.timeMillis();
        knownPurchases = cashiers.purchases.size();
        knownPayments = office.payments.size();
    }

    /**
     * Plays the time from the snapshot until all clients have repeated their requests.
     *
     * @param trade what the wallet will forget
     * @param ledgerStays false if the ledger will lose this time too. The wallet can then pay again only what has not
     *     expired and was repeated, so no day passes and no request changes its content
     */
    void play(Runnable trade, boolean ledgerStays) {
        cashiers.sentRefunds.clear();
        Path snapshot = takeSnapshot();
        long height = town.chain.height();
        cashiers.settle();
        Optional<Shopper> newcomer = town.oneIn(3) ? Optional.of(cashiers.enrol()) : Optional.empty();
        newcomer.ifPresent(it -> cashiers.sell(List.of(cashiers.anyPurchase(it))));
        Optional<Mnemonic> words = town.oneIn(3) ? Optional.of(office.openWallet()) : Optional.empty();
        trade.run();
        town.openIn(ledgerStays ? town.random.nextInt(2) : 0);
        List<Purchase> unanswered = leaveUnanswered();
        boolean isLate = town.oneIn(2);
        if (isLate) {
            town.mine();
            town.pass(ShopFaults.LONG);
            town.mine();
        }

        boolean isStale = town.oneIn(3);
        if (isStale) {
            town.freezeFirstNode(height, town.random.nextInt(2, 8));
        }
        town.startFrom(snapshot);
        newcomer.ifPresent(this::enrolAgain);
        words.ifPresent(this::importWords);
        List<Purchase> forgotten = cashiers.purchases.values().stream()
                .skip(knownPurchases)
                .filter(it -> it.answer == Purchase.Answer.PAID)
                .toList();
        if (isStale && town.oneIn(2)) {
            payBeforeRepetitions();
        }
        EarlyClients early = new EarlyClients(town, cashiers, days, office);
        Consumer<Payment> repetition = ledgerStays ? office::repeatOrAlter : office::send;
        office.after(knownPayments).forEach(each -> early.add(() -> repetition.accept(each)));
        early.add(() -> office.pay().mayFail = isStale);
        early.add(() -> forgotten.forEach(cashiers::lookUp));
        early.add(() -> forgotten.stream().filter(_ -> town.oneIn(2)).forEach(cashiers::repeat));
        if (unanswered.isEmpty()) {
            early.addSaleAndUndo();
        }
        early.add(() -> unanswered.forEach(cashiers::repeat));
        early.arrive();
        unanswered.forEach(cashiers::repeat);
        town.awaitNodes();
        repeatEverything(forgotten);
        early.settle();
    }

    private Path takeSnapshot() {
        if (town.oneIn(3)) {
            days.queue().forEach(cashiers::charge);
            office.pay();
            if (town.oneIn(3)) {
                town.mine();
                town.work();
            }
        }
        return town.snapshot();
    }

    /** Returns the sales whose tills still wait when the wallet stops. */
    private List<Purchase> leaveUnanswered() {
        List<Purchase> unanswered = town.oneIn(3) ? days.queue() : List.of();
        unanswered.forEach(cashiers::charge);
        town.mine();
        if (town.oneIn(2)) {
            town.work();
        }
        if (town.oneIn(3)) {
            office.pay();
        }
        return unanswered;
    }

    /** A new payment takes the nonce that a stale node calls free, so the repetitions would get later ones. */
    private void payBeforeRepetitions() {
        List<Payment> forgotten = office.after(knownPayments);
        town.work();
        office.pay().mayFail = true;
        forgotten.forEach(office::send);
    }

    private void repeatEverything(List<Purchase> forgotten) {
        boolean areBack = town.runUntil(() -> forgotten.stream().allMatch(this::isKnown) && areRefundsKnown());
        town.require(BusinessRule.RESTORE_STRANDS_NOBODY, areBack, "the wallet lacks refunds or some of", forgotten);
        // A till that sends a return again must change nothing.
        for (Runnable refund : cashiers.sentRefunds) {
            if (town.oneIn(2)) {
                refund.run();
                cashiers.await();
            }
        }
        forgotten.forEach(cashiers::repeat);
        office.after(knownPayments).forEach(office::send);
    }

    private void importWords(Mnemonic words) {
        if (town.oneIn(2)) {
            town.runUntil(() -> true);
        }
        town.trace("the company's recovery words are imported");
        town.service.payments.importWords(town.nextName("company"), words);
    }

    private void enrolAgain(Shopper shopper) {
        Account account = town.answerTo(() -> town.service.enrol(shopper.reference));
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

    private boolean areRefundsKnown() {
        return town.ledger.between(since, Long.MAX_VALUE).stream()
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
}
