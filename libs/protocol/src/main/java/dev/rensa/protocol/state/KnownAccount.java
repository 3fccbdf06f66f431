package dev.rensa.protocol.state;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.PublicKey;

/** Marks an account that has received an asset, or become an issuer, a guardian or the payee of a hold. It may send without coins. */
public record KnownAccount(KnownAccountKey stateKey, boolean known) implements HashedEntry {

    static KnownAccount read(ByteReader reader) {
        return new KnownAccount(
                new KnownAccountKey(reader.readFixed(PublicKey.LENGTH, PublicKey::of)), reader.readFlag());
    }

    @Override
    public boolean isEmpty() {
        return !known;
    }

    @Override
    public void writeContent(ByteWriter writer) {
        writer.writeFlag(known);
    }
}
