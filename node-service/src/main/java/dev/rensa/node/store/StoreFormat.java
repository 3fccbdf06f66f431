package dev.rensa.node.store;

import dev.rensa.host.AtomicFile;
import dev.rensa.node.chain.storage.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The version of a data directory's layout, in a human-readable file. */
final class StoreFormat {
    /** The format of all releases. A release with another format must convert this one. */
    private static final int VERSION = 2;

    private static final String FILE = "format-version";
    private static final String DATABASE = "ledger";

    /** Far above the expected size. A larger file is not a format file. */
    private static final long MAX_FILE_BYTES = 64;

    private StoreFormat() {}

    /** Whether a node ever opened this directory. */
    static boolean exists(Path directory) {
        return Files.exists(directory.resolve(FILE));
    }

    /**
     * Creates the directory where it is missing, and checks the format of an existing store.
     *
     * @return the folder of the database, which may not exist yet
     * @throws StorageException if it was written by a newer node or before the first release, is not a node's, or
     *     cannot be read or written
     */
    static Path ensure(Path directory) {
        try {
            Files.createDirectories(directory);
            Path file = directory.resolve(FILE);
            if (Files.exists(file)) {
                check(
                        directory,
                        Files.size(file) > MAX_FILE_BYTES
                                ? ""
                                : Files.readString(file).strip());
            } else if (Files.exists(directory.resolve(DATABASE))) {
                throw notANodes(directory, "has a store but no " + FILE + " file", null);
            } else {
                AtomicFile.write(file, VERSION + "\n");
            }
            return directory.resolve(DATABASE);
        } catch (IOException e) {
            throw new StorageException(
                    "the data directory " + directory + " cannot be used: " + DiskErrors.advice(e)
                            + ". Check that it is a directory, that the node may write to it and that the disk is not"
                            + " full",
                    e);
        }
    }

    private static void check(Path directory, String text) {
        int found;
        try {
            found = Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw notANodes(directory, "has no valid " + FILE + " file", e);
        }
        if (found > VERSION) {
            throw new StorageException("the data directory " + directory + " has format " + found
                    + ", written by a newer version of the node; this one supports formats up to " + VERSION
                    + ". Start the newer version, or use another directory");
        }
        if (found < 1) {
            throw notANodes(directory, "has a " + FILE + " file that says " + found, null);
        }
        if (found < VERSION) {
            throw new StorageException("the data directory " + directory + " has format " + found
                    + ", written by a version of the node before the first release; this one reads formats from "
                    + VERSION
                    + " on. Delete the directory and let the node catch up from its peers, or export the chain with the"
                    + " older version and import it here");
        }
    }

    private static StorageException notANodes(Path directory, String finding, @Nullable Throwable cause) {
        return new StorageException(
                "the data directory " + directory + " " + finding
                        + ": it is incomplete or does not belong to a node. Restore it from a backup, or give the"
                        + " node a directory of its own",
                cause);
    }
}
