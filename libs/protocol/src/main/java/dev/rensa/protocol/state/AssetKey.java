package dev.rensa.protocol.state;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.codec.ByteWriter;

/** The key of an {@link AssetState}. */
public record AssetKey(AssetId asset) implements HashedKey, Comparable<AssetKey> {

    static final int KIND = 0x80;

    @Override
    public int kind() {
        return KIND;
    }

    @Override
    public void writeName(ByteWriter writer) {
        writer.writeFixed(asset);
    }

    @Override
    public UndefinedAsset absent() {
        return new UndefinedAsset(this);
    }

    @Override
    public int compareTo(AssetKey other) {
        return asset.compareTo(other.asset);
    }
}
