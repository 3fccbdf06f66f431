package dev.rensa.protocol.state;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.PublicKey;

/**
 * The amount of one asset with one last day in one account. An expired lot stays until somebody clears it.
 *
 * @param amount in the asset's smallest unit
 */
public record Lot(LotKey stateKey, long amount) implements HashedEntry {

    static Lot read(ByteReader reader) {
        PublicKey holder = reader.readFixed(PublicKey.LENGTH, PublicKey::of);
        return new Lot(new LotKey(holder, AssetId.read(reader), Day.read(reader)), reader.readU63());
    }

    @Override
    public boolean isEmpty() {
        return amount == 0;
    }

    @Override
    public void writeContent(ByteWriter writer) {
        writer.writeU63(amount);
    }
}
