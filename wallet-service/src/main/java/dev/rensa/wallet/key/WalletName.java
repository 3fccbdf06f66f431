package dev.rensa.wallet.key;

import org.jspecify.annotations.Nullable;

/** What a client calls a new wallet. See {@link Wallet} for both parts. */
public record WalletName(String label, @Nullable String reference) {}
