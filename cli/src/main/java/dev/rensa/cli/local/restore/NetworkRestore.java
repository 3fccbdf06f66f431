package dev.rensa.cli.local.restore;

import dev.rensa.cli.local.ChainSwap;
import dev.rensa.cli.local.DurableFiles;
import dev.rensa.cli.local.HomeAccess;
import dev.rensa.cli.local.HomeProcesses;
import dev.rensa.cli.local.LaunchSettings;
import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.local.NetworkSettings;
import dev.rensa.cli.local.NodeProgram;
import dev.rensa.cli.local.ProcessName;
import dev.rensa.cli.local.ServiceKind;
import dev.rensa.cli.local.UserSettings;
import dev.rensa.cli.local.up.NetworkStart;
import dev.rensa.cli.local.up.UpOptions;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The command {@code restore}. It builds the new chain beside the old ones, which checks the backup while the network
 * still runs. Only {@link ChainSwap} changes a chain, and none is deleted.
 */
public final class NetworkRestore {

    /** The codes of a node that has no block to continue the backup with. */
    private static final Set<String> ADDS_NOTHING = Set.of("node-behind", "other-history", "lost-history");

    /** The codes of a run that has saved every block of a node. */
    private static final Set<String> ADDED_ALL = Set.of("done", "state-not-saved");

    private static final String IF_TOO_SHORT =
            "If the backup only ends too early, extend it first: ./rensa backup FOLDER,"
                    + " or from a stopped node with ./rensa node backup NAME FOLDER.";

    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT);

    private final NetworkHome home;
    private final Path backup;
    private final Terminal terminal;
    private final HomeProcesses processes;
    private Optional<AgreedRestore> agreed = Optional.empty();

    public NetworkRestore(NetworkHome home, Path backup, Terminal terminal) {
        this.home = home;
        this.backup = backup.toAbsolutePath();
        this.terminal = terminal;
        this.processes = new HomeProcesses(home, terminal);
    }

    /** Takes part in the restore that another member has begun. */
    public NetworkRestore to(AgreedRestore restore) {
        agreed = Optional.of(restore);
        return this;
    }

    /**
     * Restores the ledger, and starts the network again if it was running.
     *
     * @param allBlocks whether every block is kept; without a choice, unless all nodes prune
     */
    public void run(Optional<Boolean> allBlocks) throws IOException {
        requireBackup();
        processes.requireNoUnits();
        if (agreed.isEmpty() && home.settings().links().isShared()) {
            terminal.note("All members must have stopped their nodes. Only the one with the longest backup restores"
                    + " without --to.");
        }
        if (processes.anyRuns() || !home.nodesWithChains().isEmpty()) {
            terminal.confirm(
                    "Stop the network, and replace its ledger by the backup? Later payments that no node has are lost.",
                    "Nothing was restored.");
        }
        // That variable was for the check of the backup. The nodes need the new value.
        NetworkHome afterwards = home.withoutVariable("RENSA_TRUSTED_BLOCK");
        boolean wasRunning;
        JsonObject result;
        try (var _ = HomeAccess.lock(home, terminal)) {
            processes.requireNoOtherUser();
            ChainSwap.recover(home, terminal);
            wasRunning = processes.anyRuns() || Files.exists(home.restartMark());
            requireRoomForNewerBlocks();
            requireStartable(afterwards, wasRunning);
            Optional<ProcessName> archive = archiveNode();
            try {
                result = agreed.isPresent() && agreed.get().isDone(home)
                        ? agreed.get().report(terminal)
                        : restore(archive.orElse(ProcessName.node(1)), allBlocks.orElse(archive.isPresent()));
            } finally {
                ChainSwap.discardStages(home);
            }
        }
        if (wasRunning) {
            new NetworkStart(afterwards, new UpOptions(), terminal).start();
        }
        terminal.result(result);
    }

    private void requireBackup() {
        if (!home.hasGenesis()) {
            throw CommandFailure.usage(home.folder()
                    + " holds no quorum network. Create it with ./rensa up --genesis FILE,"
                    + " then see docs/operate/restore.md.");
        }
        if (!Files.isDirectory(backup)) {
            throw CommandFailure.usage("There is no folder " + backup + ".");
        }
        if (!Files.isReadable(backup.resolve("genesis.json"))) {
            throw CommandFailure.usage(backup + " is not a backup of a ledger: it has no genesis.json.");
        }
    }

    private void requireRoomForNewerBlocks() {
        Path lock = backup.resolve("lock");
        boolean isWritable = Files.isWritable(backup) && (Files.isWritable(lock) || !Files.exists(lock));
        if (!isWritable && !home.nodesWithChains().isEmpty()) {
            throw CommandFailure.refused(
                    "no-permission",
                    "The nodes' newer blocks cannot be added to " + backup
                            + ", because you may not write to it. Keep all"
                            + " chains, copy the folder, and restore from the copy.");
        }
    }

    /** Finds now what would keep the restored network from starting. */
    private void requireStartable(NetworkHome afterwards, boolean restarts) throws IOException {
        NetworkSettings network = home.settings();
        for (ProcessName node : ProcessName.nodes(network.nodeCount())) {
            new LaunchSettings(node.toString(), afterwards.userSettings(node))
                    .require(LaunchSettings.LAB, network.hasLab(), "./rensa up sets it with --lab or --no-lab.")
                    .require(
                            LaunchSettings.TRUSTED_BLOCK,
                            "the new value of this restore",
                            "To check the backup against it, give it to this command as RENSA_TRUSTED_BLOCK.");
        }
        for (ProcessName service : List.of(ProcessName.WALLET, ProcessName.EXPLORER)) {
            new LaunchSettings(service.toString(), afterwards.userSettings(service))
                    .require(
                            LaunchSettings.trustedBlockOf(service),
                            "the new value of this restore",
                            "./rensa up passes the new value on.");
        }
        if (restarts) {
            for (ProcessName name : network.names()) {
                new HomeProcesses(afterwards, terminal).command(name, network);
            }
        }
    }

    /** The first node that keeps all blocks. Any other might delete them before this one has fetched them. */
    private Optional<ProcessName> archiveNode() throws IOException {
        for (ProcessName node : ProcessName.nodes(home.settings().nodeCount())) {
            Optional<UserSettings.Given> window = home.userSettings(node).find("rensa.history.window");
            if (window.isEmpty() || window.get().value().isEmpty()) {
                return Optional.of(node);
            }
        }
        return Optional.empty();
    }

    private JsonObject restore(ProcessName target, boolean allBlocks) throws IOException {
        terminal.announce("Checking the backup …");
        List<Path> checked = backupFiles();
        NodeProgram.Ending built = build(target, allBlocks);
        if (processes.anyRuns()) {
            DurableFiles.write(home.restartMark(), "");
            processes.stop(processes.running(), _ -> {});
            terminal.announce("The network is stopped. If the restore fails, ./rensa up starts it again.");
        }
        List<ProcessName> former = home.nodesWithChains();
        saveNewerBlocks(former);
        terminal.announce("Restoring the chain of " + target + " …");
        // A scheduled backup may have added blocks too.
        if (!backupFiles().equals(checked)) {
            built = build(target, allBlocks);
        }
        String aside = unusedName(former);
        new ChainSwap(target, built.result().text("trustedBlock"), aside).commit(home);

        built.unshown().forEach(terminal::say);
        if (!former.isEmpty()) {
            terminal.say("The former chains are in " + home.folder() + "/node-*/" + aside
                    + ". Delete them when you no longer need them.");
        }
        if (built.result().number("baseHeight") > 0) {
            terminal.say("The restored chain lacks older blocks, so their sales have no receipts and no refunds."
                    + (allBlocks ? " The backup begins after them." : " --all restores every block of the backup."));
        }
        announceNextSteps(built.result().text("trustedBlock"));
        return built.result();
    }

    private void announceNextSteps(String value) {
        boolean isShared = home.settings().links().isShared();
        terminal.announce("The services of this folder take that setting from " + home.trustedBlockFile() + ".");
        terminal.announce("It stays there. Give it to everybody who verifies receipts.");
        terminal.announce("");
        if (isShared && agreed.isEmpty()) {
            terminal.announce("Send this line to all other members. Each runs it on its own backup:");
            terminal.announce("./rensa restore ledger-backup --to " + value);
        }
        if (!Files.exists(home.restartMark())) {
            terminal.announce(isShared ? "Run ./rensa up when all members have restored." : "Run ./rensa up now.");
        }
    }

    /** A finished file of a backup never changes, so the names identify the content. */
    private List<Path> backupFiles() throws IOException {
        return DurableFiles.list(backup, "*.rensa");
    }

    private NodeProgram.Ending build(ProcessName target, boolean allBlocks) throws IOException {
        Path stage = ChainSwap.stage(home, target);
        DurableFiles.deleteTree(stage);
        List<String> arguments =
                new ArrayList<>(List.of("restore", backup.toString(), allBlocks ? "--all" : "--newest-state"));
        agreed.ifPresent(restore -> arguments.add("--to=" + restore.value()));
        NodeProgram.Ending built = program(target)
                .with(ServiceKind.NODE.dataSetting(), Files.createDirectories(stage))
                .with(LaunchSettings.LAB, home.settings().hasLab())
                .run(arguments);
        if (built.status() != 0) {
            built.unshown().forEach(terminal::note);
            throw CommandFailure.refused(built.code(), "Nothing was restored, and all chains are unchanged.")
                    .with("cause", built.unshown())
                    .listing(
                            home.nodesWithChains().isEmpty() || agreed.isPresent() ? List.of() : List.of(IF_TOO_SHORT));
        }
        return built;
    }

    /** Fails unless the backup then has every block that continues it. */
    private void saveNewerBlocks(List<ProcessName> nodes) throws IOException {
        List<ProcessName> postponed = new ArrayList<>();
        for (ProcessName node : nodes) {
            if (tryToSave(node).isPresent()) {
                // A node that prunes or is catching up may need the blocks of a later one.
                postponed.add(node);
            }
        }
        for (ProcessName node : postponed) {
            Optional<NodeProgram.Ending> failure = tryToSave(node);
            if (failure.isPresent()) {
                failure.get().unshown().forEach(terminal::note);
                throw CommandFailure.refused(
                                failure.get().code(),
                                "Nothing was restored, because " + node
                                        + " may have newer payments that could not be added to the backup.")
                        .with("cause", failure.get().unshown())
                        .listing(List.of(
                                "If the backup is damaged, in use or on a full disk, keep all chains, remove that cause and repeat.",
                                "Only if the cause is the chain itself, which ./rensa node verify " + node
                                        + " checks, move " + home.chain(node)
                                        + " away. Payments that only this node has are then lost."));
            }
        }
    }

    /** Returns the run if it has failed. */
    private Optional<NodeProgram.Ending> tryToSave(ProcessName node) throws IOException {
        terminal.announce("Saving the newer blocks of " + node + " …");
        NodeProgram.Ending saved = program(node).run(List.of("backup", backup.toString()));
        if (ADDED_ALL.contains(saved.code())) {
            saved.unshown().forEach(terminal::announce);
        } else if (ADDS_NOTHING.contains(saved.code())) {
            terminal.announce(node + " adds nothing to the backup.");
        } else {
            return Optional.of(saved);
        }
        return Optional.empty();
    }

    private NodeProgram program(ProcessName node) throws IOException {
        return new NodeProgram(home, terminal)
                .on(node, Files.createDirectories(ChainSwap.workplace(home)))
                .quiet();
    }

    private String unusedName(List<ProcessName> nodes) {
        return Stream.iterate(LocalDateTime.now(ZoneId.systemDefault()), time -> time.plusSeconds(1))
                .map(time -> "chain.before-" + STAMP.format(time))
                .filter(name -> nodes.stream()
                        .noneMatch(node -> Files.exists(home.data(node).resolve(name))))
                .findFirst()
                .orElseThrow();
    }
}
