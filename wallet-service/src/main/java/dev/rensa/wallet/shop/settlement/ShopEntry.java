package dev.rensa.wallet.shop.settlement;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.wallet.asset.ReceivedAssets;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A sale or a refund at a shop, with all its lots.
 *
 * @param payment the id of the received payment
 * @param position of the transaction in its block
 * @param refunds the sale that a refund names; null for a sale
 * @param customer who has paid the sale, or gets the refund
 * @param amount in units of the asset; negative for a refund
 */
public record ShopEntry(
        Hash payment,
        TransactionId transaction,
        long height,
        int position,
        long atMillis,
        @Nullable TransactionId refunds,
        PublicKey customer,
        String memo,
        long amount) {

    private record Purpose(@Nullable TransactionId refunds, PublicKey customer, String memo) {}

    /** Those of a payment, the last one first. A shop's account can also be a customer elsewhere. */
    static List<ShopEntry> in(ReceivedPayment payment, AssetId asset) {
        ReceivedAssets assets = payment.assets();
        PublicKey sender = payment.sender();
        if (assets == null || sender == null || payment.state() != ReceivedState.FINAL || payment.isOfFormerChain()) {
            return List.of();
        }
        PublicKey shop = payment.recipient();
        Map<Purpose, Long> amounts = new LinkedHashMap<>();
        for (AssetOperation operation : assets.operations().reversed()) {
            if (!operation.asset().equals(asset)) {
                continue;
            }
            if (operation instanceof AssetOperation.Redeem it && it.shop().equals(shop)) {
                amounts.merge(new Purpose(null, sender, it.memo()), it.amount(), Math::addExact);
            } else if (operation instanceof AssetOperation.Refund it
                    && it.shop().equals(shop)) {
                amounts.merge(new Purpose(it.sale(), it.recipient(), it.memo()), -it.amount(), Math::addExact);
            }
        }
        List<ShopEntry> entries = new ArrayList<>();
        amounts.forEach((purpose, amount) -> entries.add(new ShopEntry(
                payment.id(),
                assets.transaction(),
                payment.height(),
                payment.position(),
                payment.blockAtMillis(),
                purpose.refunds(),
                purpose.customer(),
                ReceivedPayment.storable(purpose.memo()),
                amount)));
        return entries;
    }

    public boolean isRefund() {
        return refunds != null;
    }

    boolean isAfter(ShopEntry other) {
        return height > other.height || (height == other.height && position > other.position);
    }
}
