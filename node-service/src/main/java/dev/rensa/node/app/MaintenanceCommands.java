package dev.rensa.node.app;

import dev.rensa.node.app.settings.CannotStartException;
import dev.rensa.node.app.settings.GenesisChoice;
import dev.rensa.node.app.settings.NodeConfig;
import dev.rensa.node.app.settings.NodeSettings;
import dev.rensa.node.app.settings.SettingsBounds;
import dev.rensa.node.app.settings.TemporaryFolder;
import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.Consensus;
import dev.rensa.node.chain.ProofOfWork;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.node.join.JoinCommand;
import dev.rensa.node.maintenance.BackupHold;
import dev.rensa.node.maintenance.BackupSource;
import dev.rensa.node.maintenance.ChainBackup;
import dev.rensa.node.maintenance.ChainExport;
import dev.rensa.node.maintenance.ChainImport;
import dev.rensa.node.maintenance.ChainRestore;
import dev.rensa.node.maintenance.HttpBackupSource;
import dev.rensa.node.maintenance.MaintenanceException;
import dev.rensa.node.maintenance.MaintenanceResult;
import dev.rensa.node.maintenance.ProgressBar;
import dev.rensa.node.maintenance.ResultCode;
import dev.rensa.node.maintenance.StoreCheck;
import dev.rensa.node.quorum.finality.QuorumAudit;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.node.setup.SetupCommands;
import dev.rensa.node.store.RocksStorage;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.TrustedBlock;
import dev.rensa.protocol.text.Printable;
import io.quarkus.runtime.configuration.ConfigUtils;
import io.smallrye.config.ConfigValidationException;
import java.io.Console;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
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
          restore FOLDER          quorum networks: restore a lost ledger into a node without a chain; see
                                  docs/operate/restore.md. With --all it begins at the first block, and with
                                  --newest-state at the newest saved state.
                                  The default is --all, unless rensa.history.window is set. With --to VALUE it takes
                                  part in the restore that has printed this value at another member
          join TEXT FOLDER        fetch the genesis and the members from the node that a join text names
          help                    this text

        Without a data directory:
          backup FOLDER --from URL[,URL] [--hold]   back up running nodes, each if it has further blocks;
                                  with --hold the nodes delete no block that the backup lacks
          verify FOLDER           check a backup completely, on a temporary store in rensa.data-dir

          genesis --name NAME     create your own network; genesis --help lists the options
          validator-key           create your own validator's key, for a network of several organisations
          owner-key               create an account for genesis --owner

        With --result FILE, backup, restore and join write their result as JSON, also after a failure.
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
    int run(List<String> words) {
        MaintenanceResult result = new MaintenanceResult();
        if (SetupCommands.know(words)) {
            return setUp(words, result);
        }
        String unknown = "There is no command '" + String.join(" ", words) + "'.";
        MaintenanceArguments command = MaintenanceArguments.of(words.getFirst()).orElse(null);
        if (command == null) {
            result.fail(ResultCode.USAGE, unknown);
            return report(result);
        }
        command.read(words.subList(1, words.size()))
                .ifPresent(mistake -> result.fail(ResultCode.USAGE, unknown + " " + mistake));
        Path file = command instanceof MaintenanceArguments.Reported reported ? reported.resultFile : null;
        // The file is emptied first, so that a killed command leaves no result of an earlier one.
        try (Writer json = file == null ? Writer.nullWriter() : Files.newBufferedWriter(file)) {
            if (result.code() == ResultCode.DONE) {
                attempt(command, result);
            }
            int status = report(result);
            json.write(result.toJson());
            return status;
        } catch (IOException e) {
            err.println(Printable.line("The file of --result cannot be written: " + e + "."));
            return FAILED;
        }
    }

    private int setUp(List<String> words, MaintenanceResult result) {
        try {
            int status = SetupCommands.run(words, out, err);
            return status == DONE ? report(result) : status;
        } catch (LinkageError e) {
            result.fail(ResultCode.FAILED, unexpected(e));
            return report(result);
        }
    }

    private int report(MaintenanceResult result) {
        if (result.code() == ResultCode.DONE && out.checkError()) {
            result.fail(
                    ResultCode.FAILED,
                    "The command was carried out, but its output could not be written. The disk may be full,"
                            + " or the reader of a pipe has ended.");
        }
        result.failures().forEach(sentence -> err.println(Printable.line(sentence)));
        if (result.code() == ResultCode.USAGE) {
            err.print(USAGE);
            return MISUSED;
        }
        return result.code() == ResultCode.DONE ? DONE : FAILED;
    }

    private void attempt(MaintenanceArguments command, MaintenanceResult result) {
        try {
            carryOut(command, result);
        } catch (MaintenanceException e) {
            result.fail(e.code(), String.valueOf(e.getMessage()));
        } catch (CannotStartException e) {
            result.fail(ResultCode.FAILED, String.valueOf(e.getMessage()));
        } catch (StorageException e) {
            result.fail(ResultCode.FAILED, "The chain cannot be used (rensa.data-dir): " + e.getMessage() + ".");
        } catch (RuntimeException | LinkageError | OutOfMemoryError e) {
            result.fail(ResultCode.FAILED, unexpected(e));
        }
    }

    private String unexpected(Throwable failure) {
        return TemporaryFolder.explain(failure).orElseGet(() -> {
            failure.printStackTrace(err);
            return "The command failed unexpectedly: " + failure + ".";
        });
    }

    private void carryOut(MaintenanceArguments command, MaintenanceResult result) {
        switch (command) {
            case MaintenanceArguments.Verify it -> {
                if (it.folder == null) {
                    verify(it.signatures);
                } else {
                    verifyBackup(it.folder);
                }
            }
            case MaintenanceArguments.Backup it -> {
                result.addBlocks(0);
                if (it.urls == null) {
                    backUpStore(it.folder, result);
                } else {
                    backUpNodes(it.folder, it.urls, it.holds, result);
                }
            }
            case MaintenanceArguments.Restore it -> result.restored(restore(it));
            case MaintenanceArguments.Join it -> joiner().run(it.text, it.folder, result);
            case MaintenanceArguments.Export it -> export(it.file);
            case MaintenanceArguments.Import it -> take(it.file);
            case MaintenanceArguments.Help _ -> out.print(USAGE);
        }
    }

    private JoinCommand joiner() {
        NodeConfig config = settings.get();
        return new JoinCommand(
                () -> NodeSettings.identity(config),
                NodeSettings.authority(config),
                block -> QuorumStart.trustedBlock(Optional.of(block.toString()), Instant.now()),
                out);
    }

    private void verify(boolean signatures) {
        NodeConfig config = settings.get();
        Genesis genesis = GenesisChoice.of(config);
        try (RocksStorage storage = RocksStorage.open(existingStore(config))) {
            Consensus consensus = consensusOf(genesis, storage, config);
            new StoreCheck(genesis, signatures, progress, consensus)
                    .run(storage, config.dataDir().resolve("verify-scratch"));
        }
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

    private void export(Path file) {
        NodeConfig config = settings.get();
        Genesis genesis = GenesisChoice.of(config);
        refuseQuorum(genesis);
        try (RocksStorage storage = RocksStorage.open(existingStore(config))) {
            ChainExport.run(Chain.open(genesis, storage, config.maxReorgDepth()), file, progress);
        }
    }

    private void take(Path file) {
        NodeConfig config = settings.get();
        Genesis genesis = GenesisChoice.of(config);
        if (genesis.quorum().isPresent() && Files.isDirectory(file)) {
            restorer(file, Optional.of(genesis)).copyInto(OpenedChain.directory(config));
            return;
        }
        refuseQuorum(genesis);
        try (RocksStorage storage = RocksStorage.open(OpenedChain.directory(config), false)) {
            Chain chain = Chain.open(genesis, storage, config.maxReorgDepth());
            new ChainImport(chain, storage::persist, InstantSource.system(), progress).run(file);
        }
    }

    private void backUpNodes(Path folder, String urls, boolean holds, MaintenanceResult result) {
        Optional<String> adminKey = holds ? NodeSettings.api(settings.get()).adminKey() : Optional.empty();
        List<HttpBackupSource> nodes = Stream.of(urls.split(",", -1))
                .filter(url -> !url.isBlank())
                .map(HttpBackupSource::new)
                .toList();
        if (nodes.isEmpty()) {
            throw new MaintenanceException("--from names no node.");
        }
        BackupHold hold = new BackupHold(nodes, adminKey);
        new ChainBackup(folder, trustedBlock(), holds ? hold::above : _ -> {}, progress, result).takeFrom(nodes);
        hold.report(result).forEach(warning -> err.println(Printable.line(warning)));
    }

    private void backUpStore(Path folder, MaintenanceResult result) {
        NodeConfig config = settings.get();
        Genesis genesis = ChainBackup.requireQuorum(GenesisChoice.of(config));
        try (RocksStorage storage = RocksStorage.open(existingStore(config))) {
            VotingConsensus consensus = new VotingConsensus(genesis, genesis.networkHash(), storage);
            Chain chain = Chain.open(genesis, storage, config.maxReorgDepth(), BackgroundWork.AT_ONCE, consensus);
            // A node that has survived a restore saves its lost blocks into a new folder.
            Optional<TrustedBlock> trusted = Files.exists(folder) ? trustedBlock() : Optional.empty();
            new ChainBackup(folder, trusted, _ -> {}, progress, result)
                    .takeFrom(List.of(BackupSource.of(chain, consensus)));
        }
    }

    private void verifyBackup(Path folder) {
        NodeConfig config = settings.get();
        Optional<Genesis> expected = config.genesisFile().map(_ -> GenesisChoice.of(config));
        restorer(folder, expected).verify(config.dataDir().resolve("verify-scratch"));
    }

    private ChainRestore.Restored restore(MaintenanceArguments.Restore command) {
        NodeConfig config = settings.get();
        boolean prunes = config.history().window().isPresent();
        ChainRestore.Restored restored = restorer(command.folder, Optional.of(GenesisChoice.of(config)))
                .to(QuorumStart.trustedBlock(Optional.ofNullable(command.agreed), Instant.now()))
                .inLab(config.lab().enabled())
                .withAllBlocks(command.all || (!command.newestState && !prunes))
                .restore(OpenedChain.directory(config));
        // A program that reads the result passes the setting on, and gives its own advice.
        if (command.resultFile == null) {
            out.println("Start all nodes with the setting below, and keep it. The command backup, the wallet and the"
                    + " explorer need the same value (docs/operate/restore.md):");
        }
        out.println("rensa.trusted-block=" + restored.trustedBlock());
        return restored;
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
