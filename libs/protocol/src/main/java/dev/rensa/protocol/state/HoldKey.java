package dev.rensa.protocol.state;

import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.transaction.HoldTerms;

/** The key of an {@link OpenHold}. The name has all terms, so an operation with other terms finds no hold. */
public record HoldKey(HoldTerms terms) implements HashedKey, Comparable<HoldKey> {

    static final int KIND = 0x88;

    @Override
    public int kind() {
        return KIND;
    }

    @Override
    public void writeName(ByteWriter writer) {
        terms.write(writer);
    }

    @Override
    public OpenHold absent() {
        return new OpenHold(this, false);
    }

    @Override
    public int compareTo(HoldKey other) {
        return terms.compareTo(other.terms);
    }
}
