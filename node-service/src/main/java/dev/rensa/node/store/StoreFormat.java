package dev.rensa.node.store;

import dev.rensa.host.AtomicFile;
import dev.rensa.node.chain.storage.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The version of a data directory's layout, in a human-readable file.
 *
 * <p>A store of an older format is migrated when it is opened. To change the format, append a step to {@link #STEPS}:
 * the version follows from their number.
 */
final class StoreFormat {
    /** The first format of a released version; every later version opens it. */
    static final int OLDEST = 2;

    /** The step at index 0 leads from format 2 to format 3, and so on. Released steps are never changed or removed. */
    private static final List<FormatStep> STEPS = List.of();

    /** The format that this version of the node writes. */
    static final StoreFormat CURRENT = new StoreFormat(STEPS);

    private static final Logger LOG = Logger.getLogger(StoreFormat.class);
    private static final String FILE = "format-version";
    private static final String DATABASE = "ledger";

    /** Far above the expected size. A larger file is not a format file. */
    private static final long MAX_FILE_BYTES = 64;

    private final List<FormatStep> steps;
    private final int version;

    /** A format that these steps lead to, from {@link #OLDEST}. */
    StoreFormat(List<FormatStep> steps) {
        this.steps = List.copyOf(steps);
        this.version = OLDEST + steps.size();
    }

    /** Whether a node ever opened this directory. */
    static boolean exists(Path directory) {
        return Files.exists(directory.resolve(FILE));
    }

    /**
     * Creates the directory where it is missing, and brings a store of an older format to this one.
     *
     * @return the folder of the database, which may not exist yet
     * @throws StorageException if it was written by a newer node or before the first release, is not a node's, or
     *     cannot be read or written
     */
    Path ensure(Path directory) {
        try {
            Files.createDirectories(directory);
            Path file = directory.resolve(FILE);
            if (Files.exists(file)) {
                int found = check(
                        directory,
                        Files.size(file) > MAX_FILE_BYTES
                                ? ""
                                : Files.readString(file).strip());
                migrate(directory, found);
            } else if (Files.exists(database(directory, OLDEST)) || Files.exists(database(directory, version))) {
                throw notANodes(directory, "has a store but no " + FILE + " file", null);
            } else {
                write(file, version);
            }
            return database(directory, version);
        } catch (IOException e) {
            throw new StorageException(
                    "the data directory " + directory + " cannot be used: " + DiskErrors.advice(e)
                            + ". Check that it is a directory, that the node may write to it and that the disk is not"
                            + " full",
                    e);
        }
    }

    /** Each format has a folder of its own, so that writing the version's file is what completes a migration. */
    private static Path database(Path directory, int version) {
        return directory.resolve(version == OLDEST ? DATABASE : DATABASE + "-" + version);
    }

    private void migrate(Path directory, int found) throws IOException {
        Path target = database(directory, version);
        if (found < version) {
            Path source = database(directory, found);
            if (Files.exists(source)) {
                LOG.infof(
                        "Converting the store in %s from format %d to format %d; a large one takes minutes",
                        directory, found, version);
                StoreMigration.run(
                        directory,
                        source,
                        target,
                        steps.subList(found - OLDEST, steps.size()),
                        () -> write(directory.resolve(FILE), version));
            } else {
                write(directory.resolve(FILE), version);
            }
            LOG.infof("The store in %s has format %d now", directory, version);
        }
        for (int former = OLDEST; former < version; former++) {
            // A crash right after an earlier migration may have left it.
            Folders.delete(database(directory, former));
        }
    }

    private int check(Path directory, String text) {
        int found;
        try {
            found = Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw notANodes(directory, "has no valid " + FILE + " file", e);
        }
        if (found > version) {
            throw new StorageException("the data directory " + directory + " has format " + found
                    + ", written by a newer version of the node; this one supports formats up to " + version
                    + ". Start the newer version, or use another directory");
        }
        if (found < 1) {
            throw notANodes(directory, "has a " + FILE + " file that says " + found, null);
        }
        if (found < OLDEST) {
            throw new StorageException("the data directory " + directory + " has format " + found
                    + ", written by a version of the node before the first release; this one reads formats from "
                    + OLDEST
                    + " on. Delete the directory and let the node catch up from its peers, or export the chain with the"
                    + " older version and import it here");
        }
        return found;
    }

    private static StorageException notANodes(Path directory, String finding, @Nullable Throwable cause) {
        return new StorageException(
                "the data directory " + directory + " " + finding
                        + ": it is incomplete or does not belong to a node. Restore it from a backup, or give the"
                        + " node a directory of its own",
                cause);
    }

    private static void write(Path file, int version) throws IOException {
        AtomicFile.write(file, version + "\n");
    }
}
