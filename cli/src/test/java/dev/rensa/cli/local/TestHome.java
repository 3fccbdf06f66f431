package dev.rensa.cli.local;

import dev.rensa.cli.local.up.UpOptions;
import dev.rensa.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;

/** A network's folder and a terminal. Its services are shell scripts in the place of native programs. */
public final class TestHome {

    public final NetworkHome home;
    public final Terminal terminal;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    /** Takes further variables as {@code NAME=value}. */
    public TestHome(Path folder, String... variables) throws IOException {
        Map<String, String> environment = new HashMap<>(Map.of(
                "PATH", System.getenv("PATH"),
                "RENSA_PACKAGING", "native",
                "RENSA_SCRIPT", folder.resolve("rensa").toString(),
                "RENSA_HOME", Files.createDirectories(folder).toString()));
        Stream.of(variables).map(each -> each.split("=", 2)).forEach(each -> environment.put(each[0], each[1]));
        PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);
        terminal = new Terminal(InputStream.nullInputStream(), stream, stream, environment, false);
        home = NetworkHome.of(terminal);
    }

    public static UpOptions options(String line) {
        return CommandLine.populateCommand(
                new UpOptions(), ServiceEnvironment.words(line).toArray(String[]::new));
    }

    public String output() {
        return output.toString(StandardCharsets.UTF_8);
    }

    public Path write(String name, String text) throws IOException {
        Path file = home.folder().resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    public HomeProcesses processes() {
        return new HomeProcesses(home, terminal);
    }

    /** Makes these lines the program of a service. */
    public void install(ProcessName name, String lines) throws IOException {
        Path program = write(name.kind().module() + "/target/test-runner", "#!/bin/sh\n" + lines);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }

    /** Starts these lines as a service. */
    HealthWait launch(ProcessName name, String lines, InstantSource clock) throws IOException {
        install(name, lines);
        HealthWait wait = new HealthWait(home, terminal, clock);
        processes().launch(List.of(name), home.settings(), wait);
        return wait;
    }
}
