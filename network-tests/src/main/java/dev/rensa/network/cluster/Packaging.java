package dev.rensa.network.cluster;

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

    private static final String HEAP = "-Xmx512m";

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
        return !files(target(module), "-runner").isEmpty();
    }

    /** The command line of a service. Native programs ignore the JVM options. */
    List<String> command(String module, List<String> jvmOptions, Map<String, String> settings) {
        Path target = target(module);
        List<String> command = new ArrayList<>(this == NATIVE ? nativeProgram(module) : java(jvmOptions));
        settings.forEach((key, value) -> command.add("-D" + key + "=" + value));
        Path cache = cache(module);
        command.addAll(
                switch (this) {
                    case JVM ->
                        List.of(
                                "-jar",
                                target.resolve("quarkus-app/quarkus-run.jar").toString());
                    case RECORDING -> onClassPath(module, "-XX:AOTCacheOutput=" + cache);
                    // In this mode the JVM refuses a missing or outdated cache instead of running without it.
                    case CACHE -> onClassPath(module, "-XX:AOTMode=on", "-XX:AOTCache=" + cache);
                    case NATIVE -> List.of();
                });
        return command;
    }

    /** The command line of a service that another checkout has packaged, such as that of a release. */
    static List<String> commandIn(Path checkout, String module, Map<String, String> settings) {
        List<String> command = new ArrayList<>(java(List.of()));
        settings.forEach((key, value) -> command.add("-D" + key + "=" + value));
        command.addAll(List.of(
                "-jar",
                checkout.resolve(module + "/target/quarkus-app/quarkus-run.jar").toString()));
        return command;
    }

    private static List<String> nativeProgram(String module) {
        if (!hasNativeProgram(module)) {
            throw new IllegalStateException(module + " has no native program; run ./rensa native first");
        }
        return List.of(files(target(module), "-runner").getFirst(), HEAP);
    }

    private static List<String> java(List<String> options) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                HEAP,
                "-XX:+UseSerialGC",
                "-XX:+UseCompactObjectHeaders",
                "-XX:FreqInlineSize=100",
                "-XX:InlineSmallCode=1000",
                "-XX:MaxInlineLevel=8",
                "-XX:MetaspaceSize=128m",
                "--enable-native-access=ALL-UNNAMED"));
        Stream.ofNullable(System.getProperty("service.jvm.option"))
                .flatMap(Pattern.compile(" ")::splitAsStream)
                .forEach(command::add);
        command.addAll(options);
        return command;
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
        return Stream.of("..", ".")
                .map(root -> Path.of(root, module, "target").toAbsolutePath().normalize())
                .filter(target -> Files.exists(target.resolve("quarkus-app/quarkus-run.jar")))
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
