package dev.rensa.node.app;

import dev.rensa.node.app.settings.CannotStartException;
import dev.rensa.node.app.settings.GenesisChoice;
import dev.rensa.node.app.settings.NodeConfig;
import dev.rensa.node.app.settings.NodeSettings;
import dev.rensa.node.app.settings.SettingsBounds;
import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.Consensus;
import dev.rensa.node.chain.ProofOfWork;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.node.maintenance.BackupSource;
import dev.rensa.node.maintenance.ChainBackup;
import dev.rensa.node.maintenance.ChainExport;
import dev.rensa.node.maintenance.ChainImport;
import dev.rensa.node.maintenance.ChainRestore;
import dev.rensa.node.maintenance.HttpBackupSource;
import dev.rensa.node.maintenance.MaintenanceException;
import dev.rensa.node.maintenance.ProgressBar;
import dev.rensa.node.maintenance.StoreCheck;
import dev.rensa.node.quorum.finality.QuorumAudit;
import dev.rensa.node.quorum.finality.TrustedBlock;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.node.setup.SetupCommands;
import dev.rensa.node.store.RocksStorage;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.service.output.Printable;
import io.quarkus.runtime.configuration.ConfigUtils;
import io.smallrye.config.ConfigValidationException;
import java.io.Console;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs a maintenance command instead of a node. Commands work on the data directory of a stopped node, use the node's
 * settings, and open no port.
 */
final class MaintenanceCommands {
    static final int DONE = 0;
    static final int FAILED = 1;
    static final int MISUSED = 2;

    private static final String USAGE = """
        Usage, on the data directory (rensa.data-dir) of a stopped node:

          verify [--signatures]   check the whole store: files, headers, blocks, indexes, accounts; with --signatures
                                  every signature too
          export FILE             write the canonical chain into a file
          import FILE             import the blocks of such a file, validating each as if a peer had sent it
          backup FOLDER           quorum networks: add the final blocks that the backup in the folder lacks
          import FOLDER           quorum networks: give all blocks of a backup to a node without a chain
          restore FOLDER [--all]  quorum networks: restore a lost ledger into a node without a chain (docs/backup.md);
                                  with --all from the first block, and not from the newest state
          help                    this text

        Without a data directory:
          backup FOLDER --from URL[,URL] [--hold]   back up running nodes, each if it has further blocks;
                                  with --hold the nodes delete no block that the backup lacks
          verify FOLDER           check a backup completely, on a temporary store in rensa.data-dir

          genesis --name NAME     create your own network; genesis --help lists the options
          validator-key           create your own validator's key, for a network of several organisations
          receipt FILE --genesis FILE   verify that a payment is final

        The node's settings apply: -Drensa.data-dir=…, RENSA_DATA_DIR, config/application.properties.
        Without a command a node is started.
        """;

    private final Supplier<NodeConfig> settings;
    private final PrintStream out;
    private final PrintStream err;
    private final ProgressBar progress;

    /**
     * Creates the commands.
     *
     * @param settings read when a command needs them
     */
    MaintenanceCommands(Supplier<NodeConfig> settings, PrintStream out, PrintStream err, boolean terminal) {
        this.settings = settings;
        this.out = out;
        this.err = err;
        this.progress = new ProgressBar(out, terminal, System::nanoTime);
    }

    /** With the settings that a node would have, on the standard streams. */
    @SuppressWarnings("SystemConsoleNull") // Java 25 again returns null if there is no terminal (JDK-8351435).
    static MaintenanceCommands ofProcess() {
        Console console = System.console();
        return new MaintenanceCommands(
                MaintenanceCommands::readSettings, System.out, System.err, console != null && console.isTerminal());
    }

    private static NodeConfig readSettings() {
        try {
            NodeConfig config = ConfigUtils.configBuilder()
                    .withMapping(NodeConfig.class)
                    .build()
                    .getConfigMapping(NodeConfig.class);
            SettingsBounds.check(config);
            return config;
        } catch (ConfigValidationException e) {
            throw new CannotStartException("A setting is invalid: " + e.getMessage());
        }
    }

    /** Runs a command; returns the status that the process should end with. */
    int run(List<String> arguments) {
        int status = carryOut(arguments);
        if (status == DONE && out.checkError()) {
            err.println("The command was carried out, but its output could not be written. The disk may be full.");
            return FAILED;
        }
        return status;
    }

    private int carryOut(List<String> arguments) {
        if (SetupCommands.know(arguments)) {
            return SetupCommands.run(arguments, out, err);
        }
        try {
            return switch (arguments) {
                case List<String> all when all.equals(List.of("verify")) -> verify(false);
                case List<String> all when all.equals(List.of("verify", "--signatures")) -> verify(true);
                case List<String> all when is(all, "verify") -> verifyBackup(Path.of(all.get(1)));
                case List<String> all when is(all, "restore") -> restore(Path.of(all.get(1)), false);
                case List<String> all when is(all, "restore", "--all", 3) -> restore(Path.of(all.get(1)), true);
                case List<String> all when is(all, "backup") -> backUpStore(Path.of(all.get(1)));
                case List<String> all
                when is(all, "backup", "--from", 4) -> backUpNodes(Path.of(all.get(1)), all.get(3), false);
                case List<String> all
                when is(all, "backup", "--from", 5) && all.getLast().equals("--hold") ->
                    backUpNodes(Path.of(all.get(1)), all.get(3), true);
                case List<String> all when is(all, "export") -> export(Path.of(all.get(1)));
                case List<String> all when is(all, "import") -> take(Path.of(all.get(1)));
                case List<String> all
                when all.equals(List.of("help")) -> {
                    out.print(USAGE);
                    yield DONE;
                }
                default -> {
                    err.println("There is no command '" + String.join(" ", arguments) + "'.");
                    err.print(USAGE);
                    yield MISUSED;
                }
            };
        } catch (MaintenanceException | CannotStartException e) {
            err.println(Printable.line(String.valueOf(e.getMessage())));
            return FAILED;
        } catch (StorageException e) {
            err.println("The chain cannot be used (rensa.data-dir): " + e.getMessage() + ".");
            return FAILED;
        } catch (InvalidPathException e) {
            err.println("Invalid file name: " + e.getMessage());
            return MISUSED;
        }
    }

    private static boolean is(List<String> arguments, String command) {
        return arguments.size() == 2
                && arguments.getFirst().equals(command)
                && !arguments.getLast().startsWith("--");
    }

    /** Whether there are so many arguments, of which the third is an option. */
    private static boolean is(List<String> arguments, String command, String option, int count) {
        return arguments.size() == count
                && is(arguments.subList(0, 2), command)
                && arguments.get(2).equals(option);
    }

    private int verify(boolean signatures) {
        NodeConfig config = settings.get();
        Genesis genesis = GenesisChoice.of(config);
        try (RocksStorage storage = RocksStorage.open(existingStore(config))) {
            Consensus consensus = consensusOf(genesis, storage, config);
            new StoreCheck(genesis, signatures, progress, consensus)
                    .run(storage, config.dataDir().resolve("verify-scratch"));
        }
        return DONE;
    }

    /** Checks the certificates of a quorum network's chain first. */
    private static Consensus consensusOf(Genesis genesis, RocksStorage storage, NodeConfig config) {
        if (genesis.quorum().isEmpty()) {
            return new ProofOfWork(genesis);
        }
        Chain chain = Chain.open(genesis, storage, config.maxReorgDepth(), BackgroundWork.AT_ONCE, QuorumAudit.CHECKED);
        QuorumAudit.run(genesis, chain, storage);
        return QuorumAudit.CHECKED;
    }

    private static void refuseQuorum(Genesis genesis) {
        if (genesis.quorum().isPresent()) {
            throw new CannotStartException(
                    "A chain file has no certificates. On a quorum network use the commands backup and restore.");
        }
    }

    private int export(Path file) {
        NodeConfig config = settings.get();
        Genesis genesis = GenesisChoice.of(config);
        refuseQuorum(genesis);
        try (RocksStorage storage = RocksStorage.open(existingStore(config))) {
            ChainExport.run(Chain.open(genesis, storage, config.maxReorgDepth()), file, progress);
        }
        return DONE;
    }

    private int take(Path file) {
        NodeConfig config = settings.get();
        Genesis genesis = GenesisChoice.of(config);
        if (genesis.quorum().isPresent() && Files.isDirectory(file)) {
            restorer(file, Optional.of(genesis)).copyInto(OpenedChain.directory(config));
            return DONE;
        }
        refuseQuorum(genesis);
        try (RocksStorage storage = RocksStorage.open(OpenedChain.directory(config), false)) {
            Chain chain = Chain.open(genesis, storage, config.maxReorgDepth());
            new ChainImport(chain, storage::persist, InstantSource.system(), progress).run(file);
        }
        return DONE;
    }

    private int backUpNodes(Path folder, String urls, boolean holds) {
        Optional<String> adminKey = holds ? NodeSettings.api(settings.get()).adminKey() : Optional.empty();
        List<HttpBackupSource> nodes = new ArrayList<>();
        try {
            Stream.of(urls.split(",", -1)).forEach(url -> nodes.add(new HttpBackupSource(url.strip())));
            LongConsumer atEnd = height -> nodes.stream()
                    .filter(_ -> holds)
                    .forEach(node -> node.holdAbove(height, adminKey).ifPresent(err::println));
            ChainBackup.run(nodes, folder, trustedBlock(), atEnd, progress);
        } finally {
            nodes.forEach(HttpBackupSource::close);
        }
        return DONE;
    }

    private int backUpStore(Path folder) {
        NodeConfig config = settings.get();
        Genesis genesis = ChainBackup.requireQuorum(GenesisChoice.of(config));
        try (RocksStorage storage = RocksStorage.open(existingStore(config))) {
            VotingConsensus consensus = new VotingConsensus(genesis, genesis.networkHash(), storage);
            Chain chain = Chain.open(genesis, storage, config.maxReorgDepth(), BackgroundWork.AT_ONCE, consensus);
            // A node that has survived a restore saves its lost blocks into a new folder.
            Optional<TrustedBlock> trusted = Files.exists(folder) ? trustedBlock() : Optional.empty();
            ChainBackup.run(BackupSource.of(chain, consensus), folder, trusted, progress);
        }
        return DONE;
    }

    private int verifyBackup(Path folder) {
        NodeConfig config = settings.get();
        Optional<Genesis> expected = config.genesisFile().map(_ -> GenesisChoice.of(config));
        restorer(folder, expected).verify(config.dataDir().resolve("verify-scratch"));
        return DONE;
    }

    private int restore(Path folder, boolean isWhole) {
        NodeConfig config = settings.get();
        restorer(folder, Optional.of(GenesisChoice.of(config)))
                .inLab(config.lab().enabled())
                .withAllBlocks(isWhole)
                .restore(OpenedChain.directory(config));
        return DONE;
    }

    private ChainRestore restorer(Path folder, Optional<Genesis> expected) {
        return new ChainRestore(
                folder, expected, trustedBlock(), settings.get().maxReorgDepth(), InstantSource.system(), progress);
    }

    private Optional<TrustedBlock> trustedBlock() {
        return QuorumStart.trustedBlock(settings.get().trustedBlock(), Instant.now());
    }

    private static Path existingStore(NodeConfig config) {
        Path directory = OpenedChain.directory(config);
        if (!RocksStorage.exists(directory)) {
            throw new CannotStartException(
                    "There is no node data in " + config.dataDir().toAbsolutePath()
                            + " (rensa.data-dir): give the directory of a node that has run before.");
        }
        return directory;
    }
}
