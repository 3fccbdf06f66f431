package dev.rensa.cli.status;

import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.ServiceStatus;
import dev.rensa.protocol.api.standstill.StandstillView;
import java.util.ArrayList;
import java.util.List;

/** Prints the state of a wallet service and of its nodes. */
public final class WalletStatusReport {

    private WalletStatusReport() {}

    /** Ends with a failure if the wallet cannot pay. */
    public static void print(WalletSession session) {
        Terminal terminal = session.terminal();
        ServiceStatus status = session.rensa().status();
        String withoutAssets = status.hasNode() ? "no" : "unknown";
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
        String verdict = status.isReady() ? " answers, but cannot pay." : " is not ready.";
        terminal.say(
                "The wallet at " + session.rensa().connection().url() + (status.canPay() ? " is ready." : verdict));
        terminal.say(table);
        printStandstills(status.json(), terminal);
        printNotices(status.json(), terminal);
        if (!status.canPay()) {
            throw cannotPay(status);
        }
        terminal.result(status.json());
    }

    public static CommandFailure cannotPay(ServiceStatus status) {
        List<String> causes =
                status.json().list("obstacles", each -> each.text("detail") + " [" + each.text("code") + "]");
        return new CommandFailure(ExitStatus.UNAVAILABLE, "not-ready", "The wallet cannot pay now.")
                .listing(causes)
                .with("status", status.json());
    }

    /** Says which nodes fail the proof, and what the wallet waits for. */
    public static void printNotices(JsonObject status, Terminal terminal) {
        for (JsonObject node : status.has("nodes") ? status.list("nodes", each -> each) : List.<JsonObject>of()) {
            if (node.text("state").equals("unproven")) {
                terminal.say("");
                terminal.say("The wallet does not use the node at " + node.text("url") + ": " + node.text("reason")
                        + ". [unproven]");
            }
        }
        if (status.has("stalledTasks")) {
            terminal.say("");
            for (JsonObject task : status.list("stalledTasks", each -> each)) {
                terminal.say(
                        "The wallet's task " + task.text("task") + " has waited " + task.number("waitingMillis") / 1_000
                                + " s for the " + task.text("waitsFor") + ": " + task.text("detail"));
            }
        }
        status.findObject("recovery").ifPresent(recovery -> {
            terminal.say("");
            terminal.say("Payments may be delayed: " + recovery.text("detail") + ". ["
                    + String.join(", ", recovery.texts("waitsFor")) + "]");
        });
        status.findObject("reconciliation").ifPresent(reconciliation -> printProblem(reconciliation, terminal));
    }

    private static void printProblem(JsonObject reconciliation, Terminal terminal) {
        reconciliation.findObject("problem").ifPresent(problem -> {
            terminal.say("");
            terminal.say(problem.text("detail") + " [" + problem.text("code") + "]");
            terminal.say(problem.text("step"));
        });
        if (reconciliation.has("stuckTransfers")) {
            terminal.say("These transfers hold up their accounts:");
            reconciliation.texts("stuckTransfers").forEach(id -> terminal.say("  " + id));
        }
    }

    private static void printStandstills(JsonObject status, Terminal terminal) {
        StandstillReport report = new StandstillReport();
        List<String> urls = new ArrayList<>();
        for (JsonObject node : status.list("nodes", each -> each)) {
            StandstillReport.read(node).ifPresent(standstill -> {
                report.add(node.findText("name").orElse(node.text("url")), standstill);
                urls.add(node.text("url"));
            });
        }
        report.lines().forEach(terminal::say);
        report.command().ifPresent(command -> {
            if (command.equals(StandstillView.RESUME)) {
                terminal.say("The following command explains its risk and asks first.");
                terminal.say("Run this where the nodes can be reached, with their admin key in RENSA_ADMIN_KEY:");
                terminal.say("  " + terminal.program() + " " + command + " --node-url '"
                        + String.join(",", urls).replace("'", "%27") + "'");
            } else {
                terminal.say("Run this on the machine of a local network. For a cluster, see docs/operate/restore.md.");
                terminal.say("  " + terminal.program() + " " + command);
            }
        });
    }
}
