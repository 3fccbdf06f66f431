package dev.rensa.wallet.asset;

import dev.rensa.protocol.api.asset.ReversalsView.ReversalView;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.AssetOperation.Reversal;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one transaction has refunded and revoked of another one. Both sums of an {@link EmptyReversal} are 0.
 *
 * @param account the first one whose lots it has changed
 * @param position of the transaction in its block; null without that block
 */
public record MinedReversal(
        AssetId asset,
        TransactionId sale,
        PublicKey account,
        ReversalView sums,
        @Nullable Integer position) {

    public static List<MinedReversal> in(Block block) {
        List<MinedReversal> all = new ArrayList<>();
        for (int position = 0; position < block.transactions().size(); position++) {
            all.addAll(in(block.transactions().get(position), block.height(), position));
        }
        return all;
    }

    /** One for each asset and sale that the operations name. */
    public static List<MinedReversal> in(Transaction transaction, long height) {
        return in(transaction, height, null);
    }

    private static List<MinedReversal> in(Transaction transaction, long height, @Nullable Integer position) {
        if (!(transaction instanceof AssetTransaction signed)) {
            return List.of();
        }
        Map<String, MinedReversal> found = new LinkedHashMap<>();
        for (AssetOperation operation : signed.operations()) {
            if (operation instanceof Reversal it && !it.sale().equals(TransactionId.ZERO)) {
                long refunded = it instanceof Refund ? it.amount() : 0;
                ReversalView sums = new ReversalView(signed.id().toHex(), height, refunded, it.amount() - refunded);
                found.merge(
                        it.asset().toHex() + it.sale().toHex(),
                        new MinedReversal(
                                it.asset(), it.sale(), OperationList.counterparty(it, signed.sender()), sums, position),
                        MinedReversal::plus);
            }
            EmptyReversal.in(operation).ifPresent(empty -> {
                ReversalView nothing = new ReversalView(signed.id().toHex(), height, 0, 0);
                found.putIfAbsent(
                        empty.asset().toHex() + empty.sale().toHex(),
                        new MinedReversal(empty.asset(), empty.sale(), empty.holder(), nothing, position));
            });
        }
        return List.copyOf(found.values());
    }

    private MinedReversal plus(MinedReversal other) {
        long refunded = sums.refunded() + other.sums.refunded();
        long revoked = sums.revoked() + other.sums.revoked();
        return new MinedReversal(
                asset, sale, account, new ReversalView(sums.transaction(), sums.height(), refunded, revoked), position);
    }
}
