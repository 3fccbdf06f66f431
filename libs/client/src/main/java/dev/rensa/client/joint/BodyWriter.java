package dev.rensa.client.joint;

import dev.rensa.client.error.JointException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.HexFormat;

/** Writes canonical bytes (docs/internals/protocol.md, 1), as hexadecimal digits. */
final class BodyWriter {

    /** The last day of a lot that does not expire. */
    static final String NEVER = "never";

    private static final HexFormat HEX = HexFormat.of();
    private static final int MAX_MEMO_BYTES = 256;

    private final JointAccount account;
    private final StringBuilder digits = new StringBuilder();

    BodyWriter(JointAccount account) {
        this.account = account;
    }

    BodyWriter bytes(String hex) {
        digits.append(hex);
        return this;
    }

    BodyWriter u8(int value) {
        return bytes(HEX.toHexDigits((byte) value));
    }

    BodyWriter u16(int value) {
        return bytes(HEX.toHexDigits((short) value));
    }

    BodyWriter u64(long value) {
        return bytes(HEX.toHexDigits(value));
    }

    BodyWriter sized(String hex) {
        return u16(hex.length() / 2).bytes(hex);
    }

    BodyWriter text(String text) {
        return sized(HEX.formatHex(text.getBytes(StandardCharsets.UTF_8)));
    }

    BodyWriter memo(String memo) {
        if (memo.getBytes(StandardCharsets.UTF_8).length > MAX_MEMO_BYTES) {
            throw new IllegalArgumentException("a memo has at most " + MAX_MEMO_BYTES + " bytes of UTF-8");
        }
        return text(memo);
    }

    BodyWriter day(String day) {
        return bytes(HEX.toHexDigits(
                day.equals(NEVER)
                        ? Integer.MAX_VALUE
                        : (int) Math.min(LocalDate.parse(day).toEpochDay(), Integer.MAX_VALUE - 1)));
    }

    BodyWriter address(String address) {
        try {
            return bytes(account.network().account(address));
        } catch (IllegalArgumentException e) {
            throw new JointException(
                    "invalid-address",
                    "'" + address + "' is no address of this network. Names of wallets and contacts do not work here.");
        }
    }

    @Override
    public String toString() {
        return digits.toString();
    }
}
