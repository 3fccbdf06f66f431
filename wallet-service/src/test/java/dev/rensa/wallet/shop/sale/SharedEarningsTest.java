package dev.rensa.wallet.shop.sale;

import static dev.rensa.wallet.shop.sale.Cafe.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.wallet.asset.Validity;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.policy.AssetLimits;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.shop.card.CardCode;
import dev.rensa.wallet.shop.store.JdbcEarningStore;
import dev.rensa.wallet.store.JdbcPolicyStore;
import dev.rensa.wallet.store.JdbcValidityStore;
import dev.rensa.wallet.transfer.Companion;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three customers have 100 points each. Each spends 10 and earns 7 in the same block. */
@Tag("slow")
class SharedEarningsTest {

    private static final String PASSPHRASE = "a long passphrase for the file";

    @TempDir
    Path directory;

    private final List<PublicKey> holders = new ArrayList<>();
    private final List<CardCode> cards = new ArrayList<>();
    private Cafe cafe;

    TestDatabase database(Path home) {
        return TestDatabase.sqlite(home);
    }

    @BeforeEach
    void open() {
        cafe = new Cafe(database(directory), directory, FakeChain.quorum());
        cafe.shop.register(cafe.till);
        new JdbcValidityStore(cafe.shop.wallet.database()).save(cafe.points.id(), Validity.FOREVER);
        for (String name : List.of("a", "b", "c")) {
            Account account = cafe.shop.wallet.newAccount(name);
            holders.add(account.key());
            cards.add(cafe.shop.cards.create(account.wallet(), "local").secret().code());
        }
        cafe.shop.carryOut(
                cafe.issuer,
                holders.stream()
                        .map(each -> new Issue(cafe.points.id(), each, Day.NEVER, 100, ""))
                        .toArray(Issue[]::new));
    }

    @AfterEach
    void close() {
        cafe.close();
    }

    @Test
    void shouldUndoEachSaleOfOneTransactionAlone() {
        pay(0, 1, 2);
        assertThat(transfersOf(0, 1, 2)).hasSize(1);
        TransactionId shared =
                SaleTransfers.of(cafe.sale("0"), cafe.shop.wallet.store()).earningId();

        cafe.shop.carryOut(cafe.issuer, revoke(0, shared, 2), revoke(1, shared, 3));
        cafe.shop.runJobs();
        assertThat(Stream.of("0", "1", "2").map(each -> cafe.sale(each).undone(SaleRefund::takenBack)))
                .containsExactly(2L, 3L, 0L);

        assertThat(cafe.undo("1", null, null, null).takenBack()).isEqualTo(4);
        assertThat(cafe.undo("2", null, null, null).takenBack()).isEqualTo(7);
        assertThat(cafe.sale("2").refunds()).hasSize(1);
        assertThat(balances()).containsExactly(95L, 100L, 100L);
    }

    @Test
    void shouldGiveACardOneLineOfATransaction() {
        pay(0, 1, 3);

        assertThat(transfersOf(0, 1, 3)).hasSize(2);
        assertThat(transfersOf(0, 3)).hasSize(2);
    }

    @Test
    void shouldPayTheOthersBesideAFrozenAndACancelledOne() {
        pay(0, 1, 2);
        cafe.shop.carryOut(cafe.issuer, standing(OperationKind.FREEZE, 0));
        cafe.shop.progress.round();
        cafe.shop.cancellations.cancel(cafe.till, cafe.sale("1"));

        cafe.shop.runUntil(() -> cafe.sale("1").result().isFailed());
        assertThat(balances()).containsExactly(90L, 100L, 97L);
        assertThat(cafe.sale("0").isPostponed()).isTrue();
        assertThat(cafe.sale("0").earning().reason()).extracting("code").isEqualTo("account-frozen");

        cafe.shop.carryOut(cafe.issuer, standing(OperationKind.UNFREEZE, 0));
        cafe.settled("0");
        assertThat(balances()).containsExactly(97L, 100L, 97L);
    }

    @Test
    void shouldJudgeEachEarningAloneByThePolicy() {
        new JdbcPolicyStore(cafe.shop.wallet.database())
                .save(
                        cafe.issuer.wallet().value(),
                        Policy.NONE.withAssets(List.of(new AssetLimits(cafe.points, 7L, 35L, 7L))));
        pay(0, 1, 2);
        assertThat(transfersOf(0, 1, 2)).hasSize(1);

        pay(3, 4, 5);
        cafe.shop.runUntil(() -> cafe.totals().earned() == 35);
        assertThat(balances()).containsExactlyInAnyOrder(87L, 94L, 94L);
    }

    /** A single sale has its own transfer, which the ledger refuses as a whole. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void shouldCountRefusedPointsOnceInTheIssuersLimit(int sales) {
        JdbcPolicyStore policies = new JdbcPolicyStore(cafe.shop.wallet.database());
        String issuer = cafe.issuer.wallet().value();
        policies.save(issuer, Policy.NONE.withAssets(List.of(new AssetLimits(cafe.points, null, 100L, null))));
        pay(IntStream.range(0, sales).toArray());
        new AssetClient(cafe.shop.wallet, cafe.issuer).request("stop", standing(OperationKind.FREEZE, 0));
        cafe.shop.progress.advance(cafe.sale("0").terms().id());
        cafe.shop.runUntil(() -> cafe.sale("0").isPostponed());

        cafe.shop.carryOut(cafe.issuer, standing(OperationKind.UNFREEZE, 0));
        cafe.settled("0");

        assertThat(policies.counted(issuer, cafe.points.id(), 0)).isEqualTo(7L * sales);
        assertThat(policies.counted(issuer, cafe.points.id(), Long.MAX_VALUE)).isZero();
    }

    @Test
    void shouldFreeTheTillsLimitOfPointsThatAreNeverGiven() {
        cafe.passDays(1);
        pay(0, 1);
        cafe.shop.cancellations.cancel(cafe.till, cafe.sale("0"));
        cafe.shop.runUntil(() -> cafe.sale("0").result().isFailed());
        cafe.charge("late", 0, 20);
        cafe.chain.moveClockTo(Instant.ofEpochMilli(cafe.chain.timeMillis()).plusSeconds(600));
        Day day = cafe.settled("late").terms().day();

        assertThat(cafe.shop.store.freed(new SaleStore.Tally(cafe.till, cafe.points.id(), day, LimitKind.EARN)))
                .isEqualTo(27);
    }

    @Test
    void shouldRefuseASecondTransferForASale() {
        pay(0, 1);
        Transfer shared =
                cafe.shop.wallet.store().find(transfersOf(0, 1).getFirst()).orElseThrow();
        Companion second = new JdbcEarningStore(cafe.shop.wallet.database())
                .naming(List.of(cafe.sale("1").terms().id()));

        assertRefused("busy", second::check);
        assertRefused("busy", () -> second.write(shared));
    }

    /** The restored wallet orders each earning before it has read the block. A freeze leaves one line in that block. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotPayAloneWhatAForgottenTransactionHasShared(boolean hasOneLine) throws IOException {
        pay(0, 1);
        byte[] backup = cafe.shop.wallet.backup(PASSPHRASE);
        if (hasOneLine) {
            cafe.shop.carryOut(cafe.issuer, standing(OperationKind.FREEZE, 0));
        }
        cafe.settled("1");
        restore(backup);

        cafe.shop.progress.advance(cafe.sale("1").terms().id());
        cafe.shop.wallet.runUntil(() -> cafe.sale("1").earning().transfer() == null);

        assertThat(cafe.settled("1").earning().isFinal()).isTrue();
        assertThat(cafe.undo("1", null, null, null).takenBack()).isEqualTo(7);
        assertThat(balances()).containsExactly(hasOneLine ? 90L : 97L, 100L, 100L);
    }

    @Test
    void shouldNotShareWhatAForgottenTransactionHasPaidAlone() throws IOException {
        byte[] backup = cafe.shop.wallet.backup(PASSPHRASE);
        pay(0);
        cafe.settled("0");
        restore(backup);
        cafe.shop.wallet.round();
        // The sale does not return by itself, as if its block were deleted.
        cafe.shop.wallet.database().update("UPDATE unknown_transaction SET due_at = NULL");
        cafe.shop.recover();

        pay(0, 1);

        assertThat(transfersOf(0, 1)).hasSize(2);
        assertThat(balances()).containsExactly(97L, 97L, 100L);
    }

    @Test
    void shouldShareInADatabaseThatHasSharingSwitchedOffAndPayEachSaleOnce() {
        cafe.shop.wallet.database().update("UPDATE earning_mode SET shared = 0");
        pay(0);
        assertThat(transfersOf(0)).hasSize(1);

        pay(1, 2);

        assertThat(transfersOf(0, 1, 2)).hasSize(2);
        assertThat(balances()).containsExactly(97L, 97L, 97L);
    }

    private void restore(byte[] backup) throws IOException {
        cafe.putBack(database(Files.createDirectory(directory.resolve("restored"))));
        cafe.shop.wallet.restore(backup, PASSPHRASE);
        cafe.shop.wallet.nodes().refresh();
    }

    /** Order numbers count through the customers. The points are not ordered yet when this returns. */
    private void pay(int... orders) {
        for (int order : orders) {
            CardCode card = cards.get(order % cards.size());
            cafe.shop.sales.charge(new Sales.Charge(cafe.till, "" + order, card, cafe.points, 10, 7));
        }
        cafe.shop.wallet.runUntil(() -> IntStream.of(orders)
                .allMatch(order -> cafe.sale("" + order).spending().isFinal()));
    }

    /** Waits for the points. */
    private List<TransferId> transfersOf(int... orders) {
        cafe.shop.progress.advance(cafe.sale("" + orders[0]).terms().id());
        return IntStream.of(orders)
                .mapToObj(order -> Objects.requireNonNull(
                        cafe.settled("" + order).earning().transfer()))
                .distinct()
                .toList();
    }

    private List<Long> balances() {
        return holders.stream()
                .map(each -> cafe.shop.lots(each, cafe.points.id()).getOrDefault(Day.NEVER, 0L))
                .toList();
    }

    private Revoke revoke(int customer, TransactionId issue, long units) {
        return new Revoke(cafe.points.id(), holders.get(customer), issue, Day.NEVER, units, "manual");
    }

    private SetStanding standing(OperationKind kind, int customer) {
        return new SetStanding(kind, cafe.points.id(), holders.get(customer), "");
    }
}
