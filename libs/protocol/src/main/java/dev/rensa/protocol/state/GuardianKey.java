package dev.rensa.protocol.state;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.PublicKey;

/** The key of a {@link Guardian}. */
public record GuardianKey(AssetId asset) implements HashedKey, Comparable<GuardianKey> {

    static final int KIND = 0x86;

    @Override
    public int kind() {
        return KIND;
    }

    @Override
    public void writeName(ByteWriter writer) {
        writer.writeFixed(asset);
    }

    @Override
    public Guardian absent() {
        return new Guardian(this, PublicKey.ZERO);
    }

    @Override
    public int compareTo(GuardianKey other) {
        return asset.compareTo(other.asset);
    }
}
