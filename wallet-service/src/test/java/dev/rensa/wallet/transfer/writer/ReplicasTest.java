package dev.rensa.wallet.transfer.writer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.database.Sql;
import dev.rensa.service.progress.Task;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.Suspension;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.store.JdbcChainStore;
import dev.rensa.wallet.store.JdbcLeaseStore;
import dev.rensa.wallet.transfer.Acceptance;
import dev.rensa.wallet.transfer.LeaseStore;
import dev.rensa.wallet.transfer.ReplicaId;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferState;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two wallets on one PostgreSQL. */
@Tag("postgres")
class ReplicasTest {

    private static final PublicKey RECIPIENT = PublicKey.fromHex("11".repeat(32));

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();
    private final FakeNode node = new FakeNode("a", chain);
    private TestDatabase database;

    @BeforeEach
    void open() {
        database = TestDatabase.postgresql();
    }

    @Test
    void shouldShareOneAccountWithoutGapOrDouble() {
        try (WalletBench first = bench(database);
                WalletBench second = bench(database)) {
            Account faucet = first.faucet();
            List<Transfer> accepted = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                WalletBench asked = i % 2 == 0 ? first : second;
                accepted.add(asked.pay(faucet, RECIPIENT, 1, "key-" + i).join().transfer());
            }

            first.runUntil(() -> {
                second.round();
                return accepted.stream().allMatch(each -> first.isIn(each, TransferState.FINAL));
            });

            assertThat(accepted.stream().map(first::current).map(Transfer::nonce))
                    .containsExactlyInAnyOrderElementsOf(
                            LongStream.range(0, 100).boxed().toList());
            assertThat(chain.balance(RECIPIENT)).isEqualTo(100);
        }
    }

    @Test
    void shouldFindTheRequestsOfSeveralSendersByTheirOwnNonces() {
        try (WalletBench wallet = bench(database)) {
            Account faucet = wallet.faucet();
            Account till = wallet.newAccount("till");
            chain.fund(till.key(), 100);
            wallet.round();
            Transfer earlier =
                    wallet.pay(faucet, RECIPIENT, 1, "earlier").join().transfer();
            Transfer ended = wallet.pay(faucet, RECIPIENT, 2, "ended").join().transfer();
            wallet.runUntil(() -> wallet.isIn(earlier, TransferState.FINAL) && wallet.isIn(ended, TransferState.FINAL));
            Transfer open = wallet.pay(till, RECIPIENT, 3, "open").join().transfer();
            wallet.lookUntil(() -> wallet.isIn(open, TransferState.SUBMITTED));
            List<Transaction> wanted = Stream.of(ended, open)
                    .map(each -> wallet.current(each).transaction())
                    .toList();

            assertThat(new JdbcChainStore(wallet.database()).requestsOf(chain.network(), wanted))
                    .containsOnlyKeys(wanted.stream().map(Transaction::id).toList());
        }
    }

    @Test
    void shouldAnswerAKeyThatTheOtherReplicaAccepted() {
        try (WalletBench first = bench(database);
                WalletBench second = bench(database)) {
            Account faucet = first.faucet();
            Transfer original = first.pay(faucet, RECIPIENT, 5, "k").join().transfer();

            Acceptance again = second.pay(faucet, RECIPIENT, 5, "k").join();

            assertThat(again.replayed()).isTrue();
            assertThat(again.transfer().id()).isEqualTo(original.id());
        }
    }

    @Test
    void shouldAcceptOneKeyOnceWhenBothAreAskedAtOnce() {
        try (WalletBench first = bench(database);
                WalletBench second = bench(database)) {
            Account faucet = first.faucet();
            List<CompletableFuture<Acceptance>> left = new ArrayList<>();
            List<CompletableFuture<Acceptance>> right = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                left.add(first.pay(faucet, RECIPIENT, 1, "key-" + i));
                right.add(second.pay(faucet, RECIPIENT, 1, "key-" + i));
            }

            for (int i = 0; i < 40; i++) {
                Acceptance one = left.get(i).join();
                Acceptance other = right.get(i).join();
                assertThat(one.transfer().id()).isEqualTo(other.transfer().id());
                assertThat(one.replayed()).isNotEqualTo(other.replayed());
            }
            first.runUntil(() -> {
                second.round();
                return chain.nextNonce(faucet.key()) == 40 && chain.balance(RECIPIENT) == 40;
            });
        }
    }

    @Test
    void shouldPromiseNoMoreThanThereIsWhereTheOtherReplicaHoldsTheAccount() {
        try (WalletBench holder = bench(database);
                WalletBench asked = bench(database)) {
            Account payer = holder.newAccount("till");
            chain.fund(payer.key(), 100);
            holder.round();
            Transfer first = holder.pay(payer, RECIPIENT, 30, "first").join().transfer();
            asked.round();
            CompletableFuture<Void> free = new CompletableFuture<>();
            var _ = asked.engine().writer().submit(chain.network(), state -> free.join());

            CompletableFuture<Acceptance> second = asked.pay(payer, RECIPIENT, 40, "second");
            CompletableFuture<Acceptance> tooMuch = asked.pay(payer, RECIPIENT, 40, "tooMuch");
            free.complete(null);

            Transfer accepted = second.join().transfer();
            assertThatThrownBy(tooMuch::join)
                    .cause()
                    .isInstanceOfSatisfying(
                            TransferRefusedException.class,
                            e -> assertThat(e.problem()).isEqualTo(WalletProblem.INSUFFICIENT_FUNDS));
            holder.runUntil(
                    () -> holder.isIn(first, TransferState.FINAL) && holder.isIn(accepted, TransferState.FINAL));
            Transfer later = asked.pay(payer, RECIPIENT, 30, "later").join().transfer();
            holder.runUntil(() -> holder.isIn(later, TransferState.FINAL));
            assertThat(chain.balance(RECIPIENT)).isEqualTo(100);
        }
    }

    @Test
    void shouldFinishWhatADeadReplicaHadBegunAndFenceItWhenItComesBack() {
        Suspension suspension = new Suspension();
        try (WalletBench survivor = bench(database);
                WalletBench victim = bench(suspension.before(database))) {
            Account faucet = victim.faucet();
            victim.round();
            List<Transfer> accepted = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                accepted.add(victim.pay(faucet, RECIPIENT, 1, "key-" + i).join().transfer());
            }
            Patience.await().until(() -> victim.isIn(accepted.getLast(), TransferState.SUBMITTED));
            chain.mine();
            victim.round();

            suspension.suspend();
            chain.reorganise(1);
            chain.loseMempool();
            survivor.runUntil(() -> accepted.stream().allMatch(each -> survivor.isIn(each, TransferState.FINAL)));
            Transfer late = survivor.pay(faucet, RECIPIENT, 1, "late").join().transfer();
            suspension.resume();

            Patience.await()
                    .ignoreExceptions()
                    .until(() -> victim.pay(faucet, RECIPIENT, 1, "back").join() != null);
            survivor.runUntil(() -> survivor.isIn(late, TransferState.FINAL) && chain.balance(RECIPIENT) == 22);
            for (long nonce = 0; nonce < 22; nonce++) {
                assertThat(chain.submittedFor(faucet.key(), nonce)).hasSize(1);
            }
        }
    }

    @Test
    void shouldNotWaitForItsOwnLeaseAfterAnOutageOfTheDatabase() {
        Suspension outage = new Suspension();
        try (WalletBench bench = bench(outage.before(database))) {
            Account faucet = bench.faucet();
            bench.round();
            bench.pay(faucet, RECIPIENT, 1, "before").join();
            bench.database().update("UPDATE replica SET lease_millis = 3600000, expires_at = expires_at + 3600000");

            outage.setRefusing(true);
            // The first failure discards the writer's state, and the second one is the attempt to load it again.
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThatThrownBy(
                                () -> bench.pay(faucet, RECIPIENT, 1, "during").join())
                        .hasCauseInstanceOf(DatabaseException.class);
            }
            outage.setRefusing(false);

            Transfer after = bench.pay(faucet, RECIPIENT, 1, "after").join().transfer();
            bench.runUntil(() -> bench.isIn(after, TransferState.FINAL));
            assertThat(chain.balance(RECIPIENT)).isEqualTo(2);
        }
    }

    @Test
    void shouldReportAccountsThatALockKeepsWithAnExpiredReplica() throws SQLException {
        try (WalletBench bench = bench(database);
                Connection stranger = database.source().getConnection()) {
            Account faucet = bench.faucet();
            LeaseStore leases = new JdbcLeaseStore(bench.database());
            ReplicaId dead = ReplicaId.fresh();
            leases.join(dead, WalletBench.LEASE);
            leases.claim(chain.network(), dead, List.of(faucet.key()));
            bench.database().update("UPDATE replica SET expires_at = expires_at - 60000");
            stranger.setAutoCommit(false);
            new Sql(stranger).execute("SELECT 1 FROM replica FOR UPDATE");
            Task takeovers = bench.progress().task("takeovers");

            bench.round();
            Patience.await().until(() -> takeovers.stall().isPresent());
            assertThat(takeovers.waitingMillis()).isGreaterThan(50_000);

            stranger.rollback();
            Patience.await().until(() -> takeovers.stall().isEmpty());
        }
    }

    @ParameterizedTest(name = "locked: {0}")
    @ValueSource(booleans = {false, true})
    void shouldTakeOverFromAReplicaThatAloneCannotPay(boolean isLocked) {
        FakeNode alone = new FakeNode("alone", chain);
        try (WalletBench first = new WalletBench(database, directory, chain, List.of(alone));
                WalletBench second = bench(database)) {
            Account faucet = first.faucet();
            Transfer earlier = first.pay(faucet, RECIPIENT, 1, "earlier").join().transfer();
            first.runUntil(() -> first.isIn(earlier, TransferState.FINAL));

            if (isLocked) {
                first.vault().lock();
            } else {
                alone.setDown(true);
            }
            Transfer later = second.pay(faucet, RECIPIENT, 2, "later").join().transfer();

            second.runUntil(() -> {
                first.round();
                return second.isIn(later, TransferState.FINAL);
            });
            assertThat(chain.balance(RECIPIENT)).isEqualTo(3);
        }
    }

    private WalletBench bench(TestDatabase home) {
        return new WalletBench(home, directory, chain, List.of(node));
    }
}
