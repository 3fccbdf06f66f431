package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command line of a service. {@code ./rensa up}, the tests and the benchmarks all start services with it. */
public final class ServiceCommand {

    /**
     * A node's heap starts small and grows with the load. The JVM would start with 1/64 of the machine's memory, and fill
     * that heap with garbage. In a container the same rule applies to the memory limit, so the images need no option.
     */
    private static final String INITIAL_NODE_HEAP = "-Xms64m";

    /** The limits of inlining save the compiler's time after a start. The images have the same ones. */
    private static final List<String> TUNING = List.of(
            "-XX:+UseCompactObjectHeaders",
            "-XX:FreqInlineSize=100",
            "-XX:InlineSmallCode=1000",
            "-XX:MaxInlineLevel=8",
            "-XX:MetaspaceSize=128m",
            "--sun-misc-unsafe-memory-access=allow");

    /** The optimising compiler takes a third of a start's processor time. */
    private static final List<String> QUICK_START =
            List.of("-XX:TieredStopAtLevel=1", "-XX:-BytecodeVerificationRemote");

    /** A service may lose any thread to a full heap, and systemd restarts only a process that ends. */
    private static final String EXIT_ON_FULL_HEAP = "-XX:+ExitOnOutOfMemoryError";

    private static final Pattern HEAP = Pattern.compile("-Xmx.*|-XX:Max(HeapSize|RAM|RAMPercentage)=.*");
    private static final Pattern ANY_HEAP_SIZE =
            Pattern.compile("-Xm[xsn].*|-XX:\\w*(HeapSize|NewSize|RAM|RAMPercentage)=.*");
    private static final Pattern COLLECTOR = Pattern.compile("-XX:[+-]Use(Serial|Parallel|G1|Z|Shenandoah)GC");

    private final ServiceKind kind;
    private final Map<String, String> settings;
    private final List<String> inheritedOptions;
    private final List<String> options = new ArrayList<>();
    private boolean limitsHeap = true;
    private boolean startsQuickly;

    /**
     * Prepares a command line.
     *
     * @param environment that of the service. A JVM option in it replaces the default for the same purpose
     */
    public ServiceCommand(ServiceKind kind, Map<String, String> settings, Map<String, String> environment) {
        this.kind = kind;
        this.settings = settings;
        this.inheritedOptions = ServiceEnvironment.jvmOptions(environment);
    }

    /** Adds JVM options, which also replace defaults. */
    public ServiceCommand with(List<String> jvmOptions) {
        options.addAll(jvmOptions);
        return this;
    }

    /** Trades peak speed and the verification of bytecode for a shorter start. */
    ServiceCommand withQuickStart() {
        startsQuickly = true;
        return this;
    }

    /** For a command whose memory grows with its input, such as a genesis with a million accounts. */
    ServiceCommand withoutHeapLimit() {
        limitsHeap = false;
        return this;
    }

    /** Runs the jar of this checkout or archive. */
    public List<String> ofJar(Path root) {
        Path jar = kind.jar(root);
        if (!Files.exists(jar)) {
            throw CommandFailure.refused(
                    "not-built", kind.module() + " is not built. Run ./rensa up without --no-build.");
        }
        return ofJava(List.of("-jar", jar.toString()));
    }

    /** Runs this JVM's Java. The arguments name the program. */
    public List<String> ofJava(List<String> program) {
        List<String> command = new ArrayList<>();
        command.add(java());
        command.add("--enable-native-access=ALL-UNNAMED");
        if (startsQuickly) {
            // It must precede the option that needs it, so a user's own cannot replace it.
            command.add("-XX:+UnlockDiagnosticVMOptions");
        }
        Set<String> chosen = chosenOptions().map(ServiceCommand::purpose).collect(Collectors.toSet());
        defaults().stream().filter(option -> !chosen.contains(purpose(option))).forEach(command::add);
        command.addAll(options);
        addSettings(command);
        command.addAll(program);
        return command;
    }

    /** Runs the native program, which takes no JVM options. */
    public List<String> ofNative(Path root) {
        Path program = kind.nativeProgram(root)
                .orElseThrow(() -> CommandFailure.refused(
                        "not-built",
                        "RENSA_PACKAGING is native, but the " + kind.word()
                                + " has no native program. Build it with ./rensa native."));
        List<String> command = new ArrayList<>(List.of(program.toString(), heap(), EXIT_ON_FULL_HEAP));
        addSettings(command);
        return command;
    }

    /** Prepares a process that reads no input, and adds all its output to a log. */
    public static ProcessBuilder logging(List<String> command, Path log) throws IOException {
        Files.createDirectories(log.getParent());
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .redirectInput(new File("/dev/null"));
    }

    private static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    private Stream<String> chosenOptions() {
        return Stream.concat(inheritedOptions.stream(), options.stream());
    }

    private List<String> defaults() {
        List<String> defaults = new ArrayList<>(TUNING);
        defaults.add(EXIT_ON_FULL_HEAP);
        if (limitsHeap) {
            defaults.add(heap());
            // The JVM does not start if two sizes contradict each other.
            if (kind == ServiceKind.NODE && chosenOptions().noneMatch(ANY_HEAP_SIZE.asMatchPredicate())) {
                defaults.add(INITIAL_NODE_HEAP);
            }
        }
        if (startsQuickly) {
            defaults.addAll(QUICK_START);
        }
        if (startsQuickly || kind != ServiceKind.NODE) {
            defaults.add("-XX:+UseSerialGC");
        }
        return defaults;
    }

    private String heap() {
        return kind == ServiceKind.NODE ? "-Xmx512m" : "-Xmx256m";
    }

    private void addSettings(List<String> command) {
        settings.forEach((name, value) -> command.add("-D" + name + "=" + value));
    }

    private static String purpose(String option) {
        if (HEAP.matcher(option).matches()) {
            return "heap";
        }
        return COLLECTOR.matcher(option).matches() ? "collector" : option.replaceAll("^-XX:[+-]?|=.*", "");
    }
}
