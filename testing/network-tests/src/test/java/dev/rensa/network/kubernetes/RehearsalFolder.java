package dev.rensa.network.kubernetes;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** What operator and tills keep outside the cluster. Single steps of a later run continue with these files. */
record RehearsalFolder(Path path) {

    /** A file of {@code src/test/resources/rehearsal}, with values in the place of each {@code @name@}. */
    static String template(String name, Map<String, ?> values) {
        try (InputStream file = RehearsalFolder.class.getResourceAsStream("/rehearsal/" + name)) {
            String text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
            for (var value : values.entrySet()) {
                text = text.replace("@" + value.getKey() + "@", value.getValue().toString());
            }
            return text;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path file(String name) {
        return path.resolve(name);
    }

    boolean has(String name) {
        return Files.exists(file(name));
    }

    String read(String name) {
        try {
            return Files.readString(file(name)).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** None if the file is missing. */
    synchronized List<String> lines(String name) {
        return has(name) ? read(name).lines().toList() : List.of();
    }

    Path write(String name, String text) {
        return write(name, text, StandardOpenOption.TRUNCATE_EXISTING);
    }

    void append(String name, String line) {
        write(name, line + "\n", StandardOpenOption.APPEND);
    }

    private synchronized Path write(String name, String text, StandardOpenOption mode) {
        try {
            Files.createDirectories(file(name).getParent());
            return Files.writeString(file(name), text, StandardOpenOption.CREATE, mode);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The password of the databases, the identity provider's clients and the wallet's backups. */
    synchronized String password() {
        if (!has("password")) {
            write("password", UUID.randomUUID().toString());
        }
        return read("password");
    }

    /** The digest under which the cluster has the image whose name and tag begin with this text. */
    String digest(String image) {
        return lines("images").stream()
                .filter(line -> line.startsWith(image))
                .map(line -> line.split(" ", 2)[1])
                .findFirst()
                .orElseThrow(() -> new AssertionError("The cluster has no image " + image));
    }
}
