package dev.rensa.protocol.state;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.verdict.RejectionReason;
import java.nio.charset.StandardCharsets;

/** The asset that has a symbol. This entry keeps symbols unique. */
public record SymbolState(SymbolKey stateKey, AssetId asset) implements HashedEntry {

    static SymbolState read(ByteReader reader) {
        String symbol = new String(reader.readSized16(AssetDefinition.MAX_SYMBOL_BYTES), StandardCharsets.UTF_8);
        if (!AssetDefinition.isSymbol(symbol)) {
            throw new MalformedException(RejectionReason.INVALID_DEFINITION, "a state entry has an invalid symbol");
        }
        return new SymbolState(new SymbolKey(symbol), AssetId.read(reader));
    }

    @Override
    public boolean isEmpty() {
        return asset.isZero();
    }

    @Override
    public void writeContent(ByteWriter writer) {
        writer.writeFixed(asset);
    }
}
