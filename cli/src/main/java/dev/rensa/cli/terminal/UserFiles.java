package dev.rensa.cli.terminal;

import dev.rensa.host.AtomicFile;
import dev.rensa.protocol.text.DocumentText;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

/** Reads and writes the files that a command names, and explains failures. */
public final class UserFiles {

    /** Enough to tell the kind of a file. */
    private static final int BEGINNING_BYTES = 512;

    private UserFiles() {}

    /** The content of a file, or of standard input for {@code -}. */
    public static byte[] read(Path file, int maxBytes, Terminal terminal) {
        try (InputStream in = file.toString().equals("-") ? terminal.in() : Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(maxBytes + 1);
            if (bytes.length > maxBytes) {
                throw CommandFailure.usage(
                        file + " is too large: the limit is " + Display.count(maxBytes, "byte") + ".");
            }
            return bytes;
        } catch (IOException e) {
            throw failure(file, "read", e);
        }
    }

    /** The text of such a file, whichever tool has saved it. */
    public static String readText(Path file, int maxBytes, Terminal terminal) {
        return DocumentText.decode(read(file, maxBytes, terminal));
    }

    /** Finds the usual mistakes before a command does something that cannot be undone, and asks before another kind of file is lost. */
    public static void requireWritable(Path file, ExportKind kind, Terminal terminal) {
        requireWritable(file);
        if (Files.isRegularFile(file) && !isEmptyOr(kind, file)) {
            terminal.confirm(file + " exists, and is no " + kind.noun() + ". Replace it?");
        }
    }

    /** The same for a file that will be added to. */
    public static void requireWritable(Path file) {
        Path folder = file.toAbsolutePath().getParent();
        if (Files.isDirectory(file)
                || folder == null
                || !Files.isDirectory(folder)
                || !Files.isWritable(Files.exists(file) ? file : folder)) {
            throw CommandFailure.usage(file + " cannot be written. Name a file in a folder that you may write to.");
        }
    }

    /** Whether a regular file is of this kind. */
    public static boolean is(ExportKind kind, Path file) {
        return Files.isRegularFile(file) && file.toFile().length() > 0 && isEmptyOr(kind, file);
    }

    private static boolean isEmptyOr(ExportKind kind, Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            String beginning = new String(in.readNBytes(BEGINNING_BYTES), StandardCharsets.UTF_8);
            return beginning.isEmpty() || kind.begins(beginning);
        } catch (IOException e) {
            return false;
        }
    }

    /** Writes a file. If that fails, as on a full disk, the file keeps its former content where its folder permits that. */
    public static void write(Path file, byte[] content) {
        write(file, out -> out.write(content));
    }

    /** The same for content that may not fit into memory. */
    public static void write(Path file, Content content) {
        try {
            boolean hasContent = Files.isRegularFile(file) && Files.size(file) > 0;
            if (hasContent && Files.isWritable(file.toRealPath().resolveSibling("."))) {
                replace(file.toRealPath(), content);
            } else {
                fill(file, content);
            }
        } catch (IOException e) {
            throw failure(file, "written", e);
        }
    }

    /** Produces the bytes of a file. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    private static void fill(Path file, Content content) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            content.writeTo(out);
        }
    }

    private static void replace(Path file, Content content) throws IOException {
        try (AtomicFile next = new AtomicFile(file, ".rensa-" + UUID.randomUUID())) {
            next.keepPermissions();
            fill(next.draft(), content);
            next.commit();
        }
    }

    /** Creates an empty file that only its owner can read, and that Git ignores. It never replaces one. */
    public static void createSecret(Path file) {
        try {
            if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                Files.createFile(
                        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            } else {
                Files.createFile(file);
            }
        } catch (IOException e) {
            throw failure(file, "created", e);
        }
        try {
            hideFromGit(file);
        } catch (CommandFailure e) {
            delete(file);
            throw e;
        }
    }

    /** Names an existing file in the {@code .gitignore} beside it, if it lies in a Git repository. */
    public static void hideFromGit(Path file) {
        try {
            Path real = file.toRealPath();
            if (Stream.iterate(real, Objects::nonNull, Path::getParent)
                    .anyMatch(path -> Files.exists(path.resolve(".git")))) {
                String literal = real.getFileName().toString().replaceAll("[\\\\*?\\[ ]", "\\\\$0");
                addLine(real.resolveSibling(".gitignore"), "/" + literal);
            }
        } catch (IOException e) {
            throw failure(file, "added to the .gitignore beside it", e);
        }
    }

    private static void addLine(Path file, String line) throws IOException {
        if (Files.isSymbolicLink(file)) {
            throw new IOException("Git does not read a .gitignore that is a symbolic link");
        }
        String text = Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
        if (text.lines().noneMatch(line::equals)) {
            String added = (text.isEmpty() || text.endsWith("\n") ? "" : "\n") + line + "\n";
            Files.writeString(file, added, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    public static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw failure(file, "deleted", e);
        }
    }

    private static CommandFailure failure(Path file, String verb, IOException cause) {
        return new CommandFailure(ExitStatus.USAGE, "file", file + " cannot be " + verb + ": " + reason(cause) + ".");
    }

    /** Why a file cannot be used, as a clause without the file's name. */
    public static String reason(IOException cause) {
        return switch (cause) {
            case NoSuchFileException _ -> "there is no such file or folder";
            case AccessDeniedException _ -> "you have no permission";
            case FileAlreadyExistsException _ -> "it exists already";
            case FileSystemException other ->
                Objects.requireNonNullElse(other.getReason(), other.getClass().getSimpleName());
            default -> String.valueOf(cause.getMessage());
        };
    }
}
