package dev.rensa.client.joint;

import dev.rensa.client.receipt.ProvenNetwork;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** The 32 bytes that name an account, an asset or a hold. */
final class Id {

    private static final int LENGTH = 32;

    /** It stands for coins in a hold, and for no sale or no guardian. */
    static final Id ZERO = new Id(new byte[LENGTH]);

    private final byte[] bytes;

    private Id(byte[] bytes) {
        if (bytes.length != LENGTH) {
            throw new IllegalArgumentException("an id has 64 hexadecimal digits");
        }
        this.bytes = bytes;
    }

    static Id parse(String digits) {
        return new Id(HexFormat.of().parseHex(digits));
    }

    /** The tagged hash of some bytes. */
    static Id of(String tag, BodyWriter content) {
        return parse(ProvenNetwork.tagged(tag, content.toHex()));
    }

    byte[] toBytes() {
        return bytes.clone();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Id id && Arrays.equals(bytes, id.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return HexFormat.of().formatHex(bytes);
    }
}
