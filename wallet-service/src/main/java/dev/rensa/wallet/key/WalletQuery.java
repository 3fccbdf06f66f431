package dev.rensa.wallet.key;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects a page of wallets. All conditions that are given must hold.
 *
 * @param among ids of the wallets that may be returned; empty for all
 * @param prefix the start of a label, whatever the case of its ASCII letters, or of a reference
 * @param after the last wallet of the previous page
 * @param limit 1 to 1,000
 */
public record WalletQuery(
        List<String> among,
        @Nullable String reference,
        @Nullable String label,
        @Nullable String prefix,
        @Nullable Wallet after,
        int offset,
        int limit) {

    public static WalletQuery ofReference(String reference) {
        return new WalletQuery(List.of(), reference, null, null, null, 0, 1);
    }
}
