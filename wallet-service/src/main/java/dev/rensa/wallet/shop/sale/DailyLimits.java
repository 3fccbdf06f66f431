package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.Transition;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjIntConsumer;

/** What one request uses of a till's daily limits. What fails, or is undone on the sale's day, is free again. */
final class DailyLimits {

    private record Claim(SaleStore.Tally tally, long units, long limit, long freed) {}

    private final SaleStore store;
    private final Seller seller;
    private final AssetDefinition asset;
    private final Day day;
    private final List<Claim> claims = new ArrayList<>();

    DailyLimits(SaleStore store, Seller seller, AssetDefinition asset, Day day) {
        this.store = store;
        this.seller = seller;
        this.asset = asset;
        this.day = day;
    }

    DailyLimits ofSale(long spent, long earned) {
        return claim(LimitKind.CHARGE, spent).claim(LimitKind.EARN, earned);
    }

    /** Undoing a sale of the same day is not limited, because that sale has counted. */
    DailyLimits ofRefund(Sale.Terms sale, long refunded, long takenBack) {
        return sale.day().equals(day) ? this : claim(LimitKind.REFUND, refunded).claim(LimitKind.REVOKE, takenBack);
    }

    /**
     * What a refund from the ledger uses of the limits of its sale's till. The ledger does not show whether that till or
     * an administrator has ordered it.
     *
     * @param memo empty if no till's request has caused it
     */
    static Map<SaleStore.Tally, Long> ofForgotten(Sale sale, SaleRefund found, Optional<RefundMemo> memo) {
        Sale.Terms terms = sale.terms();
        Seller till = new Seller(terms.shop(), terms.till(), List.of(), Transition.WALLET);
        boolean isUncounted = memo.filter(it -> !it.settles())
                .filter(it -> sale.refund(it.id())
                        .filter(request -> request.origin().forgottenTransaction() == null)
                        .isEmpty())
                .isPresent();
        return isUncounted && till.isTill() && !terms.day().equals(found.day())
                ? Map.of(
                        new SaleStore.Tally(till, terms.asset(), found.day(), LimitKind.REFUND),
                        found.refunded(),
                        new SaleStore.Tally(till, terms.asset(), found.day(), LimitKind.REVOKE),
                        found.takenBack() + Math.max(0, found.owed()))
                : Map.of();
    }

    /** Refuses early, because a refusal in the writer's commit makes the writer reload its state. */
    private DailyLimits claim(LimitKind kind, long units) {
        if (seller.isTill() && units > 0) {
            SaleStore.Tally tally = new SaleStore.Tally(seller, asset.id(), day, kind);
            long limit = kind.limitIn(seller.allowance(asset.symbol()));
            long used = store.used(tally);
            // The day's sum only grows. What is free again is read when the limit is reached.
            long freed = units > limit - used ? Math.min(store.freed(tally), Long.MAX_VALUE - limit) : 0;
            Claim claim = new Claim(tally, units, limit, Math.min(freed, used));
            if (units > limit - used + claim.freed()) {
                throw refusal(claim);
            }
            claims.add(claim);
        }
        return this;
    }

    /** Counts the amounts in the transaction that accepts the request. */
    void count() {
        countAll(store, List.of(this), (refusal, _) -> {
            throw refusal;
        });
    }

    /** The same for several requests. Each refusal comes with the index of its request. */
    static void countAll(SaleStore store, List<DailyLimits> all, ObjIntConsumer<TransferRefusedException> refused) {
        Iterator<Boolean> counted = store.useAll(all.stream()
                        .flatMap(limits -> limits.claims.stream())
                        .map(claim -> new SaleStore.Use(claim.tally(), claim.units(), claim.limit() + claim.freed()))
                        .toList())
                .iterator();
        for (int index = 0; index < all.size(); index++) {
            DailyLimits limits = all.get(index);
            for (Claim claim : limits.claims) {
                if (!counted.next()) {
                    refused.accept(limits.refusal(claim), index);
                }
            }
        }
    }

    private TransferRefusedException refusal(Claim claim) {
        String verb = switch (claim.tally().kind()) {
            case CHARGE -> "charged";
            case EARN -> "given";
            case REFUND -> "refunded";
            case REVOKE -> "taken back";
        };
        return new TransferRefusedException(
                WalletProblem.TILL_LIMIT,
                "this till has " + verb + " " + asset.format(store.used(claim.tally()) - claim.freed())
                        + " today, and " + asset.format(claim.units()) + " more would exceed its daily limit of "
                        + asset.format(claim.limit()) + ": ask an administrator for a key with a higher limit");
    }
}
