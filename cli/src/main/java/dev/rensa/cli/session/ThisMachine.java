package dev.rensa.cli.session;

import dev.rensa.cli.local.AdminKeys;
import dev.rensa.cli.local.DurableFiles;
import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.local.NetworkSettings;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** The network that {@code ./rensa up} has started, as the script hands it over. */
public final class ThisMachine {

    private ThisMachine() {}

    /** Its addresses; empty outside the checkout. */
    public static Optional<NetworkSettings> network(Terminal terminal) {
        return NetworkHome.find(terminal).filter(NetworkHome::wasStarted).map(NetworkHome::settings);
    }

    /** The administrator's key that {@code up} has created, if this user may read it. */
    static Optional<String> walletKey(Terminal terminal) {
        Optional<NetworkHome> home = NetworkHome.find(terminal);
        try {
            return home.isPresent() ? DurableFiles.readValue(home.get().walletKeyFile()) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** The admin key that {@code up} has created for the node at this URL, if this user may read it. */
    static Optional<String> nodeKey(String url, Terminal terminal) {
        Optional<Path> file = NetworkHome.find(terminal).flatMap(home -> AdminKeys.fileForNode(url, home));
        try {
            return file.isPresent() ? DurableFiles.readValue(file.get()) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Takes the option that names another network. */
    static CommandFailure missing(Terminal terminal, String option) {
        return terminal.script().isPresent()
                ? new CommandFailure(
                        ExitStatus.UNAVAILABLE,
                        "no-network",
                        "No network was started yet. Start one with `./rensa up`, join one with"
                                + " `./rensa up --join TEXT`, or name another with " + option + ".")
                : CommandFailure.usage("The address of the service is missing. Give it with " + option + ".");
    }
}
