package dev.rensa.protocol.state;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.codec.ByteWriter;
import java.nio.charset.StandardCharsets;

/** The key of a {@link SymbolState}. */
public record SymbolKey(String symbol) implements HashedKey, Comparable<SymbolKey> {

    static final int KIND = 0x81;

    @Override
    public int kind() {
        return KIND;
    }

    @Override
    public void writeName(ByteWriter writer) {
        writer.writeSized16(symbol.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public SymbolState absent() {
        return new SymbolState(this, AssetId.ZERO);
    }

    @Override
    public int compareTo(SymbolKey other) {
        return symbol.compareTo(other.symbol);
    }
}
