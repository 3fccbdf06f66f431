package dev.rensa.node.setup;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.address.InvalidAddressException;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.InvalidGenesisException;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.genesis.Retargeting;
import dev.rensa.protocol.mnemonic.AccountPath;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Validators;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Makes the genesis document of a quorum network, its validators' keys and the values for the chart. */
@Command(
        name = "genesis",
        description = "Creates your own network: its genesis document, the validators' keys and values for "
                + "the Helm chart.",
        sortOptions = false,
        usageHelpAutoWidth = true)
final class GenesisCommand implements Callable<Integer> {

    private static final long CHECKPOINT_INTERVAL = 100;
    private static final int SYMBOL_LETTERS = 4;
    private static final int OWNER_WORDS = 24;

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--name", required = true, description = "display name of the network")
    private String name = "";

    @Option(names = "--symbol", description = "symbol of the coin, such as PTS (default: letters of the name)")
    private @Nullable String symbol;

    @Option(names = "--supply", description = "total number of coins (default: ${DEFAULT-VALUE})")
    private String supply = "1000000";

    @Option(
            names = "--owner",
            description = "address that receives the supply (default: a new account, whose recovery words are "
                    + "written to a file)")
    private @Nullable String owner;

    @Option(names = "--validators", description = "number of validators, 1 to 63 (default: ${DEFAULT-VALUE})")
    private int validators = 4;

    @Option(
            names = "--interval",
            description = "minimum time between blocks in milliseconds (default: ${DEFAULT-VALUE})")
    private long intervalMillis = 1_000;

    @Option(
            names = "--heartbeat",
            description = "seconds after which a block is made without transactions (default: ${DEFAULT-VALUE})")
    private long heartbeatSeconds = 60;

    @Option(
            names = "--accounts-of",
            description = "URL of a node: every account of its network gets its balance there, instead of --supply")
    private @Nullable URI accountsOf;

    @Option(names = "--at", description = "with --accounts-of: the height of that network (default: its newest block)")
    private @Nullable Long height;

    @Option(
            names = "--for-tests",
            description = "gives the supply to the faucet, whose key is public; production refuses such a network")
    private boolean forTests;

    @Option(names = "--directory", description = "where the files are written (default: ${DEFAULT-VALUE})")
    private Path directory = Path.of("network");

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "shows this text")
    @SuppressWarnings("UnusedVariable") // Picocli reads it.
    private boolean help;

    private final SecureRandom random = new SecureRandom();
    private final InstantSource clock = InstantSource.system();

    @Override
    public Integer call() {
        NetworkFolder folder = new NetworkFolder(directory, random);
        folder.checkEmpty();
        List<PrivateKey> keys = newKeys();
        Optional<Mnemonic> words =
                isOwnerNew() ? Optional.of(Mnemonic.generate(random, OWNER_WORDS)) : Optional.empty();
        Genesis genesis = genesis(keys, words);
        folder.write(genesis, keys, words);
        PrintWriter out = out();
        out.println("Created the network " + genesis.name() + " (" + genesis.networkHash() + "). Validators: "
                + keys.size() + ", accounts: " + genesis.allocations().size() + ".");
        folder.describe(words.isPresent()).forEach(line -> out.println("  " + line));
        out.println();
        out.println("Try it here:       ./rensa up --genesis " + folder.genesisFile());
        out.println("Run it in cluster: kubectl apply -f " + folder.secretsFile()
                + " && helm install NAME helm/rensa -f " + folder.valuesFile());
        out.flush();
        return 0;
    }

    private PrintWriter out() {
        if (spec == null) {
            throw new IllegalStateException("picocli has not set the command specification");
        }
        return spec.commandLine().getOut();
    }

    private boolean isOwnerNew() {
        return owner == null && accountsOf == null && !forTests;
    }

    private List<PrivateKey> newKeys() {
        if (validators < 1 || validators > Validators.MAX_SIZE) {
            throw new SetupException("--validators must be 1 to " + Validators.MAX_SIZE + ", not " + validators + ".");
        }
        List<PrivateKey> keys = new ArrayList<>(validators);
        for (int i = 0; i < validators; i++) {
            byte[] secret = new byte[PrivateKey.LENGTH];
            random.nextBytes(secret);
            keys.add(PrivateKey.of(secret));
            Arrays.fill(secret, (byte) 0);
        }
        return keys;
    }

    private Genesis genesis(List<PrivateKey> keys, Optional<Mnemonic> words) {
        URI source = accountsOf;
        Optional<AccountCopy> copy =
                source == null ? Optional.empty() : Optional.of(AccountCopy.read(source, Optional.ofNullable(height)));
        String coin = Optional.ofNullable(symbol)
                .or(() -> copy.map(it -> it.genesis().coinSymbol()))
                .orElseGet(this::symbolOfName);
        String prefix = copy.map(it -> it.genesis().addressPrefix()).orElseGet(() -> prefixOf(coin));
        try {
            return new Genesis(
                    name,
                    prefix,
                    coin,
                    clock.millis(),
                    QuorumRules.TARGET,
                    QuorumRules.TARGET,
                    Retargeting.NONE,
                    intervalMillis,
                    Duration.ofMinutes(10).toMillis(),
                    Amount.ZERO,
                    1,
                    CHECKPOINT_INTERVAL,
                    Block.MAX_TRANSACTION_BYTES / 2,
                    Amount.ZERO,
                    copy.map(AccountCopy::allocations)
                            .orElseGet(() -> List.of(new Allocation(owner(prefix, words), all()))),
                    Optional.of(new QuorumRules(
                            new Validators(
                                    keys.stream().map(PrivateKey::publicKey).toList()),
                            Duration.ofSeconds(heartbeatSeconds).toMillis())));
        } catch (InvalidGenesisException e) {
            throw new SetupException("The network is invalid: " + e.getMessage() + ".");
        }
    }

    private PublicKey owner(String prefix, Optional<Mnemonic> words) {
        if (forTests) {
            return DevelopmentGenesis.get().allocations().getFirst().account();
        }
        if (words.isPresent()) {
            byte[] seed = words.get().toSeed("");
            try (PrivateKey key = AccountPath.derive(seed, 0)) {
                return key.publicKey();
            } finally {
                Arrays.fill(seed, (byte) 0);
            }
        }
        String address = Optional.ofNullable(owner).orElse("");
        try {
            // The account is a key, which has an address in every network.
            int separator = address.lastIndexOf('1');
            return Address.parse(
                            address,
                            separator < 1
                                    ? prefix
                                    : address.substring(0, separator).toLowerCase(Locale.ROOT))
                    .key();
        } catch (InvalidAddressException e) {
            throw new SetupException("--owner is invalid: " + e.getMessage() + ".");
        }
    }

    private Amount all() {
        try {
            Amount coins = Amount.ofCoins(supply);
            if (coins.isZero()) {
                throw new SetupException("--supply must be more than 0.");
            }
            return coins;
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new SetupException("--supply must be a number of coins such as 1000000 or 2.5.");
        }
    }

    private String symbolOfName() {
        String letters = name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z]", "");
        return letters.isEmpty() ? "COIN" : letters.substring(0, Math.min(SYMBOL_LETTERS, letters.length()));
    }

    private static String prefixOf(String coin) {
        String letters = coin.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
        return letters.isEmpty() ? "coin" : letters;
    }
}
