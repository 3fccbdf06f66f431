package dev.rensa.network.cluster;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.rensa.cli.local.AotCache;
import dev.rensa.cli.local.ServiceKind;
import dev.rensa.cli.training.AotTraining;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The AOT caches for the process tests, which start the services hundreds of times. */
final class AotCaches {

    private static final Path ROOT = Packaging.root("node-service");
    private static final AotCache CACHE = new AotCache(ROOT.resolve("target/aot-cache"), ROOT);

    private AotCaches() {}

    /** Records the caches first if they do not fit the build. Another JVM that needs them waits. */
    static synchronized List<String> arguments(ServiceKind kind) {
        try (FileChannel lock =
                FileChannel.open(Files.createDirectories(CACHE.folder()).resolve("lock"), CREATE, WRITE)) {
            lock.lock();
            new AotTraining(CACHE).run();
            return CACHE.arguments(kind).orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
