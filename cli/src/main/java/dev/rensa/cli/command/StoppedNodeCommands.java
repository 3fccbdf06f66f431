package dev.rensa.cli.command;

import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.local.NodeProgram;
import dev.rensa.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Works on the data of one node of the network on this machine. */
@Command(name = "node", description = "Work on the data of a stopped node.")
public final class StoppedNodeCommands {

    private static final String NAME = "a stopped node, such as node-1";

    private StoppedNodeCommands() {}

    @Command(name = "verify", description = "Check its whole store.", footer = "node verify node-1")
    static void verify(
            @Parameters(paramLabel = "NAME", description = NAME) String name,
            @Option(names = "--signatures", description = "also check every signature") boolean signatures,
            @Mixin Terminal terminal)
            throws IOException {
        program(name, terminal).carryOut(signatures ? List.of("verify", "--signatures") : List.of("verify"));
    }

    @Command(name = "export", description = "Write its chain to a new file.", footer = "node export node-1 chain.bin")
    static void export(
            @Parameters(paramLabel = "NAME", description = NAME) String name,
            @Parameters(paramLabel = "FILE", description = "the new file") Path file,
            @Mixin Terminal terminal)
            throws IOException {
        program(name, terminal).carryOut(withPath("export", file));
    }

    @Command(
            name = "import",
            description = "Add the blocks of a file or a backup.",
            footer = "node import node-1 chain.bin")
    static void importBlocks(
            @Parameters(paramLabel = "NAME", description = NAME) String name,
            @Parameters(paramLabel = "FILE", description = "an exported chain, or the folder of a backup") Path file,
            @Mixin Terminal terminal)
            throws IOException {
        program(name, terminal).carryOut(withPath("import", file));
    }

    @Command(
            name = "backup",
            description = "Add its final blocks to a backup.",
            footer = "node backup node-1 ledger-backup")
    static void backup(
            @Parameters(paramLabel = "NAME", description = NAME) String name,
            @Parameters(paramLabel = "FOLDER", description = "the backup") Path folder,
            @Mixin Terminal terminal)
            throws IOException {
        program(name, terminal).carryOut(withPath("backup", folder));
    }

    private static NodeProgram program(String name, Terminal terminal) throws IOException {
        return new NodeProgram(NetworkHome.of(terminal), terminal).onStopped(name);
    }

    /** The node's program runs in the node's directory. */
    private static List<String> withPath(String command, Path path) {
        return List.of(command, path.toAbsolutePath().toString());
    }
}
