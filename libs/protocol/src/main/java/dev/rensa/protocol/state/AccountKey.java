package dev.rensa.protocol.state;

import dev.rensa.protocol.crypto.PublicKey;

/** The key of an {@link AccountState}. */
public record AccountKey(PublicKey account) implements StateKey, Comparable<AccountKey> {

    @Override
    public byte[] toBytes() {
        return account.toBytes();
    }

    @Override
    public int bucket() {
        return BucketRoots.bucketOf(account);
    }

    @Override
    public AccountState absent() {
        return AccountState.absent(account);
    }

    @Override
    public int compareTo(AccountKey other) {
        return account.compareTo(other.account);
    }
}
