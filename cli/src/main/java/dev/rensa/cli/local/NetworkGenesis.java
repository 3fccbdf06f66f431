package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.genesis.InvalidGenesisException;
import dev.rensa.protocol.genesis.QuorumRules;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Puts a genesis document and its validators' keys into a network's folder. Once it is there, nothing changes it. */
final class NetworkGenesis {

    private static final String SECRETS = "secrets.yaml";
    private static final Pattern VALIDATOR_KEY = Pattern.compile("(?m)^ {2}node-[0-9]+\\.key: \"([0-9a-f]+)\"$");
    private static final String FAUCET = "rns1p5az389tn2d5l9mxleq5upam5az80zvpaledj7pxm42es556alhtqd0av5m";

    /** This file exists until the nodes have their keys. It holds whether the keys are new. */
    private static final String KEYS_PENDING = "keys-pending";

    private static final String USE_ANOTHER_FOLDER = "set RENSA_HOME to another folder and add --port-offset 100";

    private final NetworkHome home;
    private final UpOptions options;

    NetworkGenesis(NetworkHome home, UpOptions options) {
        this.home = home;
        this.options = options;
    }

    /** The number of validators that the options bring to this machine. */
    int validators() throws IOException {
        return options.genesis == null
                ? Objects.requireNonNullElse(options.quorum, 0)
                : keys(options.genesis).size();
    }

    /** Refuses another network than the one that the folder holds. */
    void requireFit(boolean isRunning) throws IOException {
        Path chosen = options.genesis;
        if (chosen == null && options.quorum == null) {
            return;
        }
        if (!home.hasGenesis()) {
            if (isRunning || !home.nodesWithChains().isEmpty()) {
                throw other("the development network", USE_ANOTHER_FOLDER);
            }
            if (chosen != null) {
                parse(chosen);
            }
        } else if (chosen != null) {
            if (Files.mismatch(chosen, home.genesis()) >= 0) {
                throw other("another network than " + chosen, USE_ANOTHER_FOLDER);
            }
        } else if (keys(home.genesis()).size() != validators()) {
            throw other("a network with another number of validators", "leave --quorum out");
        } else if (options.rules != null
                && !Optional.of(options.rules)
                        .equals(parse(home.genesis()).quorum().map(QuorumRules::rules))) {
            throw other("a network that began with other rules", "leave --rules out");
        }
    }

    /** The document is written last, so an interrupted run begins again. */
    void install(NodeProgram program) throws IOException {
        if (home.hasGenesis()) {
            return;
        }
        Path chosen = options.genesis;
        if (chosen != null) {
            DurableFiles.write(home.network().resolve(KEYS_PENDING), "false");
            Path secrets = chosen.resolveSibling(SECRETS);
            if (Files.exists(secrets)) {
                DurableFiles.writeSecret(home.network().resolve(SECRETS), Files.readAllBytes(secrets));
            }
            DurableFiles.write(home.genesis(), Files.readAllBytes(chosen));
        } else if (options.quorum != null) {
            DurableFiles.write(home.network().resolve(KEYS_PENDING), "true");
            createForTests(program);
        }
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
                DurableFiles.move(file, home.network().resolve(file.getFileName()));
            }
        }
        DurableFiles.move(document, home.genesis());
        DurableFiles.deleteTree(made);
    }

    /** Gives each validator its key, once, before any node has run. */
    static void handOutKeys(NetworkHome home) throws IOException {
        Path pending = home.network().resolve(KEYS_PENDING);
        Optional<Boolean> areNew = DurableFiles.readValue(pending).map(Boolean::valueOf);
        if (areNew.isEmpty() || !home.hasGenesis()) {
            return;
        }
        List<String> keys = keys(home.genesis());
        for (ProcessName node : ProcessName.nodes(keys.size())) {
            Path file = home.data(node).resolve("node.key");
            if (!Files.exists(file)) {
                DurableFiles.writeSecret(file, (keys.get(node.number() - 1) + "\n").getBytes(StandardCharsets.UTF_8));
            }
            if (areNew.get()) {
                // Keys that were made just now have never voted.
                DurableFiles.write(file.resolveSibling("first-start"), "");
            }
        }
        DurableFiles.delete(pending);
    }

    /** The development network and those of {@code --quorum} give coins to the faucet's well-known account. */
    boolean hasFaucet() throws IOException {
        return DurableFiles.readValue(home.genesis())
                .map(text -> text.contains(FAUCET))
                .orElse(true);
    }

    private static List<String> keys(Path genesis) throws IOException {
        return VALIDATOR_KEY
                .matcher(DurableFiles.readValue(genesis.resolveSibling(SECRETS)).orElse(""))
                .results()
                .map(found -> found.group(1))
                .limit(ProcessName.MAX_NODES)
                .toList();
    }

    private static Genesis parse(Path file) throws IOException {
        try {
            return GenesisDocument.parse(Files.readString(file), Instant.now());
        } catch (InvalidGenesisException e) {
            throw CommandFailure.usage("The genesis document " + file + " is invalid: " + e.getMessage() + ".");
        }
    }

    private CommandFailure other(String held, String alternative) {
        return CommandFailure.refused(
                "other-network",
                home.folder() + " holds " + held + ". Delete it with ./rensa reset, or " + alternative + ".");
    }
}
