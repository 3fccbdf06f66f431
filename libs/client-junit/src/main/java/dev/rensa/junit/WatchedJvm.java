package dev.rensa.junit;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;

/** A service as a process that does not outlive this JVM. Its output is in a file. */
record WatchedJvm(String name, Process process, Path log) {

    private static final int MAX_LOG_BYTES = 8_192;

    /** A test ends before the optimising compiler pays off. */
    private static final List<String> OPTIONS = List.of(
            "-Xmx512m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow");

    /** The settings of the application under test must not reach the services. */
    private static final Pattern FOREIGN_VARIABLE = Pattern.compile(
            "(RENSA|QUARKUS)[_.].*|JAVA_TOOL_OPTIONS|JDK_JAVA_OPTIONS|_JAVA_OPTIONS", Pattern.CASE_INSENSITIVE);

    /**
     * Starts a jar.
     *
     * @param folder the network's temporary folder. The service works in a folder of its name in it
     */
    static WatchedJvm start(String name, Path java, Path jar, Path folder, Map<String, String> settings)
            throws IOException {
        Path own = Files.createDirectories(folder.resolve(name));
        Path log = folder.resolve(name + ".log");
        writeAgent(own.resolve("watch.jar"));
        List<String> command = new ArrayList<>(List.of(java.toString(), "-javaagent:watch.jar=" + folder));
        command.addAll(OPTIONS);
        command.add("-Djava.io.tmpdir=" + own);
        settings.forEach((setting, value) -> command.add("-D" + setting + "=" + value));
        command.addAll(List.of("-jar", jar.toString()));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(own.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(FOREIGN_VARIABLE.asMatchPredicate());
        return new WatchedJvm(name, builder.start(), log);
    }

    long logLength() {
        return log.toFile().length();
    }

    /** The end of the log from a position on, below a heading. */
    String logFrom(long position) {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            long end = file.length();
            long start = Math.max(Math.min(position, end), end - MAX_LOG_BYTES);
            byte[] bytes = new byte[(int) (end - start)];
            file.seek(start);
            file.readFully(bytes);
            return "--- " + name + " ---\n"
                    + (bytes.length == 0 ? "(no lines)\n" : new String(bytes, StandardCharsets.UTF_8));
        } catch (IOException e) {
            return "--- " + name + " has no log: " + e.getMessage() + "\n";
        }
    }

    /** Its data is deleted afterwards, so an orderly stop would only take time. */
    void kill() {
        process.destroyForcibly()
                .onExit()
                .completeOnTimeout(process, 30, TimeUnit.SECONDS)
                .join();
    }

    private static void writeAgent(Path file) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", ParentWatch.class.getName());
        String entry = ParentWatch.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest);
                InputStream bytes = Objects.requireNonNull(ParentWatch.class.getResourceAsStream("/" + entry))) {
            jar.putNextEntry(new JarEntry(entry));
            bytes.transferTo(jar);
        }
    }
}
