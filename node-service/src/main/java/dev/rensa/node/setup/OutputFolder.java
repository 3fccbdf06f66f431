package dev.rensa.node.setup;

import dev.rensa.service.secret.GitIgnore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The folder that a command writes its files to. It never overwrites one, because that could destroy keys. */
final class OutputFolder {

    private final Path directory;
    private final List<String> descriptions = new ArrayList<>();

    /**
     * Checks the folder before anything is written.
     *
     * @throws SetupException if one of the files exists
     */
    OutputFolder(Path directory, String... names) {
        this.directory = directory;
        for (String name : names) {
            if (Files.exists(file(name))) {
                throw new SetupException(
                        file(name) + " already exists. Choose another --directory, or move the files away.");
            }
        }
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    void write(String name, String text, String description) {
        create(name, text, description);
    }

    void hideFromGit(String name) {
        try {
            GitIgnore.add(Files.createDirectories(directory), name);
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Writes a file that only its owner can read, and that Git ignores. */
    void writeSecret(String name, String text, String description) {
        hideFromGit(name);
        if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            create(
                    name,
                    text,
                    description,
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } else {
            create(name, text, description);
        }
    }

    /** One line for each file that was written. */
    List<String> describe() {
        return List.copyOf(descriptions);
    }

    private void create(String name, String text, String description, FileAttribute<?>... attributes) {
        try {
            Files.createDirectories(directory);
            try (OutputStream out = Channels.newOutputStream(Files.newByteChannel(
                    file(name), Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), attributes))) {
                out.write(text.getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw unwritable(e);
        }
        descriptions.add(file(name) + "   " + description);
    }

    private SetupException unwritable(IOException cause) {
        return new SetupException("The files cannot be written to " + directory + ": " + cause + ".");
    }
}
