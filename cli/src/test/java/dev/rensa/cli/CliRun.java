package dev.rensa.cli;

import dev.rensa.cli.terminal.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** How one command ended, with its errors and notes. */
record CliRun(int status, String err) {

    static CliRun of(String line, Map<String, String> environment) {
        return of(line, environment, "", OutputStream.nullOutputStream());
    }

    static CliRun of(String line, Map<String, String> environment, String input, OutputStream out) {
        return of(line, environment, input, out, false);
    }

    static CliRun of(String line, Map<String, String> environment, String input, OutputStream out, boolean isPipe) {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                environment,
                false);
        int status = new RensaCli(terminal, () -> isPipe).run(List.of(line.split(" ")));
        return new CliRun(status, err.toString(StandardCharsets.UTF_8));
    }
}
