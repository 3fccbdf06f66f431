package dev.rensa.wallet.listing;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.RequestNote;
import dev.rensa.wallet.transfer.TransferId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Leads from the ledger's transactions to the requests that this service has signed them for. Thread-safe. */
public interface TransferIndex {
    /**
     * A transaction and the transfer that it was signed for.
     *
     * @param height of the transaction's block, if the transfer is mined or final with it
     * @param wallet the paying one. Only callers who may read it may see the key and the note
     */
    record Signed(
            TransactionId transaction,
            @Nullable Long height,
            TransferId transfer,
            WalletId wallet,
            @Nullable String idempotencyKey,
            RequestNote note) {}

    /** Those of some transactions that belong to transfers, also as a cancellation or with a fee that was raised later. */
    Map<TransactionId, Signed> byTransactions(BlockHash network, Collection<TransactionId> transactions);

    /**
     * The current transactions of the latest transfers with a reference, the latest first.
     *
     * @param wallets ids of the paying wallets; empty for all
     */
    List<Signed> byReference(BlockHash network, List<String> wallets, String reference, int limit);

    /** Adds some of the final transfers that an earlier release has stored, and tells whether more may be left. */
    boolean addEarlier();
}
