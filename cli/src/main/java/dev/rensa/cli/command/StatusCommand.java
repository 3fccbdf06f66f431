package dev.rensa.cli.command;

import dev.rensa.cli.local.IsolationWarning;
import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.local.ProcessTable;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.status.Status;
import dev.rensa.cli.status.WalletStatusReport;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.view.ServiceStatus;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows whether a network works, and what ends a standstill. */
public final class StatusCommand {

    private StatusCommand() {}

    @Command(
            name = "status",
            description = {
                "Show whether the network works, and the command that ends a standstill.",
                "It shows the processes of ./rensa up. With --wallet-url or --json it asks the wallet service instead."
            },
            footer = {"status", "status --wallet-url https://wallet.example"})
    static void status(@Mixin WalletSession session) throws IOException {
        Terminal terminal = session.terminal();
        if (!session.isLocal() || terminal.script().isEmpty() || terminal.wantsJson()) {
            WalletStatusReport.print(session);
            return;
        }
        NetworkHome home = NetworkHome.of(terminal);
        Optional<ServiceStatus> wallet = home.wasStarted() ? session.statusIfAnswering() : Optional.empty();
        List<String> obstacles = wallet.map(ServiceStatus::obstacles)
                .orElseGet(() -> home.wasStarted() ? ProcessTable.walletObstacles(home.settings()) : List.of());
        ProcessTable.Summary processes = ProcessTable.print(home, terminal, !obstacles.isEmpty());
        boolean standsStill = false;
        if (processes.anyRuns()) {
            terminal.say("");
            standsStill = Status.print(home.settings().nodes(), terminal);
            wallet.ifPresent(status -> WalletStatusReport.printNotices(status.json(), terminal));
            IsolationWarning.print(home.settings(), terminal);
        }
        if (!obstacles.isEmpty()) {
            throw wallet.map(WalletStatusReport::cannotPay)
                    .orElseGet(() -> notReady("The wallet cannot pay now. " + obstacles));
        }
        // The nodes report a standstill before the wallet has read it.
        if (standsStill) {
            throw notReady("The ledger stands still.");
        }
        if (!processes.walletWorks()) {
            throw notReady("The wallet is down or not healthy, so it cannot pay.");
        }
    }

    private static CommandFailure notReady(String message) {
        return new CommandFailure(ExitStatus.UNAVAILABLE, "not-ready", message);
    }
}
