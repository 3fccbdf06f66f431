package dev.rensa.cli.local;

import dev.rensa.host.AtomicFile;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The AOT caches of the services in one folder. The JVM does not notice every changed jar or damaged cache, and would
 * run wrong code. So the name of a cache identifies its JDK, options and jars, and a checksum covers its content.
 */
public final class AotCache {

    public static final String CACHE_FILE = "app.aot";
    public static final String PROGRAM_FILE = "app.args";

    private static final String CHECKSUM_FILE = "checksum";

    private final Path folder;
    private final Path root;
    private final Map<ServiceKind, List<String>> checked = new ConcurrentHashMap<>();

    /** Takes the folder of the caches, and the checkout or archive that has the services. */
    public AotCache(Path folder, Path root) {
        this.folder = folder;
        this.root = root;
    }

    public Path folder() {
        return folder;
    }

    /** The arguments of Java that run a service with its cache; empty if none fits. One that fits is checked once. */
    public Optional<List<String>> arguments(ServiceKind kind) {
        return isUsable()
                ? Optional.ofNullable(
                        checked.computeIfAbsent(kind, _ -> check(kind).orElse(null)))
                : Optional.empty();
    }

    /** Java takes a colon in the path of a cache for a separator, and refuses to start. */
    boolean isUsable() {
        return !folder.toString().contains(File.pathSeparator);
    }

    boolean isComplete() {
        return Stream.of(ServiceKind.values()).allMatch(kind -> arguments(kind).isPresent());
    }

    private Optional<List<String>> check(ServiceKind kind) {
        try {
            Path entry = folder.resolve(name(kind));
            return Files.readString(entry.resolve(CHECKSUM_FILE)).equals(checksum(entry))
                    ? Optional.of(
                            List.of("-XX:AOTCache=" + entry.resolve(CACHE_FILE), "@" + entry.resolve(PROGRAM_FILE)))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** The name that a cache needs to fit this JDK and the present build. */
    public String name(ServiceKind kind) throws IOException {
        StringBuilder facts = new StringBuilder(program(kind))
                .append(new ServiceCommand(kind, Map.of(), Map.of()).ofJava(List.of()))
                .append(Runtime.version())
                .append(System.getProperty("os.arch"));
        List<Path> files = jars(kind);
        files.add(Path.of(System.getProperty("java.home"), "lib", "modules"));
        for (Path file : files) {
            facts.append(' ').append(Files.size(file)).append(' ').append(Files.getLastModifiedTime(file));
        }
        return kind.word() + "-" + UUID.nameUUIDFromBytes(facts.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** The text of {@link #PROGRAM_FILE}. It mirrors {@code image_cache_arguments} in scripts/image-cache.sh. */
    public String program(ServiceKind kind) throws IOException {
        String jars = jars(kind).stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        return """
            # Cached machine code would tie the folder to the processor that recorded it.
            -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching
            --add-opens=java.base/java.lang=ALL-UNNAMED
            --add-opens=java.base/java.nio=ALL-UNNAMED
            --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED
            -Djava.util.logging.manager=org.jboss.logmanager.LogManager
            # A cache contains linked classes only of the JVM's own loader.
            -cp "%s"
            %s
            """.formatted(jars.replace("\\", "\\\\").replace("\"", "\\\""), kind.mainClass());
    }

    /**
     * Replaces the caches of a service by a folder that has both files.
     *
     * @param name the result of {@link #name} before the recording began
     */
    public void install(ServiceKind kind, String name, Path recorded) throws IOException {
        Files.writeString(recorded.resolve(CHECKSUM_FILE), checksum(recorded));
        for (Path outdated : DurableFiles.list(folder, kind.word() + "-*")) {
            DurableFiles.deleteTree(outdated);
        }
        AtomicFile.move(recorded, folder.resolve(name));
        checked.remove(kind);
    }

    private List<Path> jars(ServiceKind kind) throws IOException {
        List<Path> jars = new ArrayList<>();
        Path app = kind.jar(root).resolveSibling("");
        // Transformed classes come before their originals.
        jars.addAll(DurableFiles.list(app.resolve("quarkus"), "*.jar").reversed());
        for (String part : List.of("app", "lib/boot", "lib/main")) {
            jars.addAll(DurableFiles.list(app.resolve(part), "*.jar"));
        }
        return jars;
    }

    private static String checksum(Path entry) throws IOException {
        CRC32C sum = new CRC32C();
        ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 18);
        for (String name : List.of(PROGRAM_FILE, CACHE_FILE)) {
            try (FileChannel file = FileChannel.open(entry.resolve(name))) {
                while (file.read(buffer.clear()) >= 0) {
                    sum.update(buffer.flip());
                }
            }
        }
        return Long.toHexString(sum.getValue());
    }
}
