package dev.rensa.bench.store;

import dev.rensa.node.store.Folders;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Stores that are generated once and kept for the next run. */
public final class ChainFiles {

    private ChainFiles() {}

    /** The folder, filled by {@code generate} unless an earlier run did so to the end. */
    public static Path kept(Path folder, Consumer<Path> generate) {
        Path complete = folder.resolve("complete");
        try {
            if (!Files.exists(complete)) {
                delete(folder);
                Files.createDirectories(folder);
                generate.accept(folder);
                Files.createFile(complete);
            }
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Copies a folder within one file system. Tables and the files of a backup never change, so they are linked. */
    public static void copy(Path from, Path to) {
        try (var files = Files.walk(from)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                Path target = to.resolve(from.relativize(file));
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else if (Stream.of(".sst", ".blob", ".rensa").anyMatch(file.toString()::endsWith)) {
                    Files.createLink(target, file);
                } else {
                    Files.copy(file, target);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Deletes a folder with all that is in it, if it exists. */
    public static void delete(Path folder) {
        try {
            Folders.delete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The size of a store. {@link File} counts files that a running node deletes as empty, where a walk would fail. */
    public static long bytesIn(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(ChainFiles::bytesIn).sum();
    }
}
