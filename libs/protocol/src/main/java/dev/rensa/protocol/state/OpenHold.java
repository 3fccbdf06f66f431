package dev.rensa.protocol.state;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.transaction.HoldTerms;

/** A hold that was placed, and neither taken nor released. Its amount is in no balance and in no lot meanwhile. */
public record OpenHold(HoldKey stateKey, boolean isOpen) implements HashedEntry {

    public static OpenHold of(HoldTerms terms) {
        return new OpenHold(new HoldKey(terms), true);
    }

    static OpenHold read(ByteReader reader) {
        return new OpenHold(new HoldKey(HoldTerms.read(reader)), reader.readFlag());
    }

    public HoldTerms terms() {
        return stateKey.terms();
    }

    @Override
    public boolean isEmpty() {
        return !isOpen;
    }

    @Override
    public void writeContent(ByteWriter writer) {
        writer.writeFlag(isOpen);
    }
}
