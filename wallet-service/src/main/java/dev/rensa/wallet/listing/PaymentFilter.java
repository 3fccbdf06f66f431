package dev.rensa.wallet.listing;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.transfer.TransferId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What both lists of payments filter by. All conditions that are given must hold. For assets, the memo and the
 * counterparty of any operation count.
 *
 * @param wallets ids; empty for all wallets
 * @param state its code; for transfers also {@code lost}, {@link #OPEN} and {@link #UNPAID}
 * @param counterparty the recipient of a transfer, or the sender of a received payment
 * @param period in which a transfer was accepted, or in which the block of a received payment lies
 */
public record PaymentFilter(
        BlockHash network,
        List<String> wallets,
        AssetChoice assets,
        @Nullable String memo,
        @Nullable String state,
        @Nullable PublicKey counterparty,
        BookPeriod period,
        @Nullable String reference,
        @Nullable Search search) {

    /**
     * A text that may be a transfer's id, its idempotency key, its reference or its transaction.
     *
     * @param ofTransaction the transfer whose transaction has this id, if one has
     */
    public record Search(String text, @Nullable TransferId ofTransaction) {}

    /** Creates a filter without the conditions that only transfers have. */
    public PaymentFilter(
            BlockHash network,
            List<String> wallets,
            AssetChoice assets,
            @Nullable String memo,
            @Nullable String state,
            @Nullable PublicKey counterparty,
            BookPeriod period) {
        this(network, wallets, assets, memo, state, counterparty, period, null, null);
    }

    /** The {@code state} of all transfers that can still be paid. */
    public static final String OPEN = "open";

    /** The {@code state} of all transfers that have failed, expired or been replaced. */
    public static final String UNPAID = "unpaid";

    public PaymentFilter withoutMemo() {
        return new PaymentFilter(network, wallets, assets, null, state, counterparty, period, reference, search);
    }

    /** The same for transfers, with their further conditions. */
    public PaymentFilter with(@Nullable String wantedReference, @Nullable Search wanted) {
        return new PaymentFilter(network, wallets, assets, memo, state, counterparty, period, wantedReference, wanted);
    }
}
