package dev.rensa.wallet.store.conversion;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.InflaterInputStream;

/**
 * Reads a segment, in which releases 0.3 to 0.6 packed the rows of up to 16 old payments.
 *
 * <pre>
 * segment = zlib(3 × (count, column name…), payment…)
 * payment = id, length, 3 × (count, row…)                  rows of payment, events and operations
 * row     = for each column: 0 | 1 number | 2 text | 3 bytes       NULL, number, text, Base64
 * text    = (bytes of UTF-8, bytes of hexadecimal digits)…         ends with no digits
 * bytes   = length, content; counts, lengths and numbers are zigzag varints
 * </pre>
 */
final class SegmentFormat {
    private static final int NULL = 0;
    private static final int NUMBER = 1;
    private static final int TEXT = 2;
    private static final int BASE64 = 3;

    private static final int TABLES = 3;

    private static final HexFormat HEX = HexFormat.of();

    private SegmentFormat() {}

    /** Also verifies the segment's checksum. */
    static byte[] expand(long id, byte[] segment) throws SQLException {
        try (InflaterInputStream zlib = new InflaterInputStream(new ByteArrayInputStream(segment))) {
            return zlib.readAllBytes();
        } catch (IOException e) {
            throw new SQLException("segment " + id + " of packed payments is damaged", e);
        }
    }

    static List<OldPayment> decode(long id, byte[] segment) throws SQLException {
        ByteBuffer in = ByteBuffer.wrap(expand(id, segment));
        List<List<String>> columns = new ArrayList<>();
        for (int table = 0; table < TABLES; table++) {
            List<String> names = new ArrayList<>();
            for (long left = readNumber(in); left > 0; left--) {
                names.add(readText(in));
            }
            columns.add(names);
        }
        List<OldPayment> payments = new ArrayList<>();
        while (in.hasRemaining()) {
            readText(in);
            ByteBuffer rows = ByteBuffer.wrap(readBytes(in));
            // The rows of the operations only repeat what the payment has.
            payments.add(new OldPayment(readRows(rows, columns.get(0)).getFirst(), readRows(rows, columns.get(1))));
        }
        return payments;
    }

    private static List<OldRow> readRows(ByteBuffer in, List<String> columns) throws SQLException {
        List<OldRow> rows = new ArrayList<>();
        for (long left = readNumber(in); left > 0; left--) {
            Map<String, Object> values = LinkedHashMap.newLinkedHashMap(columns.size());
            for (String column : columns) {
                switch (in.get()) {
                    case NULL -> {}
                    case NUMBER -> values.put(column, readNumber(in));
                    case TEXT -> values.put(column, readText(in));
                    case BASE64 -> values.put(column, Base64.getEncoder().encodeToString(readBytes(in)));
                    default -> throw new SQLException("a packed value has an unknown type");
                }
            }
            rows.add(new OldRow(values));
        }
        return rows;
    }

    private static String readText(ByteBuffer in) {
        StringBuilder text = new StringBuilder();
        byte[] digits;
        do {
            text.append(new String(readBytes(in), StandardCharsets.UTF_8));
            digits = readBytes(in);
            text.append(HEX.formatHex(digits));
        } while (digits.length > 0);
        return text.toString();
    }

    private static byte[] readBytes(ByteBuffer in) {
        byte[] bytes = new byte[Math.toIntExact(readNumber(in))];
        in.get(bytes);
        return bytes;
    }

    private static long readNumber(ByteBuffer in) {
        long zigzag = 0;
        byte next = -1;
        for (int shift = 0; next < 0; shift += 7) {
            next = in.get();
            zigzag |= (next & 0x7fL) << shift;
        }
        return (zigzag >>> 1) ^ -(zigzag & 1);
    }
}
