package dev.rensa.junit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where node, wallet and a JDK for them are. {@code ./rensa install} copies the services in the layout of a checkout, so
 * that a built checkout and an unpacked archive serve as well.
 */
record InstalledServices(Path folder, Path java) {

    private static final int JDK_RELEASE = 25;
    private static final Pattern VERSION = Pattern.compile("JAVA_VERSION=\"([0-9]{1,4})");

    static InstalledServices find() {
        Path home = Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home")));
        Path folder = setting("rensa.services", "RENSA_SERVICES")
                .orElseGet(() -> home.resolve(".local/share/rensa").resolve(version()));
        return find(folder, setting("rensa.jdk", "RENSA_JDK"), Path.of(System.getProperty("java.home")));
    }

    static InstalledServices find(Path folder, Optional<Path> chosenJdk, Path ownJdk) {
        for (String service : List.of("node", "wallet")) {
            if (!Files.isRegularFile(jar(folder, service))) {
                throw new IllegalStateException("Rensa's " + service + " is not installed in " + folder
                        + ". Run ./rensa install in a checkout of Rensa " + version()
                        + ", or name its unpacked archive in RENSA_SERVICES or the system property rensa.services.");
            }
        }
        List<Path> candidates = chosenJdk
                .map(List::of)
                .orElseGet(() -> Stream.concat(
                                Stream.of(ownJdk),
                                read(folder.resolve("java-home")).map(String::strip).map(Path::of).stream())
                        .toList());
        Path jdk = candidates.stream()
                .filter(InstalledServices::isNewEnough)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("Rensa's services need Java " + JDK_RELEASE
                        + " or newer, which is not in " + candidates
                        + ". Name such a JDK in RENSA_JDK or the system property rensa.jdk."));
        return new InstalledServices(
                folder.toAbsolutePath(), jdk.toAbsolutePath().resolve("bin/java"));
    }

    Path jar(String service) {
        return jar(folder, service);
    }

    private static Path jar(Path folder, String service) {
        return folder.resolve(service + "-service/target/quarkus-app/quarkus-run.jar");
    }

    /** Not every packager ships the file with the version. Such a JDK is tried, and its log tells if it is too old. */
    private static boolean isNewEnough(Path jdk) {
        return read(jdk.resolve("release"))
                .map(VERSION::matcher)
                .map(version -> version.find() && Integer.parseInt(version.group(1)) >= JDK_RELEASE)
                .orElseGet(() -> Files.isExecutable(jdk.resolve("bin/java")));
    }

    private static Optional<Path> setting(String property, String variable) {
        return Optional.ofNullable(System.getProperty(property, System.getenv(variable)))
                .filter(value -> !value.isBlank())
                .map(Path::of);
    }

    private static Optional<String> read(Path file) {
        try {
            return Files.isRegularFile(file) ? Optional.of(Files.readString(file)) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String version() {
        String file = "/META-INF/maven/dev.rensa/rensa-client-junit/pom.properties";
        Properties artifact = new Properties();
        try (InputStream in = InstalledServices.class.getResourceAsStream(file)) {
            if (in != null) {
                artifact.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return artifact.getProperty("version", "unversioned");
    }
}
