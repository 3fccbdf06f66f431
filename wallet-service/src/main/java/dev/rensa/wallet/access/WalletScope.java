package dev.rensa.wallet.access;

import java.util.List;
import java.util.Set;

/**
 * The wallets that a caller may see and spend from.
 *
 * @param ids of these wallets; empty for all
 */
public record WalletScope(Set<String> ids) {

    public static final WalletScope ALL = new WalletScope(Set.of());

    /** The limit per API key. Each wallet id becomes an SQL parameter, and all API keys are kept in memory. */
    public static final int MAX_WALLETS = 100;

    public WalletScope {
        ids = Set.copyOf(ids);
    }

    public boolean isLimited() {
        return !ids.isEmpty();
    }

    public boolean permits(String walletId) {
        return ids.isEmpty() || ids.contains(walletId);
    }

    /** The ids in ascending order; empty for all wallets. */
    public List<String> sorted() {
        return ids.stream().sorted().toList();
    }
}
