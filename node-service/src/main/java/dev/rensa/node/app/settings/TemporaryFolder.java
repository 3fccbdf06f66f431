package dev.rensa.node.app.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The libraries for signatures and for the store unpack their native code into the temporary folder. */
public final class TemporaryFolder {
    private TemporaryFolder() {}

    /** Sentences for the operator, if a library could not be loaded because of that folder. */
    public static Optional<String> explain(Throwable failure) {
        return explain(failure, Path.of(System.getProperty("java.io.tmpdir", "")));
    }

    static Optional<String> explain(Throwable failure, Path folder) {
        if (Stream.iterate(failure, Objects::nonNull, Throwable::getCause).noneMatch(LinkageError.class::isInstance)) {
            return Optional.empty();
        }
        return faultOf(folder)
                .map(fault -> "A native library cannot be loaded, because the temporary folder " + folder + " " + fault
                        + ". Name another one with -Djava.io.tmpdir=FOLDER.");
    }

    private static Optional<String> faultOf(Path folder) {
        try {
            Path probe = Files.createTempFile(folder, "rensa", null);
            try {
                return probe.toFile().setExecutable(true) && !Files.isExecutable(probe)
                        ? Optional.of("is mounted with noexec")
                        : Optional.empty();
            } finally {
                Files.delete(probe);
            }
        } catch (IOException e) {
            return Optional.of("cannot be written");
        }
    }
}
