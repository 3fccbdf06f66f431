package dev.rensa.network.cluster;

import dev.rensa.cli.local.ServiceCommand;
import dev.rensa.cli.local.ServiceKind;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The form in which a service runs. The variable {@code RENSA_PACKAGING} selects it for tests and benchmarks. */
public enum Packaging {
    /** The jar that Maven builds. */
    JVM,
    /** The same jars on the class path. The JVM writes an AOT cache when it ends. */
    RECORDING,
    /** The same with the recorded cache, as in the images of {@code ./rensa images}. */
    CACHE,
    /** The program that {@code ./rensa native} builds. */
    NATIVE;

    /** The form that the environment selects. Without one, the property {@code service.cache} asks for the caches. */
    public static Packaging selected() {
        String name = System.getenv("RENSA_PACKAGING");
        if (name != null) {
            return valueOf(name.toUpperCase(Locale.ROOT));
        }
        if (!Boolean.getBoolean("service.cache")) {
            return JVM;
        }
        AotCaches.provide();
        return CACHE;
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
            case RECORDING -> command.ofJava(onClassPath(module, "-XX:AOTCacheOutput=" + cache(module)));
            // In this mode the JVM refuses a missing or outdated cache instead of running without it.
            case CACHE -> command.ofJava(onClassPath(module, "-XX:AOTMode=on", "-XX:AOTCache=" + cache(module)));
            case NATIVE -> command.ofNative(root(module));
        };
    }

    /** The command line of a service that another checkout has packaged, such as that of a release. */
    static List<String> commandIn(Path checkout, String module, Map<String, String> settings) {
        return asUpDoes(module, settings).ofJar(checkout);
    }

    /** The tests add options that shorten a start. The benchmarks add none. */
    private static ServiceCommand asUpDoes(String module, Map<String, String> settings) {
        return new ServiceCommand(ServiceKind.ofModule(module), settings, System.getenv())
                .with(Stream.ofNullable(System.getProperty("service.jvm.option"))
                        .flatMap(Pattern.compile(" ")::splitAsStream)
                        .toList());
    }

    /** Mirrors {@code image_cache_arguments} in scripts/image-cache.sh. */
    private static List<String> onClassPath(String module, String... options) {
        Path app = target(module).resolve("quarkus-app");
        String jars = Stream.of("quarkus", "app", "lib/boot", "lib/main")
                .flatMap(folder -> files(app.resolve(folder), ".jar").stream())
                .collect(Collectors.joining(File.pathSeparator));
        String service = module.replace("-service", "");
        String main = "dev.rensa.%s.app.%C%sMain".formatted(service, service.charAt(0), service.substring(1));
        List<String> arguments = new ArrayList<>(List.of(options));
        Stream.of("java.lang", "java.nio", "jdk.internal.misc")
                .forEach(name -> arguments.add("--add-opens=java.base/" + name + "=ALL-UNNAMED"));
        arguments.addAll(List.of("-Djava.util.logging.manager=org.jboss.logmanager.LogManager", "-cp", jars, main));
        return arguments;
    }

    static Path cache(String module) {
        return target(module).resolve("app.aot");
    }

    static Path target(String module) {
        return root(module).resolve(module, "target");
    }

    private static Path root(String module) {
        return Stream.of("..", ".")
                .map(root -> Path.of(root).toAbsolutePath().normalize())
                .filter(root -> Files.exists(ServiceKind.ofModule(module).jar(root)))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(module + " is not packaged; run ./mvnw package first"));
    }

    private static List<String> files(Path folder, String suffix) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(Path::toString)
                    .filter(file -> file.endsWith(suffix))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
