package dev.rensa.wallet.shop.sale.model;

import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferState;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ledger, the wallet service and the time of one seed, with the rules that were broken so far. */
final class Town implements AutoCloseable {

    static final long CAP = 5_000_000;

    /** Blocks within which the wallet must finish any work. */
    private static final int MAX_BLOCKS = 60;

    private static final boolean TRACE = Boolean.getBoolean("simulation.trace");

    final Random random;
    final FakeChain chain = FakeChain.quorum();
    final FakeNode node = new FakeNode("a", chain);
    final AssetDefinition points;

    /** The first violation of each rule, the earliest first. */
    final Map<BusinessRule, String> violations = new LinkedHashMap<>();

    LedgerOracle ledger = new LedgerOracle();
    ShopService service;
    Account issuer;

    private final TestClock clock = new TestClock();
    private final Path directory;
    private Path data;
    private int serial;

    /** The directory has a migrated database. */
    Town(long seed, Path directory) {
        // The first numbers of a Random hardly differ between neighbouring seeds.
        random = new Random(new SplittableRandom(seed).nextLong());
        this.directory = directory;
        data = directory;
        chain.moveClockTo(clock.instant());
        chain.mine();
        service = new ShopService(data, node, chain, clock);
        issuer = service.shop.wallet.faucet();
        points = new AssetDefinition(
                issuer.key(), "POINT", "Points", 0, pick(List.of(0, 540, -210)), CAP, Set.of(AssetFlag.CONTROLLABLE));
        work();
        asIssuer(new Define(points, ""));
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    String nextName(String kind) {
        return kind + "-" + ++serial;
    }

    Day today() {
        return points.dayAt(chain.timeMillis());
    }

    Day inDays(int days) {
        return new Day(today().number() + days);
    }

    NavigableMap<Day, Long> lots(Shopper shopper) {
        return ledger.lots(shopper.account.key());
    }

    long balance(Shopper shopper) {
        return LedgerOracle.validOn(today(), lots(shopper));
    }

    /** Lets time pass without a block. */
    void pass(Duration time) {
        chain.moveClockTo(Instant.ofEpochMilli(chain.timeMillis()).plus(time));
        followLedgerTime();
    }

    /** Skips a time in which the network runs and nobody buys anything. */
    void skipTo(long timeMillis) {
        pass(Duration.ofMillis(Math.max(0, timeMillis - chain.timeMillis())));
        runUntil(() -> true);
    }

    void openIn(int days) {
        skipTo(points.startMillis(inDays(days))
                + Duration.ofMinutes(random.nextInt(2 * 60, 15 * 60)).toMillis());
    }

    /** Makes a block, which the wallet does not read yet. */
    void mine() {
        for (LedgerOracle.Line line : ledger.read(chain.mine())) {
            Movement it = line.operation();
            trace("    ledger:", line.order(), it.kind(), line.change(), it.lastDay(), it.memo());
        }
        followLedgerTime();
    }

    private void followLedgerTime() {
        clock.pass(Duration.ofMillis(chain.timeMillis() - clock.millis()));
    }

    /** Returns whether transfers are open. */
    boolean work() {
        return call(() -> service.work());
    }

    /** Makes blocks until no transfer is open and a condition holds. Returns whether that has happened. */
    boolean runUntil(BooleanSupplier condition) {
        long idleSeconds = 0;
        for (int block = 0; block < MAX_BLOCKS; block++) {
            mine();
            if (!work()) {
                if (condition.getAsBoolean()) {
                    return true;
                }
                // The wallet may be pausing before its next attempt.
                pass(Duration.ofSeconds(idleSeconds++));
            }
        }
        return false;
    }

    /** Calls the service. If it dies meanwhile, the answer is lost, and the call is repeated after a restart. */
    <T> T call(Supplier<T> request) {
        try {
            T answer = request.get();
            if (!service.database.isDead()) {
                return answer;
            }
        } catch (RuntimeException e) {
            if (!service.database.isDead()) {
                throw e;
            }
        }
        startFrom(data);
        return request.get();
    }

    /** Sends a client's request, and returns the code of its refusal. */
    Optional<String> refusalOf(Runnable request) {
        return call(() -> {
            try {
                request.run();
                service.send();
                return Optional.empty();
            } catch (ProblemException e) {
                return refused(e.problem());
            } catch (TransferRefusedException e) {
                return refused(e.document());
            } catch (NodeUnavailableException e) {
                return Optional.of("no-node");
            }
        });
    }

    /** The same, but it sends the request again while the service asks for that. */
    Optional<String> lastingRefusalOf(Runnable request) {
        Optional<String> refusal = refusalOf(request);
        for (int block = 0; block < MAX_BLOCKS && refusal.equals(Optional.of("busy")); block++) {
            mine();
            work();
            refusal = refusalOf(request);
        }
        return refusal;
    }

    private Optional<String> refused(Problem problem) {
        trace("  refused:", problem.code(), String.valueOf(problem.detail()));
        return Optional.of(problem.code());
    }

    /** Requests operations as an administrator does, without a block. */
    Transfer order(AssetOperation... operations) {
        Transfer transfer = service.order(issuer, List.of(operations), nextName("operation"));
        service.send();
        return transfer;
    }

    void asIssuer(AssetOperation... operations) {
        Transfer transfer = order(operations);
        boolean isFinal = runUntil(() -> service.shop.wallet.isIn(transfer, TransferState.FINAL));
        require(BusinessRule.WORK_ENDS, isFinal, "the issuer still waits for", operations[0]);
    }

    Path snapshot() {
        Path copy = directory.resolve(nextName("snapshot"));
        service.database.home().copyTo(copy);
        return copy;
    }

    void startFrom(Path folder) {
        trace("the wallet starts from", folder.equals(data) ? "its database" : "a snapshot");
        service.close();
        data = folder;
        service = new ShopService(data, node, chain, clock);
        service.shop.wallet.round();
    }

    void restoreLedger(long height, Duration later) {
        trace("the ledger loses", chain.height() - height, "blocks");
        chain.restore(height, later);
        ledger = new LedgerOracle();
        chain.blocks().forEach(ledger::read);
        followLedgerTime();
    }

    /** The story goes on after a violation, so that one fault does not hide the others. */
    void require(BusinessRule rule, boolean holds, Object... words) {
        if (!holds) {
            violations.putIfAbsent(rule, sentence(words));
            trace("BROKEN", rule, sentence(words));
        }
    }

    void trace(Object... words) {
        if (TRACE) {
            System.out.println(sentence(words));
        }
    }

    private String sentence(Object... words) {
        LocalTime time = LocalTime.ofSecondOfDay((chain.timeMillis() - points.startMillis(today())) / 1000);
        return today() + " " + time + " "
                + Stream.of(words).map(String::valueOf).collect(Collectors.joining(" "));
    }

    @Override
    public void close() {
        service.close();
    }
}
