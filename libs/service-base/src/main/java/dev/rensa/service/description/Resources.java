package dev.rensa.service.description;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;

/** Reads files of the class path. */
final class Resources {

    private Resources() {}

    static byte[] read(ClassLoader loader, String name) {
        try (InputStream file = loader.getResourceAsStream(name)) {
            return Objects.requireNonNull(file, name).readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
