package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.asset.AssetOrder;
import java.util.List;

/** The accounts by which unknown transactions are stored and found. */
public final class Counterparties {

    private Counterparties() {}

    /** The recipient of a transaction, or the counterparty of its first operation. */
    public static PublicKey first(Transaction transaction) {
        return switch (transaction) {
            case CoinTransaction coin -> coin.recipient();
            case AssetTransaction it ->
                it.operations().isEmpty()
                        ? it.sender()
                        : AssetOrder.counterparty(it.operations().getFirst(), it.sender());
        };
    }

    /** Those that can be the first of a transaction that pays a transfer. */
    public static List<PublicKey> of(Transfer transfer) {
        return switch (transfer.order()) {
            case Order.Coins coins -> List.of(coins.recipient());
            case Order.Assets assets when assets.lines() == 0 -> List.of(transfer.sender());
            case Order.Assets assets ->
                assets.operations().wanted().stream()
                        .map(each -> AssetOrder.counterparty(each, transfer.sender()))
                        .distinct()
                        .toList();
        };
    }
}
