package dev.rensa.host;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Creates or replaces a file whole or not at all, also in a power cut. The content goes to a draft in the same folder,
 * and {@link #commit} renames that. Only one writer at a time may use a draft's name.
 */
public final class AtomicFile implements Closeable {

    private static final int BUFFER_BYTES = 1 << 16;

    private final Path file;
    private final Path draft;

    /** Uses a draft whose name ends with {@code .new}. */
    public AtomicFile(Path file) {
        this(file, file.getFileName() + ".new");
    }

    public AtomicFile(Path file, String draftName) {
        this.file = file;
        this.draft = file.resolveSibling(draftName);
    }

    public static void write(Path file, String text) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    public static void write(Path file, byte[] content, FileAttribute<?>... attributes) throws IOException {
        AtomicFile next = new AtomicFile(file);
        // The draft of an interrupted write may have other permissions.
        Files.deleteIfExists(next.draft);
        Files.createFile(next.draft, attributes);
        try (next) {
            Files.write(next.draft, content, StandardOpenOption.WRITE);
            next.commit();
        }
    }

    /** Writes a file that only its owner can read. On Windows it has the permissions of its folder. */
    public static void writeSecret(Path file, byte[] content) throws IOException {
        write(file, content, onlyForOwner(file));
    }

    /** Renames a file or a folder in one step, and returns when the new name is on the disk. */
    public static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        syncFolder(to.resolveSibling("."));
    }

    /** Returns when the names in a folder are on the disk. It does nothing on Windows, which cannot open a folder. */
    public static void syncFolder(Path folder) throws IOException {
        if (isPosix(folder)) {
            sync(folder, StandardOpenOption.READ);
        }
    }

    public Path draft() {
        return draft;
    }

    /** Gives the draft the permissions and the group of the existing file. Call it before writing. */
    public void keepPermissions() throws IOException {
        Files.copy(file, draft, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Creates an empty draft that only its owner can read. Call it before writing. */
    public void makeSecret() throws IOException {
        Files.deleteIfExists(draft);
        Files.createFile(draft, onlyForOwner(file));
    }

    /** Empties the draft, and opens it. Close the stream before the commit. */
    public OutputStream open() throws IOException {
        return new BufferedOutputStream(Files.newOutputStream(draft), BUFFER_BYTES);
    }

    /** Makes the draft the file, and returns when content and name are on the disk. */
    public void commit() throws IOException {
        sync(draft, StandardOpenOption.WRITE);
        move(draft, file);
    }

    /** Deletes a draft that was not committed. */
    @Override
    public void close() throws IOException {
        Files.deleteIfExists(draft);
    }

    private static void sync(Path path, StandardOpenOption access) throws IOException {
        try (FileChannel channel = FileChannel.open(path, access)) {
            channel.force(true);
        }
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static FileAttribute<?>[] onlyForOwner(Path file) {
        return isPosix(file)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                }
                : new FileAttribute<?>[0];
    }
}
