package dev.rensa.network.contract;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Generators of clients and programs that check documents, as {@code ./rensa test all} installs them; without them a test is skipped. */
final class ClientTools {

    private static final Path ROOT = Path.of(System.getProperty("rensa.root"));

    /** The programs that use the generated clients, and the settings of the tools. */
    private static final List<String> SOURCES =
            List.of("examples/typescript", "examples/python", "testing/network-tests/src/test/clients");

    /** Each call takes some seconds, and the contract test some minutes; this only ends what hangs. */
    private static final Duration LIMIT = Duration.ofMinutes(15);

    private final Path tools;
    private final Path work;
    private final Map<String, String> environment;

    private ClientTools(Path tools, Path work, Map<String, String> environment) {
        this.tools = tools;
        this.work = work;
        this.environment = environment;
    }

    /**
     * Prepares a folder in which the tools run.
     *
     * @param environment variables that their settings refer to
     */
    static ClientTools in(Path work, Map<String, String> environment) {
        RensaScript.Outcome found = RensaScript.at(ROOT.resolve("rensa")).run("test", "tools");
        assumeTrue(found.succeeded(), () -> "Clients are not generated: " + found.output());
        Path tools = Path.of(found.output().lines().toList().getLast());
        try {
            for (String folder : SOURCES) {
                copyFiles(ROOT.resolve(folder), work);
            }
            Files.createSymbolicLink(work.resolve("node_modules"), tools.resolve("node_modules"));
            Files.createSymbolicLink(work.resolve("npm"), tools.resolve("npm"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new ClientTools(tools, work, environment);
    }

    /** Folders are left out, because trying an example leaves its packages and generated clients there. */
    static void copyFiles(Path folder, Path work) throws IOException {
        try (Stream<Path> sources = Files.list(folder)) {
            for (Path source : sources.filter(Files::isRegularFile).toList()) {
                Files.copy(source, work.resolve(source.getFileName()));
            }
        }
    }

    /** What a program printed, and how it ended. */
    record Answer(int exitCode, String output) {
        /** The output of a call that must have succeeded. */
        String orFail() {
            if (exitCode != 0) {
                // The report of a test run shows the first lines, and the contract test begins with its settings.
                String cause = output.replaceFirst("(?s)^.*?\n=+ (ERRORS|FAILURES) =+\n", "");
                throw new AssertionError("It ended with " + exitCode + ":\n" + cause.replace("\n\n", "\n"));
            }
            return output;
        }
    }

    /** Calls a program of the Python packages. */
    Answer python(String program, String... arguments) {
        return call("python3", tools.resolve("python/bin").resolve(program).toString(), arguments);
    }

    /** Calls one of the Python programs of this folder. */
    Answer pythonProgram(String file, String... arguments) {
        return call("python3", file, arguments);
    }

    /** Calls a program of the npm packages. */
    Answer npm(String program, String... arguments) {
        return call("node", tools.resolve("node_modules/.bin").resolve(program).toString(), arguments);
    }

    /** Calls a compiled program of this folder. */
    Answer nodeProgram(String file, String... arguments) {
        return call("node", file, arguments);
    }

    private Answer call(String interpreter, String program, String... arguments) {
        Path output = work.resolve("output.txt");
        List<String> command = Stream.concat(Stream.of(interpreter, program), Stream.of(arguments))
                .toList();
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(work.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("PYTHONPATH", tools.resolve("python") + ":" + work);
        builder.environment().put("NO_PROXY", "127.0.0.1");
        builder.environment().put("REDOCLY_TELEMETRY", "off");
        builder.environment().put("REDOCLY_SUPPRESS_UPDATE_NOTICE", "true");
        builder.environment().putAll(environment);
        try {
            Process process = builder.start();
            process.getOutputStream().close();
            if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
                throw new AssertionError(command + " did not end within " + LIMIT + ":\n" + read(output));
            }
            return new Answer(process.exitValue(), read(output));
        } catch (IOException e) {
            throw new UncheckedIOException(command + " cannot be run", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(command + " was interrupted", e);
        }
    }

    private static String read(Path output) throws IOException {
        return new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
    }
}
