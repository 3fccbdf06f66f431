package dev.rensa.node.setup;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.address.InvalidAddressException;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.InvalidGenesisException;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.genesis.Retargeting;
import dev.rensa.protocol.member.MemberLine;
import dev.rensa.protocol.member.MemberList;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.FaultTolerance;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.ChangedPolicy;
import dev.rensa.protocol.text.Printable;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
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

    /** Validators wait for a state root that is late. With ten million busy accounts, a root takes about ten seconds. */
    private static final long CHECKPOINT_MILLIS = 100_000;

    private static final long MIN_CHECKPOINT_INTERVAL = 100;

    /**
     * A quiet network makes few blocks, and proves accounts only after one or two intervals. With the default spacing,
     * so many blocks take at least 25 s under a high load.
     */
    private static final long MAX_CHECKPOINT_INTERVAL = 1_000;

    private static final int SYMBOL_LETTERS = 4;
    private static final Duration LONGEST_PAUSE = Duration.ofDays(1);

    /** Validators vote for no block that is further ahead of their clocks. */
    private static final Duration LONGEST_LEAD = Duration.ofMinutes(1);

    /** Options that say who owns the coins. */
    private static final List<String> OWNERS = List.of("--owner", "--signer", "--accounts-of", "--for-tests");

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            required = true,
            description = "display name of the network, up to 64 characters")
    private String name = "";

    @Option(
            names = "--symbol",
            paramLabel = "SYMBOL",
            description = "symbol of the coin, such as PTS, up to 12 characters (default: letters of the name)")
    private @Nullable String symbol;

    @Option(
            names = "--supply",
            paramLabel = "COINS",
            description = "total number of coins, at most " + CoinOption.MAX_COINS + " (default: ${DEFAULT-VALUE})")
    private String supply = "1000000";

    @Option(
            names = "--minimum-fee",
            paramLabel = "COINS",
            description = "least fee of a transaction in coins; it can never be changed. Above 0, holders of points "
                    + "need coins to spend them (default: ${DEFAULT-VALUE})")
    private String minimumFee = "0";

    @Option(
            names = "--owner",
            paramLabel = "ADDRESS",
            description = "address that receives the supply, from a wallet or ./rensa owner-key (default: a new "
                    + "account, whose recovery words are written to a file)")
    private @Nullable String owner;

    @Option(
            names = "--signer",
            paramLabel = "LINE",
            description =
                    "a line from ./rensa joint key, once for each signer; their joint account receives the supply")
    private List<String> signerLines = new ArrayList<>();

    @Option(names = "--required", paramLabel = "N", description = "with --signer: how many of them must sign")
    private int required;

    @Option(
            names = "--validators",
            paramLabel = "N",
            description = "number of validators, 1 to 63 (default: ${DEFAULT-VALUE})")
    private int validators = 4;

    @Option(
            names = "--member",
            paramLabel = "LINE",
            description = "a line from ./rensa validator-key --name, once for each founder; the network is then closed")
    private List<String> memberLines = new ArrayList<>();

    @Option(
            names = "--validator-key",
            paramLabel = "KEY",
            split = ",",
            description = "a public key from ./rensa validator-key, once for each validator; no keys are created then")
    private List<String> validatorKeys = new ArrayList<>();

    @Option(
            names = "--interval",
            paramLabel = "MS",
            description =
                    "minimum time between blocks in milliseconds, up to a day; it can never be changed (default: ${DEFAULT-VALUE})")
    private long intervalMillis = QuorumRules.DEFAULT_SPACING_MILLIS;

    @Option(
            names = "--heartbeat",
            paramLabel = "SECONDS",
            description =
                    "seconds after which a block is made without transactions, from the interval to a day (default: ${DEFAULT-VALUE})")
    private long heartbeatSeconds = 60;

    @Option(
            names = "--rules",
            paramLabel = "N",
            description =
                    "version of the rules: 5 has changing signers, 4 joint accounts and holds, 3 refunds, 2 assets (default: ${DEFAULT-VALUE})")
    private int rules = RulesVersion.NEWEST;

    @Option(
            names = "--accounts-of",
            paramLabel = "URL",
            description = "URL of a node: copies the balances and assets of its network, instead of --supply")
    private @Nullable URI accountsOf;

    @Option(
            names = "--at",
            paramLabel = "HEIGHT",
            description = "with --accounts-of: the height of that network (default: its newest block)")
    private @Nullable Long height;

    @Option(
            names = "--for-tests",
            description = "gives the supply to the faucet, whose key is public; production refuses such a network")
    private boolean forTests;

    @Option(
            names = "--directory",
            paramLabel = "FOLDER",
            description = "where the files are written (default: ${DEFAULT-VALUE})")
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
        refuseIgnoredOptions();
        checkTimes();
        if (!RulesVersion.isKnown(rules)) {
            throw new SetupException("--rules must be 1 to " + RulesVersion.NEWEST + ", not " + rules + ".");
        }
        NetworkFolder folder = new NetworkFolder(directory, forTests);
        Optional<MemberList> members =
                isGiven("--member") ? Optional.of(Founders.members(memberLines)) : Optional.empty();
        Optional<InstallationSecrets> secrets =
                members.isPresent() || isGiven("--validator-key") ? Optional.empty() : Optional.of(newKeys());
        List<PublicKey> keys = secrets.map(InstallationSecrets::validators)
                .or(() -> members.map(
                        list -> list.members().stream().map(MemberLine::key).toList()))
                .orElseGet(() -> Founders.keys(validatorKeys));
        Optional<Mnemonic> words = isOwnerNew() ? Optional.of(OwnerKeyCommand.newWords()) : Optional.empty();
        Optional<Treasury> treasury =
                isGiven("--signer") ? Optional.of(new Treasury(required, signerLines)) : Optional.empty();
        Genesis genesis = genesis(keys, words, treasury);
        List<String> next = folder.write(genesis, secrets, words, members, treasury.map(it -> it.accountFile(genesis)));
        PrintWriter out = command().getOut();
        out.println("Created the network " + Printable.line(genesis.name()) + " (" + genesis.networkHash()
                + "). Validators: " + keys.size() + ", accounts: "
                + genesis.allocations().size() + ".");
        summary(genesis).forEach(line -> out.println("  " + line));
        treasury.ifPresent(it -> it.summary().forEach(line -> out.println("  " + line)));
        members.ifPresent(list -> list.members().forEach(member -> out.println("  validator     " + member)));
        out.println(new FaultTolerance(keys.size()).inWords());
        out.println();
        next.forEach(out::println);
        out.flush();
        return 0;
    }

    /** What can never be changed afterwards. */
    private List<String> summary(Genesis genesis) {
        List<Allocation> accounts = genesis.allocations();
        Amount total = accounts.stream().map(Allocation::amount).reduce(Amount.ZERO, Amount::plus);
        String owners = accounts.size() == 1
                ? new Address(genesis.addressPrefix(), accounts.getFirst().account()).toString()
                : accounts.size() + " accounts";
        return List.of(
                "supply        " + total.toCoins() + " " + genesis.coinSymbol() + "; no more can be created",
                "owned by      " + owners,
                "minimum fee   " + genesis.minimumFee().toCoins() + " " + genesis.coinSymbol(),
                "rules         " + rules + (rules < RulesVersion.JOINT ? "" : ", with joint accounts and holds"),
                "assets        " + assetSummary(genesis),
                "blocks        at least " + intervalMillis + " ms apart, and every " + heartbeatSeconds
                        + " s without transactions");
    }

    private static String assetSummary(Genesis genesis) {
        if (genesis.firstRules() < RulesVersion.ASSETS) {
            return "none until all validators are armed for rules 2";
        }
        long copied = genesis.assetEntries().stream()
                .filter(AssetState.class::isInstance)
                .count();
        return (copied == 0 ? "" : copied + " copied; ") + "their holders need "
                + (genesis.minimumFee().isZero() ? "no coins" : "coins for the minimum fee");
    }

    private void refuseIgnoredOptions() {
        List<String> owners = OWNERS.stream().filter(this::isGiven).toList();
        if (owners.size() > 1) {
            throw new SetupException(String.join(" and ", owners) + " each say who owns the coins: give only one.");
        }
        if (accountsOf != null && isGiven("--supply")) {
            throw new SetupException("--accounts-of copies the supply of that network: leave --supply out.");
        }
        if (isGiven("--signer") != isGiven("--required")) {
            throw new SetupException("--signer and --required belong together: give both.");
        }
        if (accountsOf == null && height != null) {
            throw new SetupException("--at needs --accounts-of.");
        }
        if (isGiven("--member") && (isGiven("--validator-key") || isGiven("--validators"))) {
            throw new SetupException("--member names each validator: leave --validator-key and --validators out.");
        }
        if (isGiven("--validator-key") && isGiven("--validators")) {
            throw new SetupException("--validator-key names each validator: leave --validators out.");
        }
    }

    private boolean isGiven(String option) {
        return command().getParseResult().hasMatchedOption(option);
    }

    private void checkTimes() {
        if (intervalMillis < 1 || intervalMillis > LONGEST_PAUSE.toMillis()) {
            throw new SetupException("--interval must be 1 to " + LONGEST_PAUSE.toMillis() + " milliseconds.");
        }
        long least = Math.ceilDiv(intervalMillis, Duration.ofSeconds(1).toMillis());
        if (heartbeatSeconds < least || heartbeatSeconds > LONGEST_PAUSE.toSeconds()) {
            throw new SetupException("--heartbeat must be " + least + " to " + LONGEST_PAUSE.toSeconds() + " seconds.");
        }
    }

    private CommandLine command() {
        if (spec == null) {
            throw new IllegalStateException("picocli has not set the command specification");
        }
        return spec.commandLine();
    }

    private boolean isOwnerNew() {
        return owner == null && accountsOf == null && !forTests && !isGiven("--signer");
    }

    private InstallationSecrets newKeys() {
        if (validators < 1 || validators > Validators.MAX_SIZE) {
            throw new SetupException("--validators must be 1 to " + Validators.MAX_SIZE + ", not " + validators + ".");
        }
        return new InstallationSecrets(validators, random);
    }

    private Genesis genesis(List<PublicKey> keys, Optional<Mnemonic> words, Optional<Treasury> treasury) {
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
                    copy.map(this::startAfter).orElseGet(clock::millis),
                    QuorumRules.TARGET,
                    QuorumRules.TARGET,
                    Retargeting.NONE,
                    intervalMillis,
                    Duration.ofMinutes(10).toMillis(),
                    Amount.ZERO,
                    1,
                    checkpointInterval(),
                    Block.MAX_TRANSACTION_BYTES / 2,
                    CoinOption.read("--minimum-fee", minimumFee),
                    copy.map(AccountCopy::allocations)
                            .orElseGet(() -> List.of(new Allocation(
                                    treasury.map(Treasury::account).orElseGet(() -> owner(prefix, words)), all()))),
                    Optional.of(new QuorumRules(
                            new Validators(keys),
                            Duration.ofSeconds(heartbeatSeconds).toMillis(),
                            rules)),
                    copy.map(AccountCopy::assetEntries).orElse(List.of()));
        } catch (InvalidGenesisException e) {
            throw new SetupException("The network is invalid: " + e.getMessage() + ".");
        }
    }

    /** Ledger time must not go back, or expired lots would be valid again. */
    private long startAfter(AccountCopy copy) {
        long now = clock.millis();
        if (rules < RulesVersion.POLICY_CHANGES
                && copy.assetEntries().stream().anyMatch(ChangedPolicy.class::isInstance)) {
            throw new SetupException("A joint account of that network has changed its signers, which --rules " + rules
                    + " would undo: leave it out.");
        }
        if (!copy.assetEntries().isEmpty() && rules < RulesVersion.ASSETS) {
            throw new SetupException("That network has assets, which --rules " + rules + " would lose: leave it out.");
        }
        if (copy.rules() >= RulesVersion.JOINT && rules < RulesVersion.JOINT) {
            throw new SetupException("That network may have joint accounts, which could not spend under --rules "
                    + rules + ": leave it out.");
        }
        if (copy.assetEntries().isEmpty()) {
            return now;
        }
        if (copy.timeMillis() - now > LONGEST_LEAD.toMillis()) {
            throw new SetupException("That network's time is " + Instant.ofEpochMilli(copy.timeMillis())
                    + ", ahead of this machine's clock. Correct the clock, or copy an earlier block with --at.");
        }
        return Math.max(now, copy.timeMillis());
    }

    private PublicKey owner(String prefix, Optional<Mnemonic> words) {
        if (forTests) {
            return DevelopmentGenesis.get().allocations().getFirst().account();
        }
        if (words.isPresent()) {
            return OwnerKeyCommand.accountOf(words.get());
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
        Amount coins = CoinOption.read("--supply", supply);
        if (coins.isZero()) {
            throw new SetupException("--supply must be more than 0.");
        }
        return coins;
    }

    private long checkpointInterval() {
        long blocks = CHECKPOINT_MILLIS / intervalMillis;
        return Math.clamp(blocks, MIN_CHECKPOINT_INTERVAL, MAX_CHECKPOINT_INTERVAL);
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
