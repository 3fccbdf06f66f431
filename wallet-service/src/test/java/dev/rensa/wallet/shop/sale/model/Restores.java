package dev.rensa.wallet.shop.sale.model;

import dev.rensa.protocol.block.Block;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The wallet's database, the ledger or both go back to a backup. Clients do not wait for the wallet to recover. */
record Restores(Town town, Cashiers cashiers, ShopDays days, Office office) {

    void ofWallet() {
        ofWallet(() -> tradeAWhile(2), true);
    }

    void ofLedger() {
        ofLedger(() -> tradeAWhile(0));
    }

    /** The wallet pays lost payments again, and then forgets both the payments and their repetitions. */
    void ofLedgerThenWallet() {
        ofWallet(this::ofLedger, true);
    }

    /** The ledger loses payments that the wallet knows only because it has found them there. */
    void ofWalletThenLedger() {
        ofLedger(() -> ofWallet(() -> tradeAWhile(0), false));
    }

    /** Both go back at once, to different moments. What neither has is paid when its client repeats it. */
    void ofBoth() {
        int known = office.payments.size();
        boolean isLedgerOlder = town.oneIn(2);
        long firstHeight = town.chain.height();
        Optional<Path> older = isLedgerOlder ? Optional.empty() : Optional.of(town.snapshot());
        office.paySome();
        long height = isLedgerOlder ? firstHeight : town.chain.height();
        Path snapshot = older.orElseGet(town::snapshot);
        int kept = office.payments.size();
        office.paySome();

        office.after(kept).forEach(each -> each.wasFinal = false);
        town.restoreLedger(height, ShopFaults.LONG);
        town.startFrom(snapshot);
        town.shuffled(office.after(known)).forEach(office::repeatOrAlter);
        office.settle();
    }

    private void ofWallet(Runnable trade, boolean ledgerStays) {
        new WalletRestore(town, cashiers, days, office).play(trade, ledgerStays);
    }

    /** The wallet pays again what it has reported as final. */
    private void ofLedger(Runnable trade) {
        long start = town.chain.height();
        int known = office.payments.size();
        trade.run();
        long height = Math.max(start, heightOfForgottenRefunds());
        List<String> lost = town.ledger.above(height).stream()
                .map(LedgerOracle.Entry::request)
                .toList();
        lost.stream()
                .flatMap(order -> Stream.ofNullable(cashiers.purchases.get(order)))
                .forEach(cashiers::watch);
        office.after(known).forEach(office::watch);

        long formerHeight = town.chain.height();
        town.restoreLedger(height, town.pick(List.of(Duration.ofSeconds(10), ShopFaults.LONG)));
        if (town.oneIn(3)) {
            town.restart();
        }
        town.work();
        EarlyClients early = new EarlyClients(town, cashiers, days, office);
        early.addSaleAndUndo();
        early.add(office::pay);
        office.after(known).forEach(each -> early.add(() -> office.repeatOrAlter(each)));
        early.arrive();
        town.runUntil(() ->
                town.chain.height() > formerHeight || town.ledger.above(height).size() >= lost.size());
        early.settle();
        checkOrder(lost, town.ledger.above(height));
    }

    /**
     * The ledger keeps the blocks up to this one. That is a known limit of the wallet: a refund that it has only found
     * in a block has no transfer, so it ends as {@code payment-lost} and is not paid again.
     */
    private long heightOfForgottenRefunds() {
        return cashiers.purchases.values().stream()
                .filter(purchase -> purchase.hasReturns)
                .flatMap(purchase -> town.service.find(purchase).stream())
                .flatMap(sale -> sale.refunds().stream())
                .flatMap(refund -> Stream.ofNullable(refund.origin().forgottenTransaction()))
                .flatMap(id -> town.chain.blockOf(id).stream())
                .mapToLong(Block::height)
                .max()
                .orElse(0);
    }

    private void checkOrder(List<String> lost, List<LedgerOracle.Entry> paid) {
        List<String> owed = new ArrayList<>(lost);
        List<LedgerOracle.Entry> fresh = new ArrayList<>();
        for (LedgerOracle.Entry entry : paid) {
            if (!owed.remove(entry.request())) {
                fresh.add(entry);
            } else if (!fresh.isEmpty()) {
                boolean isInTime = entry.height() == fresh.getFirst().height();
                town.require(BusinessRule.LOST_PAYMENTS_COME_FIRST, isInTime, fresh.getFirst(), "overtakes", entry);
            }
        }
    }

    private void tradeAWhile(int maxDaysBetween) {
        office.paySome();
        if (town.oneIn(2)) {
            days.buyAndReturn(maxDaysBetween);
        } else {
            days.trade();
            days.trade();
        }
    }
}
