package dev.rensa.node.setup;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** A genesis document that is too large for one ConfigMap: compressed with gzip and cut into numbered files. */
public final class GenesisParts {

    /** A ConfigMap holds 1 MiB. */
    private static final int PART_BYTES = 1_000_000;

    private GenesisParts() {}

    static String fileName(int part) {
        return "genesis.json.gz." + part;
    }

    static List<byte[]> split(String document) {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(compressed)) {
            out.write(document.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("could not write to memory", e);
        }
        byte[] all = compressed.toByteArray();
        List<byte[]> parts = new ArrayList<>();
        for (int from = 0; from < all.length; from += PART_BYTES) {
            parts.add(Arrays.copyOfRange(all, from, Math.min(from + PART_BYTES, all.length)));
        }
        return parts;
    }

    /**
     * Reads the document whose parts are in a folder.
     *
     * @throws IOException if a part is missing or damaged, which the checksum of gzip shows
     */
    public static String join(Path folder) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        int count = 0;
        while (Files.exists(folder.resolve(fileName(count)))) {
            Files.copy(folder.resolve(fileName(count++)), compressed);
        }
        if (count == 0) {
            throw new NoSuchFileException(folder.resolve(fileName(0)).toString());
        }
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(compressed.toByteArray()))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IOException(fileName(count) + " is missing, or a part before it is damaged", e);
        }
    }
}
