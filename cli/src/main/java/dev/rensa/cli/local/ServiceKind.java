package dev.rensa.cli.local;

import java.io.File;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The three programs of a network, and their places in a checkout or an unpacked archive. */
public enum ServiceKind {
    NODE,
    WALLET,
    EXPLORER;

    /** The service of a Maven module such as {@code node-service}. */
    public static ServiceKind ofModule(String module) {
        return valueOf(module.replace("-service", "").toUpperCase(Locale.ROOT));
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    String module() {
        return word() + "-service";
    }

    String mainClass() {
        return "dev.rensa." + word() + ".app." + name().charAt(0) + word().substring(1) + "Main";
    }

    public String dataSetting() {
        return this == NODE ? "rensa.data-dir" : "rensa." + word() + ".data-dir";
    }

    public Path jar(Path root) {
        return root.resolve(module(), "target/quarkus-app/quarkus-run.jar");
    }

    /** The program of {@code ./rensa native}, if it is built. */
    public Optional<Path> nativeProgram(Path root) {
        return Stream.ofNullable(root.resolve(module(), "target").toFile().listFiles())
                .flatMap(Stream::of)
                .filter(file -> file.getName().endsWith("-runner") && file.canExecute())
                .map(File::toPath)
                .min(Comparator.naturalOrder());
    }
}
