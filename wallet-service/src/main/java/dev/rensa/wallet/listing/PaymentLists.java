package dev.rensa.wallet.listing;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds transfers and received payments. A page has 1 to 1,000 of them. Thread-safe. */
public interface PaymentLists {

    /**
     * A page of transfers, newest first.
     *
     * @param withPayouts whether to include the lines of payouts
     * @param before the last transfer of the previous page
     */
    default List<Transfer> transfers(
            PaymentFilter filter,
            @Nullable String idempotencyKey,
            boolean withPayouts,
            @Nullable TransferId before,
            int limit) {
        return transfers(filter, idempotencyKey, withPayouts, before, null, limit);
    }

    /** Like the method above, but the page also has the {@link #isDelayed delayed} transfers of some blocks. */
    List<Transfer> transfers(
            PaymentFilter filter,
            @Nullable String idempotencyKey,
            boolean withPayouts,
            @Nullable TransferId before,
            @Nullable Heights delayed,
            int limit);

    /** The blocks from one height up to but not including another. */
    record Heights(long first, long end) {}

    /** Whether a transfer's block can be long after its acceptance, or before it. Few transfers are like that. */
    boolean isDelayed(TransferId id);

    /** Whether the ledger has payments of this service's accounts that the lists lack, as after a restore. */
    boolean lacksTransfers(BlockHash network);

    /**
     * A page of received payments, highest block first. Those of a former chain come last.
     *
     * @param account of this account alone, when given
     * @param before the last payment of the previous page
     */
    List<ReceivedPayment> received(
            PaymentFilter filter, @Nullable PublicKey account, @Nullable ReceivedPayment before, int limit);

    /** A received payment of any wallet. */
    Optional<ReceivedPayment> findReceived(BlockHash network, Hash id);

    /** Those of some received payments that exist, in no particular order. */
    List<ReceivedPayment> findReceived(BlockHash network, List<Hash> ids);

    /** Up to {@code limit} assets of the wallet's latest requests, the last used first. No stranger can add one. */
    List<AssetId> usedAssets(BlockHash network, WalletId wallet, int limit);
}
