package dev.rensa.wallet.store.record;

import java.io.ByteArrayOutputStream;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/**
 * Compresses a column with zlib. The dictionary consists of other columns of the same row, so a value that the row has
 * already costs only a few bytes. The checksums of zlib detect damage in both. Thread-safe.
 */
final class Compression {
    static final byte[] NO_DICTIONARY = {};

    private static final int BUFFER_BYTES = 1024;

    /** Creating a compressor costs more than compressing a payment. */
    private static final AtomicReference<@Nullable Deflater> IDLE = new AtomicReference<>();

    private Compression() {}

    static byte[] compress(byte[] plain, byte[] dictionary) {
        Deflater idle = IDLE.getAndSet(null);
        Deflater zlib = idle == null ? new Deflater() : idle;
        if (dictionary.length > 0) {
            zlib.setDictionary(dictionary);
        }
        zlib.setInput(plain);
        zlib.finish();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        byte[] buffer = new byte[BUFFER_BYTES];
        while (!zlib.finished()) {
            out.write(buffer, 0, zlib.deflate(buffer));
        }
        zlib.reset();
        if (!IDLE.compareAndSet(null, zlib)) {
            zlib.close();
        }
        return out.toByteArray();
    }

    static byte[] expand(byte[] compressed, byte[] dictionary) throws SQLException {
        try (Inflater zlib = new Inflater()) {
            zlib.setInput(compressed);
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            byte[] buffer = new byte[BUFFER_BYTES];
            while (!zlib.finished()) {
                int length = zlib.inflate(buffer);
                out.write(buffer, 0, length);
                if (zlib.needsDictionary()) {
                    zlib.setDictionary(dictionary);
                } else if (length == 0 && !zlib.finished()) {
                    throw new DataFormatException("the data ends too early");
                }
            }
            return out.toByteArray();
        } catch (DataFormatException | IllegalArgumentException e) {
            throw new SQLException("a stored payment or event is damaged", e);
        }
    }
}
