package dev.rensa.wallet.transfer.tracking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.trace.TraceIds;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.transfer.RequestNote;
import dev.rensa.wallet.transfer.TestOrders;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.Transition;
import dev.rensa.wallet.transfer.writer.WriterReplies;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jboss.logmanager.ExtHandler;
import org.jboss.logmanager.ExtLogRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutcomeLogTest {

    private static final PublicKey RECIPIENT = PublicKey.fromHex("11".repeat(32));
    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";

    @TempDir
    Path directory;

    private final TestClock clock = new TestClock();
    private final Logger logger = Logger.getLogger(OutcomeLog.CATEGORY);
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final ExtHandler handler = new ExtHandler() {
        @Override
        protected void doPublish(ExtLogRecord line) {
            lines.add(line.getMessage() + " in " + TraceIds.of(line));
        }
    };
    private FakeChain chain;
    private WalletBench bench;

    @BeforeEach
    void listen() {
        logger.setLevel(Level.INFO);
        logger.addHandler(handler);
    }

    @AfterEach
    void close() {
        logger.removeHandler(handler);
        logger.setLevel(null);
        bench.close();
    }

    @Test
    void shouldLogAnUnpaidTransferOnceWithItsReasonAndTraceAndNothingPrivate() {
        Transfer transfer = submitted(FakeChain.development());

        WriterReplies.await(bench.engine().replacements().cancel(transfer, "alice"));
        bench.awaitReplacement(transfer);
        bench.runUntil(() -> bench.isIn(transfer, TransferState.REPLACED));
        chain.mine(WalletBench.CONFIRMATIONS);
        bench.round();

        assertThat(lines)
                .singleElement()
                .asString()
                .matches("transfer " + transfer.id().value() + " is replaced after \\d+ ms: cancelled in " + TRACE);
    }

    @ParameterizedTest
    @CsvSource({"true, 9, 0", "true, 11, 1", "false, 11, 0", "false, 3600, 1"})
    void shouldLogAPaymentThatIsSlowForItsNetwork(boolean isQuorum, int seconds, int count) {
        Transfer transfer = submitted(isQuorum ? FakeChain.quorum() : FakeChain.development());

        clock.pass(Duration.ofSeconds(seconds));
        bench.runUntil(() -> bench.isIn(transfer, TransferState.FINAL));
        bench.round();

        assertThat(lines)
                .hasSize(count)
                .allMatch(line -> line.matches("transfer \\w+ is final after \\d+ ms: slow in " + TRACE));
    }

    @Test
    void shouldBoundAFloodOfSlowPaymentsAndStillLogAnUnpaidOne() {
        Transfer transfer = submitted(FakeChain.quorum());
        long late = clock.millis() + 60_000;
        List<Transition> steps = new ArrayList<>(Collections.nCopies(10_000, step(transfer.settled(late))));
        steps.add(step(transfer.ended(TransferState.EXPIRED, "expired", "5 coins to Aiko", late)));

        new OutcomeLog(bench.nodes(), 1).committed(steps);

        assertThat(lines)
                .hasSize(OutcomeLog.LINES_PER_MINUTE + 1)
                .last()
                .asString()
                .endsWith("ms: expired in " + TRACE);
        assertThat(TraceIds.current()).isNull();
    }

    private static Transition step(Transfer after) {
        return new Transition(after, Transition.WALLET, "", null);
    }

    private Transfer submitted(FakeChain network) {
        chain = network;
        bench = new WalletBench(
                TestDatabase.sqlite(directory),
                directory,
                chain,
                List.of(new FakeNode("a", chain)),
                store -> store,
                clock);
        String hash = "ab".repeat(32);
        TransferRequest request = new TransferRequest(
                        chain.network(), bench.faucet(), TestOrders.coins(RECIPIENT, 5), "key", hash, "alice")
                .with(new RequestNote("order 4711", Map.of("guest", "Aiko"), TRACE), hash);
        Transfer transfer = WriterReplies.await(bench.engine()
                        .writer()
                        .accept(request, bench.account(bench.faucet().key())))
                .transfer();
        bench.lookUntil(() -> bench.isIn(transfer, TransferState.SUBMITTED));
        return bench.current(transfer);
    }
}
