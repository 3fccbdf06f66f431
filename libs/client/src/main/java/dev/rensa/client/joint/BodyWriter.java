package dev.rensa.client.joint;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Writes canonical bytes (docs/internals/protocol.md, 1). */
final class BodyWriter {

    private static final int MAX_MEMO_BYTES = 256;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    BodyWriter bytes(byte[] bytes) {
        out.writeBytes(bytes);
        return this;
    }

    BodyWriter u8(int value) {
        return number(value, Byte.BYTES);
    }

    BodyWriter u16(int value) {
        return number(value, Short.BYTES);
    }

    BodyWriter u64(long value) {
        return number(value, Long.BYTES);
    }

    BodyWriter day(Day day) {
        return number(day.number(), Integer.BYTES);
    }

    BodyWriter id(Id id) {
        return bytes(id.toBytes());
    }

    BodyWriter party(Party party) {
        return id(party.key());
    }

    BodyWriter sized(BodyWriter part) {
        return u16(part.length()).bytes(part.out.toByteArray());
    }

    BodyWriter memo(String memo) {
        return text(memo, "a memo", MAX_MEMO_BYTES);
    }

    /** @param subject names the text in a refusal */
    BodyWriter text(String text, String subject, int maxBytes) {
        // Java would write half of a surrogate pair as a question mark.
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw new IllegalArgumentException(subject + " must be valid Unicode text");
        }
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > maxBytes) {
            throw new IllegalArgumentException(subject + " has at most " + maxBytes + " bytes of UTF-8");
        }
        return u16(bytes.length).bytes(bytes);
    }

    private BodyWriter number(long value, int width) {
        for (int shift = (width - 1) * Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            out.write((int) (value >>> shift));
        }
        return this;
    }

    int length() {
        return out.size();
    }

    /** The form in the file of a proposal. */
    String toHex() {
        return HexFormat.of().formatHex(out.toByteArray());
    }
}
