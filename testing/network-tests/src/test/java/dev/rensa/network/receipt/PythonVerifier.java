package dev.rensa.network.receipt;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Runs the verifier of the test clients. Without Python its tests are skipped. */
public final class PythonVerifier {
    private static final Path PROGRAM = Path.of(System.getProperty("rensa.root"), "examples/python/verify_receipt.py");

    private final Path directory;

    private PythonVerifier(Path directory) {
        this.directory = directory;
    }

    /** What the program printed, and how it ended. */
    public record Answer(int exitCode, String output) {}

    public static PythonVerifier in(Path directory, String genesis) throws IOException {
        assumeTrue(hasPython(), "there is no python3, so receipts are verified by Java alone");
        Files.writeString(directory.resolve("genesis.json"), genesis);
        return new PythonVerifier(directory);
    }

    private static boolean hasPython() {
        try {
            return run("python3", "--version").exitCode() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    public Answer verify(String receipt, String... restores) throws IOException {
        Path file = Files.writeString(directory.resolve("receipt.json"), receipt);
        Stream<String> command = Stream.of(
                "python3",
                PROGRAM.toString(),
                file.toString(),
                directory.resolve("genesis.json").toString());
        return run(Stream.concat(command, Stream.of(restores)).toArray(String[]::new));
    }

    private static Answer run(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Answer(process.waitFor(), output);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
