package dev.rensa.wallet.store.packed;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a segment. The format never changes. Texts give up their hexadecimal or Base64 form, and zlib then removes
 * what rows and payments repeat. Its checksum detects damage.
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
    private static final String BASE64_COLUMN = "operations";

    /** A shorter run of digits saves less than its two lengths cost. */
    private static final int MIN_DIGITS = 8;

    private static final HexFormat HEX = HexFormat.of();

    private SegmentFormat() {}

    static byte[] encode(List<PackedPayment> payments) {
        List<List<String>> columns = IntStream.range(0, TABLES)
                .mapToObj(table -> PackedRow.columnsOf(payments.stream()
                        .flatMap(payment -> payment.parts().get(table).stream())
                        .toList()))
                .toList();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (List<String> names : columns) {
            writeNumber(out, names.size());
            names.forEach(name -> writeText(out, name));
        }
        for (PackedPayment payment : payments) {
            writeText(out, payment.id());
            writeBytes(out, rowsOf(payment, columns));
        }
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (DeflaterOutputStream zlib = new DeflaterOutputStream(compressed)) {
            out.writeTo(zlib);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return compressed.toByteArray();
    }

    /** Reads the payments whose ids are wanted, and skips the others. */
    static List<PackedPayment> decode(PaymentKind kind, byte[] segment, Predicate<String> wanted) throws IOException {
        ByteBuffer in;
        try (InflaterInputStream zlib = new InflaterInputStream(new ByteArrayInputStream(segment))) {
            in = ByteBuffer.wrap(zlib.readAllBytes());
        }
        List<List<String>> columns = new ArrayList<>();
        for (int table = 0; table < TABLES; table++) {
            List<String> names = new ArrayList<>();
            for (long left = readNumber(in); left > 0; left--) {
                names.add(readText(in));
            }
            columns.add(names);
        }
        List<PackedPayment> payments = new ArrayList<>();
        while (in.hasRemaining()) {
            String id = readText(in);
            ByteBuffer rows = ByteBuffer.wrap(readBytes(in));
            if (wanted.test(id)) {
                payments.add(new PackedPayment(
                        kind,
                        readRows(rows, columns.get(0)).getFirst(),
                        readRows(rows, columns.get(1)),
                        readRows(rows, columns.get(2))));
            }
        }
        return payments;
    }

    private static byte[] rowsOf(PackedPayment payment, List<List<String>> columns) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int table = 0; table < TABLES; table++) {
            List<PackedRow> rows = payment.parts().get(table);
            writeNumber(out, rows.size());
            for (PackedRow row : rows) {
                columns.get(table)
                        .forEach(column -> writeValue(out, column, row.values().get(column)));
            }
        }
        return out.toByteArray();
    }

    private static List<PackedRow> readRows(ByteBuffer in, List<String> columns) throws IOException {
        List<PackedRow> rows = new ArrayList<>();
        for (long left = readNumber(in); left > 0; left--) {
            Map<String, Object> values = LinkedHashMap.newLinkedHashMap(columns.size());
            for (String column : columns) {
                switch (in.get()) {
                    case NULL -> {}
                    case NUMBER -> values.put(column, readNumber(in));
                    case TEXT -> values.put(column, readText(in));
                    case BASE64 -> values.put(column, Base64.getEncoder().encodeToString(readBytes(in)));
                    default -> throw new IOException("a value has an unknown type");
                }
            }
            rows.add(new PackedRow(values));
        }
        return rows;
    }

    private static void writeValue(ByteArrayOutputStream out, String column, @Nullable Object value) {
        switch (value) {
            case null -> out.write(NULL);
            case Long number -> {
                out.write(NUMBER);
                writeNumber(out, number);
            }
            case String text
            when column.equals(BASE64_COLUMN) -> {
                out.write(BASE64);
                writeBytes(out, Base64.getDecoder().decode(text));
            }
            case String text -> {
                out.write(TEXT);
                writeText(out, text);
            }
            default -> throw new IllegalArgumentException("the column " + column + " cannot be packed");
        }
    }

    private static void writeText(ByteArrayOutputStream out, String text) {
        int written = 0;
        for (int start = 0; start < text.length(); ) {
            int end = start;
            while (end < text.length() && isDigit(text.charAt(end))) {
                end++;
            }
            if (end - start >= MIN_DIGITS) {
                start += (end - start) % 2;
                writeBytes(out, text.substring(written, start).getBytes(StandardCharsets.UTF_8));
                writeBytes(out, HEX.parseHex(text, start, end));
                written = end;
            }
            start = end + 1;
        }
        writeBytes(out, text.substring(written).getBytes(StandardCharsets.UTF_8));
        writeNumber(out, 0);
    }

    /** Capital letters would come back as small ones. */
    private static boolean isDigit(char character) {
        return (character >= '0' && character <= '9') || (character >= 'a' && character <= 'f');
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

    private static void writeBytes(ByteArrayOutputStream out, byte[] bytes) {
        writeNumber(out, bytes.length);
        out.writeBytes(bytes);
    }

    private static byte[] readBytes(ByteBuffer in) {
        byte[] bytes = new byte[Math.toIntExact(readNumber(in))];
        in.get(bytes);
        return bytes;
    }

    private static void writeNumber(ByteArrayOutputStream out, long number) {
        long rest = (number << 1) ^ (number >> 63);
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            out.write((int) (rest & 0x7f) | 0x80);
        }
        out.write((int) rest);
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
