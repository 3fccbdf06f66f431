package dev.rensa.wallet.shop.lostkey;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.transfer.Transfer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Stores recoveries. Safe for concurrent threads and replicas. */
public interface LostKeyStore {

    /** False if the account has an open recovery of the asset. */
    boolean add(LostKeyRecovery recovery, long dueAtMillis);

    Optional<LostKeyRecovery> find(String id);

    Optional<LostKeyRecovery> findOpen(BlockHash network, AssetId asset, PublicKey holder);

    /** Ends a recovery that is still open. */
    void end(String id, Transfer.@Nullable Reason failure);

    /** Returns open recoveries, and hides them from other calls until a time. */
    List<String> claimDue(long nowMillis, long untilMillis);
}
