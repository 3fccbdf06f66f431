package dev.rensa.cli.local.up;

import dev.rensa.cli.local.DurableFiles;
import dev.rensa.cli.local.LinkEntry;
import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.local.NodeProgram;
import dev.rensa.cli.local.RealNetwork;
import dev.rensa.cli.local.UnfinishedStart;
import dev.rensa.cli.local.ValidatorSecrets;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.host.AtomicFile;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.genesis.InvalidGenesisException;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.text.DocumentText;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Puts a genesis document and its validators' keys into a network's folder. Once it is there, nothing changes it. */
final class NetworkGenesis {

    /** The smallest network that tolerates a faulty validator. */
    private static final int DEFAULT_VALIDATORS = 4;

    private static final String USE_ANOTHER_FOLDER = "set RENSA_HOME to another folder and add --port-offset 100";

    private final NetworkHome home;
    private final UpOptions options;

    NetworkGenesis(NetworkHome home, UpOptions options) {
        this.home = home;
        this.options = options;
    }

    /** Gives a new folder validators, unless the options choose its network. An existing network stays what it is. */
    void chooseDefault() throws IOException {
        if (options.choosesNetwork() || home.hasGenesis() || holdsDevelopmentNetwork(home)) {
            return;
        }
        int validators = Math.min(DEFAULT_VALIDATORS, Objects.requireNonNullElse(options.nodes, DEFAULT_VALIDATORS));
        Optional<String> unfinished = new UnfinishedStart(home).options();
        if (unfinished.map(withValidators(validators)::equals).orElse(!home.wasStarted())) {
            options.quorum = validators;
        }
    }

    private String withValidators(int validators) {
        return "--quorum " + validators + (options.rules == null ? "" : " --rules " + options.rules);
    }

    /** The number of validators that the options bring to this machine. */
    int validators() throws IOException {
        return options.genesis == null
                ? Objects.requireNonNullElse(options.quorum, 0)
                : ValidatorSecrets.beside(options.genesis).size();
    }

    /** Refuses another network than the one that the folder holds. */
    void requireFit(boolean isRunning) throws IOException {
        Path chosen = options.genesis;
        if (options.mines && home.hasGenesis()) {
            throw other(home, "a network with its own genesis", "leave --mine out");
        }
        if (options.mines || options.join != null) {
            return;
        }
        if (chosen == null && options.quorum == null) {
            new UnfinishedStart(home).requireNone();
            if (options.rules == null) {
                return;
            }
        }
        if (!home.hasGenesis()) {
            if (isRunning || holdsDevelopmentNetwork(home) || !options.choosesNetwork()) {
                throw occupied(home, "the development network");
            }
            if (chosen != null) {
                parse(chosen);
            }
        } else if (chosen != null) {
            // A joined folder has the peer's spelling of the document.
            if (Files.mismatch(chosen, home.genesis()) >= 0 && !describesOwnNetwork(chosen)) {
                throw occupied(home, "another network than " + chosen);
            }
        } else if (options.quorum != null
                && ValidatorSecrets.beside(home.genesis()).size() != validators()) {
            throw other(home, "a network with another number of validators", "leave --quorum out");
        } else if (options.rules != null
                && !Optional.of(options.rules)
                        .equals(parse(home.genesis()).quorum().map(QuorumRules::rules))) {
            throw other(home, "a network that began with other rules", "leave --rules out");
        }
    }

    private boolean describesOwnNetwork(Path file) throws IOException {
        Optional<String> hash = home.settings().links().find(LinkEntry.NETWORK);
        return hash.isPresent() && hash.get().equals(parse(file).networkHash().toHex());
    }

    static boolean holdsDevelopmentNetwork(NetworkHome home) {
        return !home.hasGenesis() && !home.nodesWithChains().isEmpty();
    }

    /** Notes the chosen kind of network. Call it before the folder remembers any other option. */
    void begin() throws IOException {
        if (home.hasGenesis()) {
            return;
        }
        if (options.genesis != null) {
            new UnfinishedStart(home).begin("--genesis " + options.genesis.toAbsolutePath());
        } else if (options.quorum != null) {
            new UnfinishedStart(home).begin(withValidators(options.quorum));
        }
    }

    /** The document is written last, so an interrupted run begins again. */
    void install(NodeProgram program) throws IOException {
        if (home.hasGenesis()) {
            return;
        }
        Path chosen = options.genesis;
        if (chosen != null) {
            DurableFiles.write(home.network().resolve(ValidatorSecrets.KEYS_PENDING), "false");
            Path secrets = chosen.resolveSibling(ValidatorSecrets.FILE);
            if (Files.exists(secrets)) {
                DurableFiles.writeSecret(home.network().resolve(ValidatorSecrets.FILE), Files.readAllBytes(secrets));
            }
            DurableFiles.write(home.genesis(), Files.readAllBytes(chosen));
        } else if (options.quorum != null) {
            DurableFiles.write(home.network().resolve(ValidatorSecrets.KEYS_PENDING), "true");
            createForTests(program);
        }
        new UnfinishedStart(home).end();
    }

    private void createForTests(NodeProgram program) throws IOException {
        Path made = Files.createTempDirectory(home.run(), "genesis");
        List<String> arguments = new ArrayList<>(List.of(
                "genesis",
                "--name=Rensa quorum network",
                "--symbol=RNS",
                "--for-tests",
                "--validators=" + options.quorum,
                "--directory=" + made));
        if (options.rules != null) {
            arguments.add("--rules=" + options.rules);
        }
        program.quiet().run(arguments).requireDone();
        Path document = made.resolve(home.genesis().getFileName());
        for (Path file : DurableFiles.list(made, "*")) {
            if (!file.equals(document)) {
                AtomicFile.move(file, home.network().resolve(file.getFileName()));
            }
        }
        AtomicFile.move(document, home.genesis());
        DurableFiles.deleteTree(made);
    }

    /** Whether the folder's network, or the one that the options bring, lacks the public faucet. */
    boolean isReal() throws IOException {
        return RealNetwork.isIn(home.hasGenesis() || options.genesis == null ? home.genesis() : options.genesis);
    }

    static Genesis parse(Path file) throws IOException {
        try {
            return GenesisDocument.parse(DocumentText.decodeExactly(Files.readAllBytes(file)), Instant.now());
        } catch (CharacterCodingException _) {
            throw CommandFailure.usage("The genesis document " + file + " is invalid: it is not UTF-8 text.");
        } catch (InvalidGenesisException e) {
            throw CommandFailure.usage("The genesis document " + file + " is invalid: " + e.getMessage() + ".");
        }
    }

    static CommandFailure occupied(NetworkHome home, String held) {
        return other(home, held, USE_ANOTHER_FOLDER);
    }

    private static CommandFailure other(NetworkHome home, String held, String alternative) {
        return CommandFailure.refused(
                "other-network",
                home.folder() + " holds " + held + ". Delete it with ./rensa reset, or " + alternative + ".");
    }
}
