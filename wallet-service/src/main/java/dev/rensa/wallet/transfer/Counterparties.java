package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.asset.OperationList;
import java.util.List;

/**
 * The key by which a transaction that no transfer explains is stored: the first other account that it concerns. A
 * transfer is compared only with the transactions that are stored under its own counterparties.
 */
public final class Counterparties {

    private Counterparties() {}

    /** The recipient of a transaction, or the counterparty of its first operation. */
    public static PublicKey first(Transaction transaction) {
        return switch (transaction) {
            case CoinTransaction coin -> coin.recipient();
            case AssetTransaction it ->
                it.operations().isEmpty() ? it.sender() : of(it.operations().getFirst(), it.sender());
        };
    }

    /** The key of a take or a release. A repeated request knows only the hold's id, because the hold is gone by then. */
    public static PublicKey ofEnded(Hash hold) {
        return PublicKey.of(hold.toBytes());
    }

    private static PublicKey of(AssetOperation operation, PublicKey sender) {
        return operation instanceof HoldOperation hold && !(hold instanceof HoldOperation.Place)
                ? ofEnded(hold.terms().id())
                : OperationList.counterparty(operation, sender);
    }

    /** The keys under which a transaction that pays a transfer can be stored. Any line of a payout may be its first. */
    public static List<PublicKey> of(Transfer transfer) {
        return switch (transfer.order()) {
            case Order.Coins coins -> List.of(coins.recipient());
            case Order.Assets assets when assets.lines() == 0 -> List.of(transfer.sender());
            case Order.Assets assets ->
                assets.operations().requested().stream()
                        .map(each -> of(each, transfer.sender()))
                        .distinct()
                        .toList();
        };
    }
}
