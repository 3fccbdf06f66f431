package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.transfer.Companion;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Stores which transfer gives the points of a sale. Safe for concurrent threads and replicas. */
public interface EarningStore {

    /**
     * A sale's line in a shared or forwarded transaction that the database had forgotten.
     *
     * @param transfer null until the transaction is recognised
     */
    record ForgottenLine(
            long units, ShopMark mark, @Nullable TransferId transfer) {}

    /** Those of these sales that are paid, wait for their points, and have met no refund, refusal or restore. */
    List<Sale.Terms> shareable(List<Sale.Terms> sales);

    /** Gives sales their transfer in the commit that accepts it. It refuses that transfer if one of them has another. */
    Companion naming(List<String> saleIds);

    /** The line with the order number, the holder and the asset of a sale. */
    Optional<ForgottenLine> forgottenLine(Sale.Terms sale);

    /** Gives a sale the transfer of its forgotten line, and lets its refunds be read again. */
    void link(String saleId, TransferId transfer);

    /** Deletes the lines of a forgotten transaction that was not signed as shared or forwarded earnings. */
    void dismiss(BlockHash network, Transaction forgotten);

    /** Those of these earnings that would pay a forgotten line again. */
    Set<TransferId> withForgottenLines(List<Transfer> earnings);
}
