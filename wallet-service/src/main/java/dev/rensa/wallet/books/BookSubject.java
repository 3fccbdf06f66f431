package dev.rensa.wallet.books;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.wallet.key.WalletId;
import org.jspecify.annotations.Nullable;

/**
 * Whose balance is asked for, and of what.
 *
 * @param account index of one account; null for all of the wallet
 * @param asset null for coins
 */
public record BookSubject(
        WalletId wallet,
        @Nullable Integer account,
        @Nullable AssetDefinition asset) {}
