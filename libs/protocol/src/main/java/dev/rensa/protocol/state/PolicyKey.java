package dev.rensa.protocol.state;

import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.PublicKey;

/** The key of a {@link ChangedPolicy}. */
public record PolicyKey(PublicKey account) implements HashedKey, Comparable<PolicyKey> {

    static final int KIND = 0x89;

    @Override
    public int kind() {
        return KIND;
    }

    @Override
    public void writeName(ByteWriter writer) {
        writer.writeFixed(account);
    }

    @Override
    public ChangedPolicy absent() {
        return new ChangedPolicy(this, null);
    }

    @Override
    public int compareTo(PolicyKey other) {
        return account.compareTo(other.account);
    }
}
