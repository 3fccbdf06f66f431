package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs commands of the wallet's program on the wallet of {@code ./rensa up}, with that service's settings. */
public final class WalletProgram {

    private final NetworkHome home;
    private final Terminal terminal;

    public WalletProgram(NetworkHome home, Terminal terminal) {
        this.home = home;
        this.terminal = terminal;
    }

    /** Adds a backup to a folder, and keeps this many of the newest. The wallet may run. */
    public void backUp(Path folder, String passphrase, int keep) throws IOException {
        if (!Files.isDirectory(home.data(ProcessName.WALLET))) {
            throw CommandFailure.refused(
                    "no-wallet", home.data(ProcessName.WALLET) + " is missing, so there is nothing to back up.");
        }
        run(List.of("backup", folder.toAbsolutePath().toString(), "--keep=" + keep), passphrase);
    }

    /** Restores a file, or the newest one of a folder. The lock keeps {@code up} from starting the wallet meanwhile. */
    public void restore(Path place, String passphrase) throws IOException {
        try (var _ = HomeAccess.lock(home, terminal)) {
            if (RunningProcess.find(home, ProcessName.WALLET).isPresent()) {
                throw CommandFailure.refused(
                        "already-running", "The wallet is running. Stop it first: ./rensa kill wallet.");
            }
            run(List.of("restore", place.toAbsolutePath().toString()), passphrase);
        }
        terminal.say("./rensa up starts the wallet.");
    }

    private void run(List<String> arguments, String passphrase) throws IOException {
        List<String> lines = new ArrayList<>();
        try (CommandFolders folders = new CommandFolders(terminal)) {
            Path temporary = folders.createIn(Files.createDirectories(home.run()));
            LaunchSettings settings = LaunchSettings.onData(ProcessName.WALLET, home, temporary);
            List<String> command =
                    new ArrayList<>(new ServiceCommand(ServiceKind.WALLET, settings.toMap(), home.environment())
                            .with(List.of("-XX:-ExitOnOutOfMemoryError"))
                            .ofJar(home.root()));
            command.addAll(arguments);
            // The user's file may be a pipe, which only this process can read.
            command.add("--passphrase-file=/dev/stdin");
            ProcessBuilder builder = new ProcessBuilder(command)
                    .directory(Files.createDirectories(home.data(ProcessName.WALLET))
                            .toFile())
                    .redirectErrorStream(true);
            int status =
                    ChildProgram.run(ServiceEnvironment.apply(home.environment(), builder), folders::close, child -> {
                        send(passphrase, child);
                        lines.addAll(outputOf(child));
                    });
            if (status == ExitStatus.USAGE.number()) {
                throw CommandFailure.usage(String.join(" ", lines));
            }
            if (status != 0) {
                throw CommandFailure.refused("failed", "The " + arguments.getFirst() + " has failed:")
                        .listing(lines);
            }
        }
        lines.forEach(terminal::say);
        terminal.result(JsonObject.EMPTY.with("details", lines));
    }

    private static void send(String passphrase, Process child) {
        try (Writer input = child.outputWriter(StandardCharsets.UTF_8)) {
            // The program removes exactly one line end.
            input.write(passphrase + "\r\n");
        } catch (IOException _) {
            // The program has ended already, and its output says why.
        }
    }

    private static List<String> outputOf(Process child) {
        try (BufferedReader output = child.inputReader(StandardCharsets.UTF_8)) {
            return output.readAllLines();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
