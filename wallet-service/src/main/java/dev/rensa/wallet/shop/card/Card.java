package dev.rensa.wallet.shop.card;

import dev.rensa.wallet.key.WalletId;
import org.jspecify.annotations.Nullable;

/** A card without its code. It spends from the first account of its wallet. */
public record Card(
        String id,
        WalletId wallet,
        long createdAtMillis,
        @Nullable Long revokedAtMillis) {}
