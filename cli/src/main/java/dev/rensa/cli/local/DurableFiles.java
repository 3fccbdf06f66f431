package dev.rensa.cli.local;

import dev.rensa.host.AtomicFile;
import dev.rensa.protocol.text.DocumentText;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;

/** Small files and folders of a network. A write creates missing folders, and uses {@link AtomicFile}. */
public final class DurableFiles {

    private DurableFiles() {}

    public static void write(Path file, String text) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    public static void write(Path file, byte[] content) throws IOException {
        Files.createDirectories(file.getParent());
        AtomicFile.write(file, content);
    }

    /** Writes a file that only its owner can read. */
    public static void writeSecret(Path file, byte[] content) throws IOException {
        Files.createDirectories(file.getParent());
        AtomicFile.writeSecret(file, content);
    }

    static void delete(Path file) throws IOException {
        Files.delete(file);
        AtomicFile.syncFolder(file.resolveSibling(""));
    }

    /** Deletes a file or a folder if it exists. It follows no link. */
    public static void deleteTree(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            for (Path entry : list(path, "*")) {
                deleteTree(entry);
            }
        }
        Files.deleteIfExists(path);
    }

    /** The sorted entries whose names match a pattern; none if the folder does not exist. */
    public static List<Path> list(Path folder, String glob) throws IOException {
        List<Path> entries = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, glob)) {
            found.forEach(entries::add);
        } catch (NoSuchFileException _) {
            return List.of();
        }
        return entries.stream().sorted().toList();
    }

    /** The text of a file without the white space around it; empty if the file is missing or blank. */
    public static Optional<String> readValue(Path file) throws IOException {
        try {
            String text = DocumentText.decode(Files.readAllBytes(file)).strip();
            return text.isEmpty() ? Optional.empty() : Optional.of(text);
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    static Map<String, String> readProperties(Path file) throws IOException {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(readValue(file).orElse("")));
        } catch (IllegalArgumentException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
        return properties.stringPropertyNames().stream()
                .collect(Collectors.toMap(name -> name, properties::getProperty));
    }
}
