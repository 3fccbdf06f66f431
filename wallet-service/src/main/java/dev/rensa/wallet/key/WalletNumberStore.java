package dev.rensa.wallet.key;

import java.util.function.UnaryOperator;

/** Stores the {@link WalletNumbers}. Safe for threads and replicas. */
public interface WalletNumberStore {

    WalletNumbers load();

    /** Applies a change atomically, and returns its result. */
    WalletNumbers change(UnaryOperator<WalletNumbers> change);
}
