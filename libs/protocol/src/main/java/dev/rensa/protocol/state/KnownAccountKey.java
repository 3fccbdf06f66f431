package dev.rensa.protocol.state;

import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.PublicKey;

/** The key of a {@link KnownAccount}. */
public record KnownAccountKey(PublicKey account) implements HashedKey, Comparable<KnownAccountKey> {

    static final int KIND = 0x85;

    @Override
    public int kind() {
        return KIND;
    }

    @Override
    public void writeName(ByteWriter writer) {
        writer.writeFixed(account);
    }

    @Override
    public KnownAccount absent() {
        return new KnownAccount(this, false);
    }

    @Override
    public int compareTo(KnownAccountKey other) {
        return account.compareTo(other.account);
    }
}
