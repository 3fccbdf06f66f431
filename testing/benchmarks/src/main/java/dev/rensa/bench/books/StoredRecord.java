package dev.rensa.bench.books;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.Deflater;

/** The column {@code sent.record} of a coin transfer without a transaction, in the wallet's {@code RecordFormat}. */
final class StoredRecord {
    private static final int NO_FLAGS = 0;
    private static final int NO_DEADLINE = 0;
    private static final String NO_OBSTACLES = "";
    private static final int MORE_BITS = 0x80;
    private static final int ZLIB_BYTES = 32;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    StoredRecord(long createdAtMillis, String requestHash, String memo, byte[] recipient) {
        out.write(NO_FLAGS);
        writeNumber(createdAtMillis);
        writeText(requestHash);
        writeText(memo);
        out.writeBytes(recipient);
        writeNumber(NO_DEADLINE);
        writeText(NO_OBSTACLES);
    }

    byte[] compressed() {
        try (Deflater zlib = new Deflater()) {
            zlib.setInput(out.toByteArray());
            zlib.finish();
            byte[] buffer = new byte[out.size() + ZLIB_BYTES];
            return Arrays.copyOf(buffer, zlib.deflate(buffer));
        }
    }

    private void writeText(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        writeNumber(bytes.length);
        out.writeBytes(bytes);
    }

    private void writeNumber(long number) {
        long rest = number;
        for (; rest >= MORE_BITS; rest /= MORE_BITS) {
            out.write((int) rest | MORE_BITS);
        }
        out.write((int) rest);
    }
}
