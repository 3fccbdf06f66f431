package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.json.JsonObject;
import dev.rensa.host.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The last step of a restore: puts the chains of all nodes aside, and gives one node the restored chain. A record of the
 * swap is written first. Without it no chain has changed. With it, each command that uses a chain completes the swap
 * before it goes on. So no node ever starts with half a restore.
 *
 * @param target the node whose {@link #stage} holds the restored chain
 * @param aside the name that the former chains get
 */
public record ChainSwap(ProcessName target, String trustedBlock, String aside) {

    /** The data directory in which the chain is built. It lies in the node's own, which may be another file system. */
    public static Path stage(NetworkHome home, ProcessName node) {
        return home.data(node).resolve("restore-stage");
    }

    /** The temporary files of the programs that a restore runs. */
    public static Path workplace(NetworkHome home) {
        return home.run().resolve("restore.tmp");
    }

    static boolean isUnfinished(NetworkHome home) {
        return Files.exists(recordFile(home));
    }

    private static Path recordFile(NetworkHome home) {
        return home.network().resolve("restoring.json");
    }

    /** The caller holds the lock, and no node runs. */
    public void commit(NetworkHome home) throws IOException {
        DataLocks.requireNoOtherUser(home, home.nodesWithChains());
        JsonObject record = JsonObject.EMPTY
                .with("node", target.number())
                .with("trustedBlock", trustedBlock)
                .with("aside", aside);
        AtomicFile.syncFolder(home.data(target));
        DurableFiles.write(recordFile(home), record.toJson());
        complete(home);
    }

    /** Completes an interrupted restore if it has a record, and discards it otherwise. The caller holds the lock. */
    public static void recover(NetworkHome home, Terminal terminal) throws IOException {
        endLeftPrograms(home);
        if (isUnfinished(home)) {
            DataLocks.requireNoOtherUser(home, home.nodesWithChains());
            JsonObject record = JsonObject.parse(Files.readString(recordFile(home)));
            ProcessName target = ProcessName.node(record.integer("node"));
            ChainSwap swap = new ChainSwap(target, record.text("trustedBlock"), record.text("aside"));
            swap.complete(home);
            terminal.note("An interrupted restore is now complete, with rensa.trusted-block=" + swap.trustedBlock());
        }
        discardStages(home);
    }

    /** Leaves a stage that the record names. */
    public static void discardStages(NetworkHome home) throws IOException {
        if (!isUnfinished(home)) {
            for (ProcessName node : ProcessName.nodes(ProcessName.MAX_NODES)) {
                DurableFiles.deleteTree(stage(home, node));
            }
            DurableFiles.deleteTree(workplace(home));
        }
    }

    /** A restore that was killed leaves the node's program running, which holds a chain or writes to the stage. */
    static void endLeftPrograms(NetworkHome home) {
        if (Files.exists(workplace(home))) {
            String mark = " --result=" + workplace(home) + "/";
            ProcessHandle.allProcesses()
                    .filter(process -> SystemProcesses.commandLine(process).contains(mark))
                    .forEach(SystemProcesses::kill);
        }
    }

    /** Every step can be repeated. While the restored chain is on the stage, each node's chain is a former one. */
    private void complete(NetworkHome home) throws IOException {
        Path restored = stage(home, target).resolve("chain");
        // The empty stage outlasts the record, and then shows that the chain has arrived.
        boolean hasArrived =
                Files.exists(stage(home, target)) && home.nodesWithChains().equals(List.of(target));
        if (!Files.exists(restored) && !hasArrived) {
            throw CommandFailure.refused(
                    "restore-unfinished",
                    "A restore was interrupted, and its chain " + restored
                            + " is missing. If that volume is not mounted,"
                            + " mount it. Otherwise delete " + recordFile(home)
                            + ", and repeat ./rensa restore before you start a node.");
        }
        DurableFiles.write(home.trustedBlockFile(), trustedBlock + "\n");
        if (Files.exists(restored)) {
            for (ProcessName node : home.nodesWithChains()) {
                AtomicFile.move(home.chain(node), home.data(node).resolve(aside));
            }
            AtomicFile.move(restored, home.chain(target));
        }
        DurableFiles.delete(recordFile(home));
    }
}
