package dev.rensa.cli.command;

import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.local.NodeProgram;
import dev.rensa.cli.local.restore.AgreedRestore;
import dev.rensa.cli.local.restore.NetworkRestore;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Founds, backs up and restores a ledger with validators. */
public final class LedgerCommands {

    private LedgerCommands() {}

    /** Leaves all arguments to the node's program, which also answers {@code --help}. */
    static final class PassedOn implements IParameterPreprocessor {
        @Override
        public boolean preprocess(
                Stack<String> arguments, CommandSpec command, ArgSpec argument, Map<String, Object> state) {
            arguments.removeIf("--yes"::equals);
            arguments.push("--");
            return false;
        }
    }

    @Command(
            name = "genesis",
            preprocessor = PassedOn.class,
            description = "Create a genesis document, the validators' keys and values for the Helm chart.",
            footer = "genesis --name Example --symbol EXA")
    static void genesis(@Parameters @Nullable List<String> arguments, @Mixin Terminal terminal) throws IOException {
        passOn("genesis", arguments, terminal);
    }

    @Command(
            name = "validator-key",
            preprocessor = PassedOn.class,
            description = "Create your own validator's key, for a network of several organisations.",
            footer = "validator-key --name bank --address ledger.bank.example:7400")
    static void validatorKey(@Parameters @Nullable List<String> arguments, @Mixin Terminal terminal)
            throws IOException {
        passOn("validator-key", arguments, terminal);
    }

    @Command(
            name = "owner-key",
            preprocessor = PassedOn.class,
            description = "Create an account for genesis --owner, without a running wallet.",
            footer = "owner-key")
    static void ownerKey(@Parameters @Nullable List<String> arguments, @Mixin Terminal terminal) throws IOException {
        passOn("owner-key", arguments, terminal);
    }

    @Command(
            name = "backup",
            description = {
                "Add the new final blocks of a running node to a backup.",
                "The backup has no keys of wallets or validators. Back those up separately.",
                "./rensa verify FOLDER checks a backup completely, without a node. See docs/operate/backup.md."
            },
            footer = {"backup ledger-backup", "backup ledger-backup --from https://node.example --hold"})
    static void backup(
            @Parameters(paramLabel = "FOLDER", description = "the backup") Path folder,
            @Option(
                            names = "--from",
                            paramLabel = "URL[,URL]",
                            description = "nodes; a later one is used if the earlier ones fail or are behind (default:"
                                    + " node-1 of ./rensa up)")
                    @Nullable
                    String nodes,
            @Option(names = "--hold", description = "let these nodes delete no block that the backup lacks")
                    boolean holds,
            @Mixin Terminal terminal)
            throws IOException {
        NetworkHome home = NetworkHome.of(terminal);
        String from = nodes == null ? home.settings().nodes().getFirst().toString() : nodes;
        List<String> arguments = new ArrayList<>(List.of("backup", folder.toString(), "--from", from));
        NodeProgram program = new NodeProgram(home, terminal);
        if (holds) {
            arguments.add("--hold");
            program.withAdminKeyOf(List.of(from.split(",", -1)));
        }
        program.carryOut(arguments);
    }

    @Command(
            name = "restore",
            description = {
                "Restore a lost ledger from a backup. The wallet has its own restore. See docs/operate/restore.md.",
                "It asks before it replaces a ledger, unless you add --yes.",
                "It checks the backup before it stops anything. You can repeat it after an interruption."
            },
            footer = "restore ledger-backup")
    static void restore(
            @Parameters(paramLabel = "FOLDER", arity = "0..1", description = "the backup") @Nullable Path folder,
            @Option(
                            names = "--to",
                            paramLabel = "VALUE",
                            description = "take part in another member's restore, and check it against your backup")
                    @Nullable
                    String agreed,
            @Option(names = "--all", description = "keep every block (default, unless all nodes prune)") boolean all,
            @Option(
                            names = "--newest-state",
                            description = "begin with the newest saved state. This is faster, but earlier sales have no"
                                    + " receipts and no refunds")
                    boolean newestState,
            @Mixin Terminal terminal)
            throws IOException {
        if (all && newestState) {
            throw CommandFailure.usage("Give either --all or --newest-state.");
        }
        NetworkHome home = NetworkHome.of(terminal);
        if (folder != null) {
            NetworkRestore restore = new NetworkRestore(home, folder, terminal);
            (agreed == null ? restore : restore.to(new AgreedRestore(agreed)))
                    .run(all || newestState ? Optional.of(all) : Optional.empty());
        } else if (agreed != null) {
            new AgreedRestore(agreed).adopt(home, terminal);
        } else {
            throw CommandFailure.usage("Missing required parameter: 'FOLDER'. See `./rensa restore --help`.");
        }
    }

    /** The command {@code verify} for the folder of a backup. */
    static void verifyBackup(Path folder, @Nullable Path genesis, Terminal terminal) throws IOException {
        NodeProgram program = new NodeProgram(NetworkHome.of(terminal), terminal);
        (genesis == null ? program : program.withGenesis(genesis)).carryOut(List.of("verify", folder.toString()));
    }

    private static void passOn(String command, @Nullable List<String> arguments, Terminal terminal) throws IOException {
        List<String> words = new ArrayList<>(Objects.requireNonNullElse(arguments, List.of()));
        words.addFirst(command);
        new NodeProgram(NetworkHome.of(terminal), terminal).carryOut(words);
    }
}
