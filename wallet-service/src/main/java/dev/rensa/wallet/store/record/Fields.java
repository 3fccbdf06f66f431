package dev.rensa.wallet.store.record;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.Bytes32;
import java.nio.charset.StandardCharsets;

/** Numbers, bytes and texts of variable length. A number has seven bits in each byte, the lowest bits first. */
final class Fields {
    private static final int MORE = 0x80;

    private Fields() {}

    static void writeNumber(ByteWriter out, long number) {
        long rest = number;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            out.writeU8((int) (rest & 0x7f) | MORE);
        }
        out.writeU8((int) rest);
    }

    static long readNumber(ByteReader in) {
        long number = 0;
        int next = MORE;
        for (int shift = 0; next >= MORE; shift += 7) {
            next = in.readU8();
            number |= (next & 0x7fL) << shift;
        }
        return number;
    }

    static int readInt(ByteReader in) {
        return Math.toIntExact(readNumber(in));
    }

    static void writeBytes(ByteWriter out, byte[] bytes) {
        writeNumber(out, bytes.length);
        out.writeBytes(bytes);
    }

    static byte[] readBytes(ByteReader in) {
        return in.readBytes(readInt(in));
    }

    /** Also reads a public key, which has the same length. */
    static byte[] readHash(ByteReader in) {
        return in.readBytes(Bytes32.LENGTH);
    }

    static void writeText(ByteWriter out, String text) {
        writeBytes(out, text.getBytes(StandardCharsets.UTF_8));
    }

    static String readText(ByteReader in) {
        return new String(readBytes(in), StandardCharsets.UTF_8);
    }
}
