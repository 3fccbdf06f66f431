package dev.rensa.wallet.shop.sale.model;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.wallet.access.Till;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.shop.card.CardCode;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.shop.sale.SaleRefund;
import dev.rensa.wallet.shop.sale.SaleStep;
import dev.rensa.wallet.shop.sale.Sales;
import dev.rensa.wallet.shop.sale.Seller;
import dev.rensa.wallet.shop.sale.TillRefunds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sells and undoes at the tills of three shops, and compares each answer with the ledger. */
final class Cashiers {

    final List<Seller> tills;
    final List<Shopper> shoppers = new ArrayList<>();
    final Map<String, Purchase> purchases = new LinkedHashMap<>();

    /** Each sends an accepted refund again. */
    final List<Runnable> sentRefunds = new ArrayList<>();

    private final Town town;
    private final Set<Purchase> watched = new LinkedHashSet<>();

    Cashiers(Town town) {
        this.town = town;
        PublicKey own = town.service
                .createWallet("bakery")
                .wallet()
                .accounts()
                .getFirst()
                .key();
        tills = List.of(
                key(own, "till 1", Long.MAX_VALUE),
                key(own, "till 2", Long.MAX_VALUE),
                key(partner("11"), "till 1", Long.MAX_VALUE),
                Seller.administrator(partner("22"), "local"));
        tills.stream().filter(Seller::isTill).forEach(town.service.shop::register);
    }

    private PublicKey partner(String digits) {
        PublicKey shop = PublicKey.fromHex(digits.repeat(32));
        TestWallets.watch(town.service.shop.wallet.wallets(), "partner " + digits, List.of(shop));
        return shop;
    }

    Seller key(PublicKey shop, String till, long limit) {
        return new Seller(shop, till, List.of(new Till.Allowance(town.points, limit, limit)), "key:" + till);
    }

    Shopper enrol() {
        String reference = town.nextName("customer");
        Account account = town.answerTo(() -> town.service.enrol(reference));
        Shopper shopper = new Shopper(reference, account, newCard(account));
        shoppers.add(shopper);
        return shopper;
    }

    CardCode newCard(Account account) {
        return town.service
                .shop
                .cards
                .replaceAll(account.wallet(), "desk")
                .secret()
                .code();
    }

    Purchase purchase(Seller till, Shopper shopper, long spent, long earned) {
        Purchase purchase = new Purchase(town.nextName("order"), till, shopper, spent, earned);
        purchases.put(purchase.order, purchase);
        shopper.purchases.add(purchase);
        return purchase;
    }

    /** One that spends nothing, a part or all of the balance. */
    Purchase anyPurchase(Shopper shopper) {
        long balance = town.balance(shopper);
        long spent = town.pick(List.of(0L, balance, town.random.nextLong(balance + 1), balance / 4));
        long earned = spent > 0 && town.oneIn(3) ? 0 : town.random.nextLong(1, 500);
        return purchase(town.pick(tills), shopper, spent, earned);
    }

    /** Returns the code of the refusal. */
    Optional<String> offer(Purchase purchase, Seller key) {
        return offer(purchase, key, town::refusalOf);
    }

    private Optional<String> offer(Purchase purchase, Seller key, Function<Runnable, Optional<String>> sending) {
        town.trace("charge", purchase, "at till", tills.indexOf(purchase.till));
        Optional<String> refusal = sending.apply(() -> town.service.charge(purchase, key, town.points));
        if (refusal.isPresent()) {
            purchase.answer = Purchase.Answer.REFUSED;
        }
        watch(purchase);
        return refusal;
    }

    /** A till repeats after {@code busy}. A large sale gets that once if the card's last sale has failed. */
    Purchase charge(Purchase purchase) {
        Optional<String> refusal = offer(purchase, purchase.till, town::lastingRefusalOf);
        town.require(BusinessRule.BALANCE_IS_SPENDABLE, refusal.isEmpty(), purchase, "gets", refusal);
        return purchase;
    }

    /** Sells to different customers at the same time. Nothing may keep these sales from succeeding. */
    void sell(List<Purchase> together) {
        Day day = town.today();
        ToIntFunction<Purchase> expired =
                each -> town.lots(each.shopper).headMap(day).size();
        Map<Purchase, Integer> before = new HashMap<>();
        together.forEach(each -> before.put(each, expired.applyAsInt(each)));
        together.forEach(this::charge);
        settle();
        for (Purchase each : together) {
            boolean isPaid = each.answer == Purchase.Answer.PAID;
            town.require(BusinessRule.BALANCE_IS_SPENDABLE, isPaid || day.isBefore(town.today()), each, each.answer);
            // A card gains one lot per visit, so clearing two lets the expired ones dwindle. A full transaction clears
            // none.
            int left = expired.applyAsInt(each);
            boolean isFull = town.ledger.of(each).size() >= AssetBody.MAX_OPERATIONS;
            boolean isCleared =
                    !isPaid || each.earned == 0 || isFull || left <= Math.max(0, before.getOrDefault(each, 0) - 2);
            town.require(BusinessRule.EXPIRED_LOTS_ARE_CLEARED, isCleared, each, "leaves", left, "expired lots");
        }
    }

    /** Sends the request of an accepted sale again. */
    void repeat(Purchase purchase) {
        town.trace("repeat", purchase);
        boolean isPaid = !purchase.isUndone && purchase.returned == 0;
        long yesterday = town.chain.timeMillis() - Duration.ofHours(26).toMillis();
        boolean isOld = town.ledger.of(purchase).stream().anyMatch(line -> line.atMillis() < yesterday);
        Optional<String> refusal = town.lastingRefusalOf(() -> {
            Sales.Charged again = town.service.charge(purchase, purchase.till, town.points);
            // Undoing a sale that is pending again cancels it, and the answer shows that.
            boolean succeeds =
                    !again.sale().result().isFailed() && !again.sale().cancelled();
            if (succeeds && purchase.answer == Purchase.Answer.PAID) {
                town.require(BusinessRule.SUCCESS_MEANS_PAID, isPaid, purchase, "is undone, but succeeds again");
                boolean isClear = isOld
                        ? again.repeated() && town.service.shop.sales.isOfEarlierDay(again.sale(), town.points)
                        : again.repeated() || again.sale().result().isPending();
                town.require(BusinessRule.SUCCESS_MEANS_PAID, isClear, purchase, "looks like a new sale");
            }
        });
        boolean isUntouched = isPaid && !purchase.hasReturns;
        town.require(BusinessRule.NOTHING_IS_PAID_TWICE, refusal.isEmpty() || !isUntouched, purchase, "gets", refusal);
        watch(purchase);
    }

    /** Asks once for a sale that the ledger has. */
    void lookUp(Purchase purchase) {
        town.trace("look up", purchase);
        Optional<String> refusal =
                town.firstRefusalOf(() -> town.service.shop.sales.find(purchase.till, purchase.order));
        boolean isTrue = refusal.isEmpty() || refusal.equals(Town.BUSY);
        town.require(BusinessRule.PAID_SALE_IS_KNOWN, isTrue, purchase, "gets", refusal);
    }

    /** Ends a sale that the till shows as waiting. */
    void end(Purchase purchase) {
        if (purchase.answer == Purchase.Answer.WAITING
                && refund(BusinessRule.WAITING_SALE_ENDS, purchase, TillRefunds.Part.WHOLE, null)) {
            purchase.answer = Purchase.Answer.ENDED;
        }
    }

    void undo(Purchase purchase) {
        if (purchase.isReturnable() && refund(BusinessRule.ONE_CALL_UNDOES, purchase, TillRefunds.Part.WHOLE, null)) {
            purchase.returned = purchase.spent;
            purchase.isUndone = true;
        }
    }

    /** Undoes a part or the rest. */
    void undoSome(Purchase purchase) {
        long left = purchase.spent - purchase.returned;
        if (left > 1 && town.oneIn(2)) {
            long units = town.random.nextLong(1, left);
            if (refund(
                    BusinessRule.ONE_CALL_UNDOES, purchase, new TillRefunds.Part(units, null), town.nextName("part"))) {
                purchase.returned += units;
            }
        } else if (!purchase.hasReturns && purchase.earned > 1 && town.oneIn(4)) {
            TillRefunds.Part part = new TillRefunds.Part(null, town.random.nextLong(1, purchase.earned));
            refund(BusinessRule.ONE_CALL_UNDOES, purchase, part, town.nextName("part"));
        } else {
            undo(purchase);
        }
    }

    private boolean refund(BusinessRule rule, Purchase purchase, TillRefunds.Part part, @Nullable String key) {
        BooleanSupplier request = () -> {
            town.trace("undo", purchase, part);
            Optional<String> refusal = town.refusalOf(() -> town.service.undo(purchase, part, key));
            town.require(rule, refusal.isEmpty(), "undoing", part, "of", purchase, "gets", refusal);
            purchase.hasReturns = true;
            watch(purchase);
            return refusal.isEmpty();
        };
        sentRefunds.add(() -> {
            var _ = request.getAsBoolean();
        });
        return request.getAsBoolean();
    }

    void watch(Purchase purchase) {
        watched.add(purchase);
    }

    /** Waits for the results of all requests. */
    void await() {
        boolean isDone = town.runUntil(() -> watched.stream().noneMatch(this::isPending));
        town.require(BusinessRule.WORK_ENDS, isDone, "the wallet still works on", watched);
    }

    /** Also checks them. */
    void settle() {
        await();
        for (Purchase purchase : watched) {
            if (purchase.answer == Purchase.Answer.WAITING) {
                boolean isFinal = town.service
                        .find(purchase)
                        .map(Sale::result)
                        .filter(SaleStep::isFinal)
                        .isPresent();
                purchase.answer = isFinal ? Purchase.Answer.PAID : Purchase.Answer.FAILED;
            }
            purchase.isReturnedLate |= purchase.hasReturns
                    && town.ledger
                            .first(purchase, OperationKind.ISSUE)
                            .filter(line -> line.operation().lastDay().isBefore(town.today()))
                            .isPresent();
        }
        watched.stream().map(each -> each.shopper).distinct().forEach(this::awaitDebts);
        watched.forEach(this::check);
        watched.clear();
    }

    boolean isPending(Purchase purchase) {
        return town.service.find(purchase).stream()
                .flatMap(sale -> Stream.concat(
                        Stream.of(sale.result(), sale.earning()),
                        sale.requests().stream().map(SaleRefund::step)))
                .anyMatch(SaleStep::isPending);
    }

    /** A card has points or debts, but never both for long. */
    void awaitDebts(Shopper shopper) {
        BooleanSupplier isSettled =
                () -> town.balance(shopper) == 0 || shopper.purchases.stream().allMatch(each -> owed(each) == 0);
        boolean holds = isSettled.getAsBoolean() || town.runUntil(isSettled);
        town.require(BusinessRule.DEBTS_ARE_SETTLED, holds, shopper, "has debts and", town.balance(shopper), "points");
    }

    /** The debt that the wallet reports. {@link #check} compares it with the ledger. */
    long owed(Purchase purchase) {
        return purchase.hasReturns ? town.service.find(purchase).map(Sale::owed).orElse(0L) : 0;
    }

    void check(Purchase purchase) {
        Turnover real = Turnover.of(town.ledger.of(purchase));
        long owed = owed(purchase);
        Object[] facts = {purchase, purchase.answer, "returned", purchase.returned, "owes", owed, "and has", real};
        boolean isOnce = real.spent() <= purchase.spent && real.earned() <= purchase.earned;
        town.require(BusinessRule.NOTHING_IS_PAID_TWICE, isOnce, facts);
        long staying = real.earned() - real.takenBack() - owed;
        town.require(BusinessRule.UNDO_IS_EXACT, staying >= 0 && owed >= 0, facts);
        boolean isVoid = real.spent() == real.refunded() && (staying == 0 || purchase.isReturnedLate);
        switch (purchase.answer) {
            case WAITING, REFUSED -> town.require(BusinessRule.SALE_IS_WHOLE, real.equals(Turnover.NONE), facts);
            case FAILED -> town.require(BusinessRule.SALE_IS_WHOLE, isVoid, facts);
            case ENDED -> town.require(BusinessRule.WAITING_SALE_ENDS, isVoid, facts);
            case PAID -> {
                town.require(BusinessRule.SUCCESS_MEANS_PAID, real.spent() >= purchase.spent, facts);
                town.require(BusinessRule.PROMISED_POINTS_ARRIVE, real.earned() >= purchase.earned, facts);
                town.require(BusinessRule.UNDO_IS_EXACT, real.refunded() == purchase.returned, facts);
                town.require(BusinessRule.UNDO_IS_EXACT, purchase.hasReturns || real.takenBack() == 0, facts);
                boolean isCovered = staying <= purchase.deserved() || purchase.isReturnedLate;
                town.require(BusinessRule.DEBTS_ARE_SETTLED, isCovered, facts);
            }
        }
    }
}
