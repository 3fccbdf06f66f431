package dev.rensa.protocol.joint;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.HexFormat;

/**
 * The public key of one signer of a joint account: a compressed point of SEC 1. Whether the point lies on the curve is
 * checked when a signature is verified.
 *
 * @param x the x coordinate
 * @param isOdd whether the y coordinate is odd
 */
public record SignerKey(PublicKey x, boolean isOdd) {

    /** Width in bytes. */
    public static final int LENGTH = 1 + PublicKey.LENGTH;

    private static final int EVEN = 2;
    private static final int ODD = 3;

    /**
     * Reads 33 bytes.
     *
     * @throws MalformedException if the first byte is neither 2 nor 3
     */
    public static SignerKey read(ByteReader reader) {
        int prefix = reader.readU8();
        if (prefix != EVEN && prefix != ODD) {
            throw new MalformedException(RejectionReason.INVALID_POLICY, "a signer's key must begin with 02 or 03");
        }
        return new SignerKey(reader.readFixed(PublicKey.LENGTH, PublicKey::of), prefix == ODD);
    }

    /**
     * Reads 66 hexadecimal digits.
     *
     * @throws IllegalArgumentException if the text has no whole bytes in hexadecimal digits
     * @throws MalformedException if they are no key
     */
    public static SignerKey fromHex(String digits) {
        return ByteReader.decodeAll(HexFormat.of().parseHex(digits), SignerKey::read);
    }

    public void write(ByteWriter writer) {
        writer.writeU8(isOdd ? ODD : EVEN).writeFixed(x);
    }

    public byte[] toBytes() {
        ByteWriter writer = new ByteWriter(LENGTH);
        write(writer);
        return writer.toBytes();
    }

    /** 66 lower-case hexadecimal digits. */
    public String toHex() {
        return HexFormat.of().formatHex(toBytes());
    }

    @Override
    public String toString() {
        return toHex();
    }
}
