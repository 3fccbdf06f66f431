package dev.rensa.wallet.transfer;

import dev.rensa.wallet.key.WalletId;

/** An idempotency key with the wallet in which it is unique. */
public record RequestKey(WalletId wallet, String key) implements Comparable<RequestKey> {

    /** A hash map needs an order to stay fast with colliding keys. */
    @Override
    public int compareTo(RequestKey other) {
        return wallet.equals(other.wallet)
                ? key.compareTo(other.key)
                : wallet.value().compareTo(other.wallet.value());
    }
}
