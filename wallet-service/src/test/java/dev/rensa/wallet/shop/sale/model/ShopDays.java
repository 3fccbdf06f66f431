package dev.rensa.wallet.shop.sale.model;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation.HandOver;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.policy.AssetLimits;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.shop.order.AssetOrders;
import dev.rensa.wallet.shop.sale.Seller;
import dev.rensa.wallet.store.JdbcPolicyStore;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What customers, cashiers and the issuer do while all machines work. */
record ShopDays(Town town, Cashiers cashiers) {

    /** The memo of the issuer's own operations. */
    private static final String BY_HAND = "manual";

    Shopper anybody() {
        return town.pick(cashiers.shoppers);
    }

    /** Purchases of up to three different customers. */
    List<Purchase> queue() {
        if (town.oneIn(2)) {
            return rush();
        }
        return Stream.of(anybody(), anybody(), anybody())
                .distinct()
                .map(cashiers::anyPurchase)
                .toList();
    }

    /** Each customer spends a little and earns, so that the earnings share a transaction. */
    private List<Purchase> rush() {
        return town.shuffled(cashiers.shoppers).stream()
                .limit(3)
                .map(each -> cashiers.purchase(
                        town.pick(cashiers.tills), each, Math.min(9, town.balance(each)), town.random.nextLong(1, 500)))
                .toList();
    }

    /** All customers have points on the first day. */
    void open() {
        List<Purchase> first = rush();
        cashiers.sell(first);
        long issues = first.stream()
                .flatMap(each -> town.ledger.first(each, OperationKind.ISSUE).stream())
                .map(LedgerOracle.Line::transaction)
                .distinct()
                .count();
        town.require(BusinessRule.PROMISED_POINTS_ARRIVE, issues == 1, first, "earn with", issues, "transactions");
    }

    /** Half of them are among the latest, and the others may be years old. */
    Optional<Purchase> earlier(Predicate<Purchase> filter) {
        List<Purchase> all = cashiers.purchases.values().stream().filter(filter).toList();
        int from = town.oneIn(2) ? Math.max(0, all.size() - 6) : 0;
        return all.isEmpty() ? Optional.empty() : Optional.of(town.pick(all.subList(from, all.size())));
    }

    void trade() {
        if (town.oneIn(3)) {
            earlier(Purchase::isReturnable).ifPresent(cashiers::undoSome);
            cashiers.settle();
        } else {
            cashiers.sell(queue());
        }
    }

    /** One till takes goods back while another one charges the same card, or takes other goods back. */
    void useTwoTills() {
        earlier(Purchase::isReturnable).ifPresent(first -> {
            Purchase sale = cashiers.anyPurchase(first.shopper);
            List<Runnable> requests = new ArrayList<>(List.of(
                    () -> cashiers.undoSome(first),
                    () -> cashiers.offer(sale, sale.till),
                    () -> earlier(it -> it.isReturnable() && it.shopper.equals(first.shopper) && !it.equals(first))
                            .ifPresent(cashiers::undoSome)));
            Collections.shuffle(requests, town.random);
            requests.forEach(Runnable::run);
            cashiers.settle();
        });
    }

    /** One customer buys and returns in turn, so that purchases are paid with each other's points. */
    Shopper buyAndReturn(int maxDaysBetween) {
        Shopper shopper = anybody();
        for (int step = 0; step < 5; step++) {
            if (step < 2 || town.oneIn(3)) {
                cashiers.sell(List.of(cashiers.anyPurchase(shopper)));
            } else {
                earlier(it -> it.isReturnable() && it.shopper.equals(shopper)).ifPresent(cashiers::undoSome);
                cashiers.settle();
            }
            if (maxDaysBetween > 0 && town.oneIn(2)) {
                town.openIn(town.random.nextInt(maxDaysBetween) + 1);
            }
        }
        return shopper;
    }

    void repeatOrder() {
        earlier(it -> it.answer == Purchase.Answer.PAID).ifPresent(cashiers::repeat);
        cashiers.settle();
    }

    /** Gives points outside any sale, as a campaign or a move from another system does. */
    void give(Shopper shopper, int lots) {
        town.trace(shopper, "gets", lots, "lots");
        int first = town.pick(List.of(0, 3, 200));
        List<Issue> issues = IntStream.range(first, first + lots)
                .mapToObj(days ->
                        issue(shopper.account.key(), town.inDays(days), town.random.nextLong(1, 9 + 400 / lots)))
                .toList();
        issues.forEach(issue -> shopper.ownLots.merge(issue.lastDay(), issue.amount(), Long::sum));
        issues.stream().gather(Gatherers.windowFixed(80)).forEach(some -> town.asIssuer(some.toArray(Issue[]::new)));
        cashiers.awaitDebts(shopper);
    }

    private Issue issue(PublicKey holder, Day lastDay, long units) {
        return new Issue(town.points.id(), holder, lastDay, units, BY_HAND);
    }

    void returnEverything(Shopper shopper) {
        town.trace(shopper, "returns everything");
        List<Purchase> left = town.shuffled(shopper.purchases);
        for (Purchase purchase : left) {
            if (purchase.isReturnable()) {
                cashiers.undo(purchase);
                cashiers.settle();
            }
        }
        Day today = town.today();
        NavigableMap<Day, Long> lots = town.lots(shopper).tailMap(today, true);
        Object[] facts = {shopper, "has", lots, "in the place of", shopper.ownLots.tailMap(today)};
        boolean hasGained = lots.keySet().stream()
                .anyMatch(day -> LedgerOracle.validOn(day, lots) > LedgerOracle.validOn(day, shopper.ownLots));
        town.require(BusinessRule.UNDO_GAINS_NOTHING, !hasGained, facts);
        boolean hasExpired = left.stream()
                .flatMap(each -> town.ledger.of(each).stream())
                .anyMatch(line -> line.operation().lastDay().isBefore(today));
        boolean hasLost = town.balance(shopper) < LedgerOracle.validOn(today, shopper.ownLots);
        town.require(BusinessRule.UNDO_IS_EXACT, hasExpired || !hasLost, facts);
        shopper.purchases.removeIf(each -> cashiers.owed(each) == 0);
        town.require(BusinessRule.UNDO_IS_EXACT, shopper.purchases.isEmpty(), "debts remain of", shopper.purchases);
        shopper.ownLots.clear();
        shopper.ownLots.putAll(lots);
    }

    /** The issuer undoes a sale with operations of its own, and a cashier presses Undo later. */
    void undoByHand() {
        Shopper shopper = anybody();
        Purchase purchase =
                cashiers.purchase(town.pick(cashiers.tills), shopper, Math.min(40, town.balance(shopper)), 30);
        Stream<Purchase> other =
                Stream.of(anybody()).filter(it -> !it.equals(shopper)).map(cashiers::anyPurchase);
        cashiers.sell(Stream.concat(Stream.of(purchase), other).toList());
        Optional<LedgerOracle.Line> spending = town.ledger.first(purchase, OperationKind.REDEEM);
        Optional<LedgerOracle.Line> earning = town.ledger.first(purchase, OperationKind.ISSUE);
        if (spending.isEmpty() || earning.isEmpty()) {
            return;
        }
        AssetId asset = town.points.id();
        PublicKey holder = shopper.account.key();
        TransactionId named = town.pick(List.of(spending.get(), earning.get())).transaction();
        purchase.returned = town.oneIn(2) ? purchase.spent : Math.ceilDiv(purchase.spent, 2);
        purchase.hasReturns = true;
        town.asIssuer(
                AssetOrders.refund(
                        asset, spending.get().transaction(), purchase.till.shop(), holder, purchase.returned, BY_HAND),
                new Revoke(asset, holder, named, earning.get().operation().lastDay(), purchase.earned, BY_HAND));
        town.openIn(1);
        if (town.oneIn(2)) {
            cashiers.undo(purchase);
        }
        cashiers.settle();
    }

    void mistype() {
        Seller till = cashiers.tills.getFirst();
        Seller limited = cashiers.key(till.shop(), till.till(), 1_000_000);
        Shopper shopper = anybody();
        for (int attempt = 0; attempt < 2; attempt++) {
            Purchase typo = cashiers.purchase(till, shopper, 0, 900_000);
            Optional<String> refusal = cashiers.offer(typo, limited);
            town.require(BusinessRule.UNDO_FREES_THE_LIMIT, refusal.isEmpty(), typo, "gets", refusal);
            cashiers.settle();
            Purchase excess = cashiers.purchase(till, shopper, 0, 200_000);
            boolean isRefused = cashiers.offer(excess, limited).equals(Optional.of("till-limit"));
            town.require(BusinessRule.UNDO_FREES_THE_LIMIT, isRefused, excess, "passes the limit");
            cashiers.undo(typo);
            cashiers.settle();
        }
    }

    /** The issuer's daily limit is reached before some sales, or between their spending and their earning. */
    void limitIssuer() {
        JdbcPolicyStore policies = new JdbcPolicyStore(town.service.shop.wallet.database());
        String wallet = town.issuer.wallet().value();
        AssetLimits limits = new AssetLimits(town.points, null, town.random.nextLong(1, 400), null);
        sellAround(() -> policies.save(wallet, Policy.NONE.withAssets(List.of(limits))));
        policies.save(wallet, Policy.NONE);
        cashiers.settle();
    }

    void reachCap() {
        PublicKey reserve = PublicKey.fromHex("44".repeat(32));
        long units = Town.CAP - town.ledger.outstanding(town.today()) - town.random.nextInt(200);
        town.asIssuer(issue(reserve, Day.NEVER, units));
        sellAround(() -> {});
        TransactionId issue = town.ledger.between(0, Long.MAX_VALUE).reversed().stream()
                .filter(line -> line.holder().equals(reserve))
                .findFirst()
                .orElseThrow()
                .transaction();
        town.asIssuer(new Revoke(town.points.id(), reserve, issue, Day.NEVER, units, BY_HAND));
        cashiers.settle();
    }

    /** The new issuer is another wallet of this service. Sales may be under way. */
    void handOver() {
        Account next = town.service
                .createWallet(town.nextName("issuer"))
                .wallet()
                .accounts()
                .getFirst();
        town.trace("the issuer hands over");
        sellAround(() -> town.order(new HandOver(town.points.id(), next.key(), BY_HAND)));
        town.issuer = next;
        cashiers.settle();
    }

    /** These sales may be refused or fail, but only as a whole. */
    private void sellAround(Runnable obstacle) {
        List<Runnable> steps = new ArrayList<>(List.of(obstacle));
        queue().forEach(purchase -> steps.add(() -> cashiers.offer(purchase, purchase.till)));
        Collections.shuffle(steps, town.random);
        steps.forEach(Runnable::run);
        town.runUntil(() -> true);
    }

    /** Midnight comes between a request and its block, or between the spending and the earning. */
    void tradeAtMidnight() {
        LocalDate today = town.today().date().orElseThrow();
        Day last = Day.of(town.oneIn(2) ? today : today.withDayOfMonth(today.lengthOfMonth()));
        town.skipTo(town.points.endMillis(last) - 8_000);
        if (town.oneIn(3)) {
            earlier(Purchase::isReturnable).ifPresent(cashiers::undoSome);
        } else {
            queue().forEach(cashiers::charge);
        }
        town.pass(Duration.ofSeconds(town.random.nextInt(6)));
        cashiers.settle();
    }
}
