package dev.rensa.cli.status;

import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.ServiceStatus;

/** Prints the state of a wallet service and of its nodes. */
public final class WalletStatusReport {
    private WalletStatusReport() {}

    /** Ends with a failure if the wallet is not ready. */
    public static void print(WalletSession session) {
        Terminal terminal = session.terminal();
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
}
