package dev.rensa.wallet.transfer.writer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.store.JdbcRefusalStore;
import dev.rensa.wallet.transfer.Attempt;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.RefusalStore;
import dev.rensa.wallet.transfer.RequestTakenException;
import dev.rensa.wallet.transfer.TransferRefusedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An attempt that stalls until a later one was refused is never accepted. */
class StalledAttemptTest {

    private static final PublicKey RECIPIENT = PublicKey.fromHex("11".repeat(32));
    private static final Duration STALL = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    WalletBench bench;
    RefusalStore refusals;

    private final FakeChain chain = FakeChain.development();
    private Account payer;

    TestDatabase database(Path home) {
        return TestDatabase.sqlite(home);
    }

    @BeforeEach
    void open() {
        bench = new WalletBench(database(directory), directory, chain, List.of(new FakeNode("a", chain)));
        refusals = new JdbcRefusalStore(bench.database());
        payer = bench.newAccount("till");
        chain.fund(payer.key(), 1_000_000);
        bench.round();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void shouldEndOnlyTheAttemptsBeforeTheRefusal() {
        Attempt stalled = attempt("k", STALL, false);
        Attempt ofOtherRequest = attempt("other", STALL, false);

        assertThat(refusals.note(attempt("k", Duration.ZERO, false).request())).isTrue();

        assertThatThrownBy(() -> pay(stalled, "k")).hasCauseInstanceOf(RequestTakenException.class);
        List<Order> lines =
                List.of(new Order.Coins(RECIPIENT, Amount.ofMon(1), Amount.ZERO, 0, "", Order.Coins.NO_EXPIRY));
        assertThatThrownBy(stalled.run(() -> bench.payAll(payer, lines, "k")).toCompletableFuture()::join)
                .hasCauseInstanceOf(RequestTakenException.class);
        assertThat(bench.transfers(payer.wallet())).isEmpty();

        pay(ofOtherRequest, "other");
        ageTheRefusals();
        pay(attempt("k", Duration.ZERO, false), "k");
        assertThat(bench.transfers(payer.wallet())).hasSize(2);
    }

    @Test
    void shouldEndAnAttemptThatAFrozenReplicaReadsAfterItsClientHasLeft() {
        assertThat(refusals.note(attempt("k", Duration.ZERO, false).request())).isTrue();
        ageTheRefusals();

        assertThatThrownBy(() -> pay(attempt("k", Duration.ZERO, true), "k"))
                .hasCauseInstanceOf(RequestTakenException.class);
    }

    @Test
    void shouldEndEvenTheLaterAttemptsOfAClosedRequest() {
        assertThat(refusals.close(attempt("k", Duration.ZERO, false).request())).isTrue();

        Attempt late = attempt("k", Duration.ZERO, false);
        assertThatThrownBy(() -> pay(late, "k")).hasCauseInstanceOf(TransferRefusedException.class);
        var database = bench.database();
        assertThatThrownBy(() -> database.write(sql -> JdbcRefusalStore.requireUnrefused(sql, database, List.of(late))))
                .as("a key that is closed after the writer's check")
                .isInstanceOf(RequestTakenException.class);
        pay(attempt("other", Duration.ZERO, false), "other");
        assertThat(bench.transfers(payer.wallet())).hasSize(1);
    }

    @Test
    void shouldFindOnlyRecentRefusals() {
        assertThat(refusals.note(7)).isTrue();
        ageTheRefusals();

        assertThat(refusals.hasNotedAny(List.of(6L, 7L), Duration.ofDays(1))).isTrue();
        assertThat(refusals.hasNotedAny(List.of(6L, 8L), Duration.ofDays(1))).isFalse();
        assertThat(refusals.hasNotedAny(List.of(7L), STALL.dividedBy(2))).isFalse();
    }

    @Test
    void shouldDeleteOldRefusalsInSmallSteps() {
        for (int request = 0; request < 150; request++) {
            bench.database().update("INSERT INTO refusal (request, refused_at) VALUES (?, 0)", request);
        }

        for (long left : List.of(51L, 1L)) {
            assertThat(refusals.note(attempt("k", Duration.ZERO, false).request()))
                    .isTrue();
            long rows = bench.database().number("SELECT COUNT(*) FROM refusal");
            assertThat(rows).isEqualTo(left);
        }
    }

    static Attempt attempt(String key, Duration age, boolean isAbandoned) {
        return Attempt.of(List.of(key), System.nanoTime() - age.toNanos(), () -> isAbandoned);
    }

    private void ageTheRefusals() {
        bench.database().update("UPDATE refusal SET refused_at = refused_at - ?", STALL.toMillis());
    }

    private void pay(Attempt attempt, String key) {
        attempt.run(() -> bench.pay(payer, RECIPIENT, 1, key)).join();
    }
}
