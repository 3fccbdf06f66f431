package dev.rensa.junit;

import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.NewWallet;
import dev.rensa.client.view.ServiceStatus;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A running network of one validator and a wallet service, on free ports of this machine. It has assets, a faucet, no
 * minimum fee and no API key. Its processes end with this JVM, also when that is killed. Threads may share it.
 */
public final class RensaNetwork implements AutoCloseable {

    private static final int MAX_SYMBOL_LENGTH = 12;

    /** Guarded by the class. */
    private static @Nullable RensaNetwork shared;

    private final NetworkProcesses processes;
    private final AtomicInteger symbols = new AtomicInteger();

    private RensaNetwork(NetworkProcesses processes) {
        this.processes = processes;
    }

    /** The one network of this JVM. The first call starts it. Use it where a framework needs the URL before the tests. */
    public static synchronized RensaNetwork shared() {
        if (shared == null || shared.processes.isClosed()) {
            RensaNetwork started = start();
            Runtime.getRuntime().addShutdownHook(new Thread(started::close, "rensa-network-stop"));
            shared = started;
        }
        return shared;
    }

    /**
     * Starts a network of its own. Close it after use.
     *
     * @throws IllegalStateException if the services or a JDK 25 are missing, or do not start. The message says what to do
     */
    public static RensaNetwork start() {
        return new RensaNetwork(NetworkProcesses.start(InstalledServices.find()));
    }

    /** A new client of its wallet service. Closing it is optional, and affects no other client. */
    public Rensa client() {
        return processes.wallet().newClient();
    }

    /** The URL of its wallet service, for the settings of the application. */
    public URI walletUrl() {
        return processes.wallet().url();
    }

    /** The URL of its node. */
    public URI nodeUrl() {
        return processes.node().url();
    }

    /** Creates a wallet without coins. It can hold and redeem assets. */
    public RensaWallet newWallet(String label) {
        return client().wallets().create(NewWallet.labelled(label));
    }

    /** Creates a wallet, and returns when it has these coins. Defining an asset costs one coin. */
    public RensaWallet newWallet(String label, Coins coins) {
        RensaWallet wallet = newWallet(label);
        client().faucet(coins, wallet.address()).sendAndWait();
        return wallet;
    }

    /** A symbol such as {@code POINT1} that this method has not returned before. A symbol can be defined only once. */
    public String newSymbol(String stem) {
        String number = Integer.toString(symbols.incrementAndGet());
        // A stem that ends with a digit could otherwise repeat an earlier symbol.
        String letters = stem.replaceAll("[0-9]+$", "");
        return letters.substring(0, Math.min(letters.length(), MAX_SYMBOL_LENGTH - number.length())) + number;
    }

    /** The ledger's time. It starts at the machine's time, and keeps running after it was moved. */
    public Instant now() {
        return Instant.ofEpochMilli(nodeStatus().object("ledger").number("timeMillis"));
    }

    /** Moves the clock forward by a duration. See {@link #moveClockTo}. */
    public void moveClock(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("the ledger's clock only moves forward, not by " + duration);
        }
        move(now().plus(duration));
    }

    /** Moves the clock forward by days, months or years of the calendar in UTC. See {@link #moveClockTo}. */
    public void moveClock(Period period) {
        Instant now = now();
        moveClock(
                Duration.between(now, now.atOffset(ZoneOffset.UTC).plus(period).toInstant()));
    }

    /**
     * Moves the clock forward. It returns when a block of the new time is final and the wallet has read it.
     *
     * @throws IllegalArgumentException if that time has passed on this network
     */
    public void moveClockTo(Instant time) {
        Instant now = now();
        if (time.isBefore(now)) {
            throw new IllegalArgumentException("the ledger's clock shows " + now + " and cannot go back to " + time
                    + ". Use times after now(), or a network of your own with @RensaTest(shared = false)");
        }
        move(time);
    }

    /** The last lines of the logs of node and wallet. */
    public String logs() {
        return processes.logs();
    }

    /** Ends its processes and deletes its data. */
    @Override
    public void close() {
        processes.close();
    }

    Supplier<String> logsFromNow() {
        return processes.logsFromNow();
    }

    private void move(Instant time) {
        long millis = time.toEpochMilli();
        processes.node().json(HttpCall.of("PUT", "lab", "clock").body(JsonObject.EMPTY.with("timeMillis", millis)));
        // A clock that has passed this time by itself causes no block before the next heartbeat.
        processes.await("a block of the time " + time, () -> nodeStatus().number("tipTimestampMillis") >= millis);
        long height = nodeStatus().number("height");
        processes.await("the wallet to read block " + height, () -> {
            ServiceStatus wallet = client().status();
            return wallet.followedHeight().orElse(-1) >= height
                    && wallet.ledgerTime()
                            .filter(seen -> seen.toEpochMilli() >= millis)
                            .isPresent();
        });
    }

    private JsonObject nodeStatus() {
        return processes.node().json(HttpCall.get("status"));
    }
}
