package dev.rensa.cli.local.up;

import dev.rensa.cli.local.FirstNode;
import dev.rensa.cli.local.IsolationWarning;
import dev.rensa.cli.local.LaunchSettings;
import dev.rensa.cli.local.LinkEntry;
import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.local.NetworkSettings;
import dev.rensa.cli.local.OpenAddresses;
import dev.rensa.cli.local.ProcessName;
import dev.rensa.cli.local.join.Invitation;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What {@code up} says when the services are healthy. */
record StartReport(NetworkHome home, NetworkSettings network, Terminal terminal) {

    static String row(Object label, Object text) {
        return String.format(Locale.ROOT, "  %-10s %s", label, text);
    }

    void print() throws IOException {
        boolean hasFaucet = !home.isReal();
        terminal.say("");
        network.names().forEach(name -> terminal.say(row(name, network.url(name))));
        terminal.say("");
        if (network.links().isShared()) {
            FirstNode.ask(network, "/status").ifPresent(this::showRole);
            terminal.say("./rensa status shows the peers. ./rensa down stops the services of this machine.");
        } else {
            terminal.say((hasFaucet ? "./rensa demo plays a payment, a crash and a recovery. " : "")
                    + "./rensa down stops the network.");
            if (home.hasGenesis()) {
                terminal.say("docs/shop/tutorial.md opens a café with points. ./rensa help lists the commands.");
            }
        }
        if (network.hasLab()) {
            terminal.say("Break the network on purpose in the lab: " + network.explorer() + "/lab");
        }
        terminal.say(
                hasFaucet
                        ? "Open the wallet, press Get 10 test coins, and watch them travel in the explorer."
                        : "Open the wallet, make a payment, and watch it travel in the explorer.");
        showTill();
        showKeys();
        showInvitation();
        IsolationWarning.print(network, terminal);
    }

    private void showRole(JsonObject status) {
        String role = status.findText("role").orElse("miner");
        if (network.links().has(LinkEntry.NAME)) {
            terminal.say("Your node " + status.text("name") + " is a " + role + " of " + status.text("network") + ".");
        }
        if (role.equals("validator")) {
            List<String> absent = FirstNode.ask(network, "/validators").stream()
                    .flatMap(view -> view.list("validators", each -> each).stream())
                    .filter(each -> !each.flag("connected"))
                    .map(each -> each.findText("name").orElse(each.text("nodeKey")))
                    .toList();
            if (!absent.isEmpty()) {
                String names = String.join(", ", absent);
                terminal.say(
                        status.number("height") == 0
                                ? "The network waits for " + names + ". It begins when their validators have started."
                                : "These validators are not connected yet: " + names + ".");
            }
        }
    }

    private void showTill() throws IOException {
        if (network.links().has(LinkEntry.SERVE) && showAddresses(ProcessName.WALLET)) {
            String till = network.servedUrl(ProcessName.WALLET).orElseThrow() + "/till";
            terminal.say("Tablets and phones reach these addresses. docs/shop/tills.md shows how a till gets its key.");
            terminal.say(row("till", till));
            if (LaunchSettings.mayServe(ProcessName.EXPLORER, home)) {
                terminal.say(
                        row("explorer", network.servedUrl(ProcessName.EXPLORER).orElseThrow()));
                terminal.say("The explorer shows the whole ledger, and needs no key.");
            } else {
                terminal.say("The explorer stays on this machine, because it would show the ledger without a key.");
            }
            TerminalQr.print(till, terminal);
            if (!network.links().has(LinkEntry.CERTIFICATE)) {
                terminal.say(
                        "Without --certificate, others in this network can read keys and cards' codes, and browsers"
                                + " refuse the camera.");
            }
        }
    }

    private void showKeys() throws IOException {
        if (Files.exists(home.walletKeyFile())
                && !home.userSettings(ProcessName.WALLET).hasWalletKey()) {
            terminal.say("The wallet needs an API key. The administrator's is in " + home.walletKeyFile()
                    + ", where ./rensa finds it.");
        }
        if (Files.exists(home.nodesKeyFile())) {
            terminal.say("The nodes' admin key is in " + home.nodesKeyFile() + ", where ./rensa finds it.");
        }
    }

    private void showInvitation() throws IOException {
        Optional<String> host = network.links().find(LinkEntry.LISTEN);
        if (host.isEmpty() || !showAddresses(ProcessName.FIRST_NODE)) {
            return;
        }
        terminal.say(
                home.hasMembers()
                        ? "A newcomer joins with this line, after your ./rensa members add:"
                        : "Everybody who reaches " + host.get() + " can read this ledger. Others join with this line:");
        terminal.say(Invitation.line(home).orElse("node-1 does not answer at the moment. Repeat ./rensa up."));
    }

    /** Says where a service listens, and returns whether other machines can reach it. */
    private boolean showAddresses(ProcessName name) {
        OpenAddresses open = OpenAddresses.askOrExpect(name, home);
        boolean isOpen = open.problem().isEmpty();
        terminal.say("");
        open.describe().ifPresent(isOpen ? terminal::say : terminal::note);
        return isOpen;
    }
}
