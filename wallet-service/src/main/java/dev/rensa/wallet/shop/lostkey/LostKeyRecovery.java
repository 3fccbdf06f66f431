package dev.rensa.wallet.shop.lostkey;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.Transfer;
import org.jspecify.annotations.Nullable;

/**
 * The order to freeze an account and to move its lots of one asset.
 *
 * @param wallet the issuer's wallet, which has the transfers
 * @param failure why the recovery ended before all lots had moved
 */
public record LostKeyRecovery(
        String id,
        BlockHash network,
        WalletId wallet,
        AssetId asset,
        PublicKey holder,
        PublicKey recipient,
        String actor,
        boolean isOpen,
        Transfer.@Nullable Reason failure) {

    /** Begins the idempotency keys of the steps. */
    public static final String KEY = "recovery ";

    /** The idempotency key of a step. The freeze is step 0. No client's key has a space. */
    String key(int step) {
        return KEY + id + " " + step;
    }
}
