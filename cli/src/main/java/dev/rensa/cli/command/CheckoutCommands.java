package dev.rensa.cli.command;

import dev.rensa.cli.demo.Demo;
import dev.rensa.cli.local.NetworkSettings;
import dev.rensa.cli.local.RensaScript;
import dev.rensa.cli.session.ThisMachine;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.status.Status;
import dev.rensa.cli.status.WalletStatusReport;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The commands that serve {@code ./rensa} itself. */
public final class CheckoutCommands {

    private CheckoutCommands() {}

    @Command(
            name = "demo",
            hidden = true,
            description = "Play a payment, a crash and a café on the network of ./rensa up.",
            footer = "demo")
    static void demo(@Mixin WalletSession session) {
        Terminal terminal = session.terminal();
        NetworkSettings network = network(terminal);
        if (!Demo.play(RensaScript.at(terminal.script().orElseThrow()), network, session.rensa(), terminal.out())) {
            throw new CommandFailure(
                    ExitStatus.REFUSED,
                    "demo",
                    "./rensa status and ./rensa logs may say more; ./rensa up starts again what is down.");
        }
    }

    @Command(
            name = "status",
            description = "Show the state of the wallet service and its nodes.",
            footer = "status --wallet-url https://wallet.example")
    static void status(@Mixin WalletSession session) {
        Terminal terminal = session.terminal();
        if (session.isLocal() && terminal.script().isPresent() && !terminal.wantsJson()) {
            Status.print(network(terminal).nodes(), terminal);
            return;
        }
        WalletStatusReport.print(session);
    }

    private static NetworkSettings network(Terminal terminal) {
        return ThisMachine.network(terminal)
                .orElseThrow(() ->
                        CommandFailure.usage("This needs the network of a checkout. Run ./rensa up there first."));
    }
}
