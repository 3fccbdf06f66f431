package dev.rensa.cli.session;

import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.local.WalletProgram;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.RensaException;
import dev.rensa.client.error.WalletUnavailableException;
import dev.rensa.client.view.Asset;
import dev.rensa.client.view.ServiceStatus;
import dev.rensa.protocol.text.HeaderKey;
import dev.rensa.transport.ServiceRoute;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The wallet service of one command. It connects when it is first asked. */
public final class WalletSession {

    /** Bridges a busy moment, without letting a person wait for a service that is down. */
    static final Duration RETRY_TIME = Duration.ofSeconds(2);

    private static final int MAX_SUGGESTED = 10;

    @Option(
            names = "--wallet-url",
            paramLabel = "URL",
            description =
                    "the wallet service (default: RENSA_WALLET_URL, or that of ./rensa up); its key is RENSA_API_KEY")
    @Nullable
    String url;

    @Mixin
    Terminal terminal;

    private final NameBook names = new NameBook(this);
    private boolean mayRepeat;
    private @Nullable Rensa rensa;
    private @Nullable ServiceStatus status;
    private Intent intent = new Intent.Other();

    public WalletSession(Terminal terminal) {
        this.terminal = terminal;
    }

    public Terminal terminal() {
        return terminal;
    }

    public NameBook names() {
        return names;
    }

    /**
     * Notes whether the command is preparing a request that an earlier run may have sent. A refusal of a look-up then
     * says nothing about that run. Once the request is sent, the library tells whether its refusal is certain.
     */
    public void preparesRepetition(boolean isPreparing) {
        mayRepeat = isPreparing;
    }

    boolean mayRepeat() {
        return mayRepeat;
    }

    /** Notes what the command is about to send. */
    public void intends(Intent next) {
        intent = next;
    }

    Intent intent() {
        return intent;
    }

    public Rensa rensa() {
        if (rensa == null) {
            try {
                Rensa.Builder builder = route().client().retryTime(RETRY_TIME);
                apiKey().ifPresent(builder::apiKey);
                rensa = builder.build();
            } catch (IllegalArgumentException e) {
                throw CommandFailure.usage(
                        "The wallet's URL must look like http://127.0.0.1:8090, without a password or parameters.");
            }
        }
        return rensa;
    }

    /** The status after one short attempt; empty if the wallet is down, or refuses the caller. */
    public Optional<ServiceStatus> statusIfAnswering() {
        Rensa.Builder builder = route().client().retryTime(Duration.ZERO).timeout(Duration.ofSeconds(3));
        apiKey().ifPresent(builder::apiKey);
        try (Rensa once = builder.build()) {
            return Optional.of(once.status());
        } catch (RensaException e) {
            return Optional.empty();
        }
    }

    /** The key of {@code up} goes only to the wallet of its own folder. */
    Optional<String> apiKey() {
        return terminal.variable("RENSA_API_KEY")
                .map(HeaderKey::of)
                .or(() -> isLocal() ? ThisMachine.walletKey(terminal) : Optional.empty());
    }

    /** Whether it is the wallet of {@code ./rensa up}. */
    public boolean isLocal() {
        return url == null && terminal.variable("RENSA_WALLET_URL").isEmpty();
    }

    /** The program of the wallet of {@code ./rensa up}. */
    public WalletProgram localProgram() {
        return NetworkHome.find(terminal)
                .filter(NetworkHome::wasStarted)
                .map(home -> new WalletProgram(home, terminal))
                .orElseThrow(this::missing);
    }

    private CommandFailure missing() {
        return ThisMachine.missing(terminal, "--wallet-url or RENSA_WALLET_URL");
    }

    ServiceRoute route() {
        return new ServiceRoute(url(), terminal::variable);
    }

    String url() {
        return findUrl().orElseThrow(this::missing);
    }

    Optional<String> findUrl() {
        return Optional.ofNullable(url)
                .or(() -> terminal.variable("RENSA_WALLET_URL"))
                .or(() -> ThisMachine.network(terminal)
                        .map(network -> network.wallet().toString()));
    }

    /** The state of the service, which knows its network. */
    public ServiceStatus status() {
        if (status == null) {
            ServiceStatus answer = rensa().status();
            if (answer.coinSymbol().isEmpty()) {
                throw new WalletUnavailableException("the wallet has not reached a node yet", "no-node", null);
            }
            status = answer;
        }
        return status;
    }

    public String coinSymbol() {
        return status().coinSymbol().orElseThrow();
    }

    /** The coin's symbol if it is known, without a call that could fail. */
    String coinName() {
        return status == null ? "coins" : coinSymbol();
    }

    /** Whether the network is known to have a faucet, without a call that could fail. */
    boolean knowsFaucet() {
        return status != null && status.hasFaucet();
    }

    /** Whether an argument means the coin: it is absent, or the coin's symbol. */
    public boolean isCoin(@Nullable String symbol) {
        return symbol == null || symbol.equalsIgnoreCase(coinSymbol());
    }

    /** Coins as an amount with the coin's symbol. */
    public Quantity quantity(Coins coins) {
        return new Quantity(coins.value(), coinSymbol());
    }

    /** The ledger's day, which a lab can move ahead of this machine's. */
    public LocalDate today(ZoneId zone) {
        return LocalDate.ofInstant(status().ledgerTime().orElseGet(Instant::now), zone);
    }

    /** Whether the network has assets. Only a node knows, so this fails while none is usable. */
    public boolean hasAssets() {
        if (!status().hasAssets() && !status().hasNode()) {
            throw new WalletUnavailableException("no node is usable at the moment", "no-node", null);
        }
        return status().hasAssets();
    }

    public void requireAssets() {
        if (!hasAssets()) {
            throw new CommandFailure(
                    ExitStatus.REFUSED,
                    "no-assets",
                    "This network has no assets, because it mines or still has rules 1."
                            + " Start a new one with `./rensa reset`"
                            + " and `./rensa up`, or upgrade a quorum network with "
                            + terminal.command("validators arm") + ".");
        }
    }

    /** The asset with this symbol, in capitals or not, or with this id. */
    public Asset asset(String symbol) {
        requireAssets();
        if (isCoin(symbol)) {
            throw CommandFailure.usage(
                    coinSymbol() + " is the network's coin, and this needs an asset. " + knownAssets());
        }
        String key = symbol.matches("[0-9a-f]{64}") ? symbol : symbol.toUpperCase(Locale.ROOT);
        return Optional.of(key)
                .filter(text -> text.matches("[A-Z][A-Z0-9]{0,11}|[0-9a-f]{64}"))
                .flatMap(rensa().assets()::find)
                .orElseThrow(() -> new CommandFailure(
                        ExitStatus.USAGE, "unknown-asset", "There is no asset '" + symbol + "'. " + knownAssets()));
    }

    /** A sentence with the first symbols of the network. */
    public String knownAssets() {
        List<String> symbols =
                rensa().assets().list().items().stream().map(Asset::symbol).toList();
        if (symbols.isEmpty()) {
            return "The network has none yet; " + terminal.command("asset create") + " defines one.";
        }
        return symbols.size() > MAX_SUGGESTED
                ? terminal.command("asset list") + " shows all."
                : "The network has " + String.join(", ", symbols) + ".";
    }

    /** An amount of an asset that has no more decimals than the asset. */
    public static Quantity quantity(BigDecimal amount, Asset asset) {
        if (amount.stripTrailingZeros().scale() > asset.decimals()) {
            throw new CommandFailure(
                    ExitStatus.USAGE,
                    "too-many-decimals",
                    asset.symbol() + " has "
                            + (asset.decimals() == 0 ? "no decimals" : Display.count(asset.decimals(), "decimal"))
                            + ", so " + amount.toPlainString() + " is not possible. Round the amount.");
        }
        return new Quantity(amount, asset.symbol());
    }

    /** The wallet that issues an asset. */
    public RensaWallet issuer(Asset asset) {
        return asset.issuerWalletId()
                .map(rensa().wallets()::get)
                .orElseThrow(() -> new CommandFailure(
                        ExitStatus.REFUSED,
                        "not-issuer",
                        "Only the issuer of " + asset.symbol()
                                + " may do this, and your key has no wallet with its address " + asset.issuer()
                                + ". Use the issuer's wallet service and key."));
    }

    /** Says where a receipt or a proof was saved, and which command checks it. */
    public void tellHowToVerify(String noun, Path file) {
        String check = "verify " + file + (isLocal() ? "" : " --genesis genesis.json");
        terminal().say("The " + noun + " is in " + file + ". " + terminal().command(check) + " checks it offline.");
    }
}
