package dev.rensa.protocol.state;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.PublicKey;
import java.util.Comparator;

/** The key of a {@link Standing}. */
public record StandingKey(PublicKey account, AssetId asset) implements HashedKey, Comparable<StandingKey> {

    static final int KIND = 0x83;

    private static final Comparator<StandingKey> ORDER =
            Comparator.comparing(StandingKey::account).thenComparing(StandingKey::asset);

    @Override
    public int kind() {
        return KIND;
    }

    @Override
    public void writeName(ByteWriter writer) {
        writer.writeFixed(account).writeFixed(asset);
    }

    @Override
    public Standing absent() {
        return new Standing(this, false, false);
    }

    @Override
    public int compareTo(StandingKey other) {
        return ORDER.compare(this, other);
    }
}
