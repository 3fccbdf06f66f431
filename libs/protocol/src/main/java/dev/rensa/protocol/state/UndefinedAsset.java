package dev.rensa.protocol.state;

import dev.rensa.protocol.codec.ByteWriter;

/** The empty entry of an {@link AssetKey}. An undo record writes it as an asset with a definition of no bytes. */
public record UndefinedAsset(AssetKey stateKey) implements HashedEntry {

    @Override
    public boolean isEmpty() {
        return true;
    }

    @Override
    public void writeContent(ByteWriter writer) {
        writer.writeU16(0);
    }
}
