package dev.rensa.cli.command;

import dev.rensa.cli.demo.Demo;
import dev.rensa.cli.local.NetworkSettings;
import dev.rensa.cli.local.RensaScript;
import dev.rensa.cli.session.ThisMachine;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.status.Status;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.ServiceStatus;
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
            Status.print(network(terminal).nodes(), terminal.out());
            return;
        }
        ServiceStatus status = session.rensa().status();
        String withoutAssets = status.isReady() ? "no" : "unknown";
        TextTable table = new TextTable()
                .row("network", status.networkName().orElse("unknown"))
                .row("assets", status.hasAssets() ? "yes" : withoutAssets)
                .row("open payments", status.openPayments());
        for (JsonObject node : status.json().list("nodes", each -> each)) {
            table.row(
                    node.findText("name").orElse(node.text("url")),
                    node.text("state")
                            + node.find("height")
                                    .map(height -> ", height " + height)
                                    .orElse("")
                            + node.findText("reason")
                                    .map(reason -> ": " + reason)
                                    .orElse(""));
        }
        terminal.say("The wallet at " + session.rensa().connection().url()
                + (status.isReady() ? " is ready." : " is not ready."));
        terminal.say(table);
        if (!status.isReady()) {
            throw new CommandFailure(
                            ExitStatus.UNAVAILABLE, "not-ready", "The wallet needs its database and a usable node.")
                    .with("status", status.json());
        }
        terminal.result(status.json());
    }

    private static NetworkSettings network(Terminal terminal) {
        return ThisMachine.network(terminal)
                .orElseThrow(() ->
                        CommandFailure.usage("This needs the network of a checkout. Run ./rensa up there first."));
    }
}
