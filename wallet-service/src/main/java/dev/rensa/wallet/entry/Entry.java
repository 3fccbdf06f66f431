package dev.rensa.wallet.entry;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.service.books.Posting;
import dev.rensa.wallet.key.WalletId;
import org.jspecify.annotations.Nullable;

/**
 * One change of one account's balance in one asset.
 *
 * @param id follows from the ledger, so it is the same after a rollback of the database and in every wallet service
 * @param account the index in the wallet
 * @param atMillis the time of its block, or the last millisecond of a lot that has expired
 * @param asset null for coins
 * @param isFinal whether its block is final
 */
public record Entry(
        String id,
        WalletId wallet,
        int account,
        long atMillis,
        @Nullable AssetDefinition asset,
        Posting posting,
        boolean isFinal) {

    /** The expiry of a lot has the last millisecond of its day. These places put it after the blocks of that time. */
    public static final long EXPIRY_PLACES = 1L << 62;

    /** Null for the expiry of a lot, which is in no block. */
    public static @Nullable Long heightOf(Posting posting) {
        return posting.place() < EXPIRY_PLACES ? posting.height() : null;
    }
}
