package dev.rensa.network.cluster;

import dev.rensa.cli.local.ServiceCommand;
import dev.rensa.cli.local.ServiceKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The form in which a service runs. The variable {@code RENSA_PACKAGING} selects it for tests and benchmarks. */
public enum Packaging {
    /** The jar that Maven builds. */
    JVM,
    /** The same jars with an AOT cache, as in the images. */
    CACHE,
    /** The program that {@code ./rensa native} builds. */
    NATIVE;

    /** The form that the environment selects. Without one, the property {@code service.cache} asks for the caches. */
    public static Packaging selected() {
        String name = System.getenv("RENSA_PACKAGING");
        if (name != null) {
            return valueOf(name.toUpperCase(Locale.ROOT));
        }
        return Boolean.getBoolean("service.cache") ? CACHE : JVM;
    }

    /** Whether the native program of a module such as {@code node-service} is built. */
    public static boolean hasNativeProgram(String module) {
        return ServiceKind.ofModule(module).nativeProgram(root(module)).isPresent();
    }

    /** The command line of a service. Native programs ignore the JVM options. */
    List<String> command(String module, List<String> jvmOptions, Map<String, String> settings) {
        ServiceCommand command = asUpDoes(module, settings).with(jvmOptions);
        return switch (this) {
            case JVM -> command.ofJar(root(module));
            // In this mode the JVM refuses a cache that does not fit, instead of running without it.
            case CACHE ->
                command.with(List.of("-XX:AOTMode=on")).ofJava(AotCaches.arguments(ServiceKind.ofModule(module)));
            case NATIVE -> command.ofNative(root(module));
        };
    }

    /** The command line of a service that another checkout has packaged, such as that of a release. */
    static List<String> commandIn(Path checkout, String module, Map<String, String> settings) {
        return asUpDoes(module, settings).ofJar(checkout).stream()
                .filter(option -> !option.matches("-Xms.*|-XX:.*") || launcherHas(checkout, option))
                .toList();
    }

    /** A comparison must not give a release the JVM options that were added after it. */
    private static boolean launcherHas(Path checkout, String option) {
        Path source = checkout.resolve(
                "cli/src/main/java/" + ServiceCommand.class.getName().replace('.', '/') + ".java");
        try {
            return Files.exists(source) && Files.readString(source).contains(option);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The tests add options that shorten a start. The benchmarks add none. */
    private static ServiceCommand asUpDoes(String module, Map<String, String> settings) {
        return new ServiceCommand(ServiceKind.ofModule(module), settings, System.getenv())
                .with(Stream.ofNullable(System.getProperty("service.jvm.option"))
                        .flatMap(Pattern.compile(" ")::splitAsStream)
                        .toList());
    }

    /** The benchmarks run in the root of the checkout, and tests run in the folder of their module. */
    static Path root(String module) {
        return Stream.of(".", "../..")
                .map(root -> Path.of(root).toAbsolutePath().normalize())
                .filter(root -> Files.exists(ServiceKind.ofModule(module).jar(root)))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(module + " is not packaged; run ./mvnw package first"));
    }
}
