package dev.rensa.protocol.state;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.PublicKey;

/** What the issuer of an asset has decided about an account: one byte for each flag. */
public record Standing(StandingKey stateKey, boolean member, boolean frozen) implements HashedEntry {

    static Standing read(ByteReader reader) {
        PublicKey account = reader.readFixed(PublicKey.LENGTH, PublicKey::of);
        return new Standing(new StandingKey(account, AssetId.read(reader)), reader.readFlag(), reader.readFlag());
    }

    @Override
    public boolean isEmpty() {
        return !member && !frozen;
    }

    @Override
    public void writeContent(ByteWriter writer) {
        writer.writeFlag(member).writeFlag(frozen);
    }
}
