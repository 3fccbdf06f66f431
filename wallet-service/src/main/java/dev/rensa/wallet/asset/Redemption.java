package dev.rensa.wallet.asset;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * What one transaction has redeemed of an asset at one shop.
 *
 * @param lots the amounts by their last days
 */
public record Redemption(
        AssetId asset, TransactionId id, PublicKey payer, long nonce, PublicKey shop, NavigableMap<Day, Long> lots) {

    /** The redemptions of an asset in a transaction, one for each shop. */
    public static List<Redemption> in(Transaction transaction, AssetId asset) {
        Map<PublicKey, NavigableMap<Day, Long>> byShop = new HashMap<>();
        for (AssetOperation operation :
                transaction instanceof AssetTransaction it ? it.operations() : List.<AssetOperation>of()) {
            if (operation instanceof Redeem redeem && redeem.asset().equals(asset)) {
                byShop.computeIfAbsent(redeem.shop(), _ -> new TreeMap<>())
                        .merge(redeem.lastDay(), redeem.amount(), Math::addExact);
            }
        }
        return byShop.entrySet().stream()
                .map(each -> new Redemption(
                        asset,
                        transaction.id(),
                        transaction.sender(),
                        transaction.nonce(),
                        each.getKey(),
                        each.getValue()))
                .toList();
    }

    public long amount() {
        return lots.values().stream().mapToLong(Long::longValue).sum();
    }

    /**
     * Divides a refund among the lots. The latest come back first, because a smaller sale would not have used them. The
     * earliest lot also takes what exceeds the sale, so that the writer decides alone whether that is too much.
     *
     * @param left what is not refunded yet
     * @return in the order of their last days
     */
    public List<Refund> divide(Refund refund, long left) {
        List<Refund> parts = new ArrayList<>();
        long returned = amount() - left;
        long rest = refund.amount();
        for (Map.Entry<Day, Long> lot : lots.descendingMap().entrySet()) {
            long skipped = Math.min(returned, lot.getValue());
            long taken = lot.getKey().equals(lots.firstKey()) ? rest : Math.min(rest, lot.getValue() - skipped);
            if (taken > 0) {
                parts.addFirst(part(refund, lot.getKey(), taken));
            }
            returned -= skipped;
            rest -= taken;
        }
        return parts;
    }

    /**
     * Gives the parts of a refund whose lots have expired today as their last day. The shop's sum is then corrected, and
     * returning goods renews nothing.
     */
    public static List<Refund> living(List<Refund> parts, Day today) {
        NavigableMap<Day, Long> amounts = new TreeMap<>();
        parts.forEach(part ->
                amounts.merge(part.lastDay().isBefore(today) ? today : part.lastDay(), part.amount(), Math::addExact));
        return amounts.entrySet().stream()
                .map(lot -> part(parts.getFirst(), lot.getKey(), lot.getValue()))
                .toList();
    }

    private static Refund part(Refund whole, Day lastDay, long amount) {
        return new Refund(whole.asset(), whole.recipient(), whole.shop(), whole.sale(), lastDay, amount, whole.memo());
    }
}
