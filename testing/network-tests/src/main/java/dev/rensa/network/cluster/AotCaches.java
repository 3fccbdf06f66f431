package dev.rensa.network.cluster;

import dev.rensa.cli.local.AotCache;
import dev.rensa.cli.local.ServiceKind;
import dev.rensa.cli.training.AotTraining;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** The AOT caches for the process tests, which start the services hundreds of times. */
final class AotCaches {

    private static final Path ROOT = Packaging.root("node-service");
    private static final AotCache CACHE = new AotCache(ROOT.resolve("target/aot-cache"), ROOT);

    private AotCaches() {}

    /** Records the caches first if they do not fit the build. Another JVM that needs them waits. */
    static synchronized List<String> arguments(ServiceKind kind) {
        try {
            new AotTraining(CACHE).run();
            return CACHE.arguments(kind).orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
