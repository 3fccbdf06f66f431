package dev.rensa.protocol.state;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.PublicKey;

/** The account that can hand an asset over without its issuer, for example after the issuer's key was stolen. */
public record Guardian(GuardianKey stateKey, PublicKey account) implements HashedEntry {

    static Guardian read(ByteReader reader) {
        return new Guardian(new GuardianKey(AssetId.read(reader)), reader.readFixed(PublicKey.LENGTH, PublicKey::of));
    }

    @Override
    public boolean isEmpty() {
        return account.isZero();
    }

    @Override
    public void writeContent(ByteWriter writer) {
        writer.writeFixed(account);
    }
}
