package dev.rensa.wallet.transfer.tracking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.FalseAnswers;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.BatchView;
import dev.rensa.protocol.api.FeesView;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.api.asset.ReversalsView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.service.node.ProofSource.CertifiedPage;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.FakeProofs;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Fees;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.NodeHealth;
import dev.rensa.wallet.node.NodeState;
import dev.rensa.wallet.shop.order.AssetOrders;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.TestOrders;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.Transition;
import dev.rensa.wallet.transfer.writer.WriterReplies;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A wallet pays coins and points through an honest node and one that changes its answers. */
@Tag("simulation")
class LyingNodeTest {

    private static final int ROUNDS = 30;
    private static final int SALE = 10;

    @TempDir
    Path directory;

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final FakeChain chain = FakeChain.production();
    private final TestClock clock = new TestClock();
    private final FakeNode honest = new FakeNode("honest", chain);
    private final FakeNode disguised = new FakeNode("liar", chain);
    private volatile BiFunction<String, Object, Object> lie = (_, answer) -> answer;
    private final FakeProofs liar = FalseAnswers.of(
            FakeProofs.class, disguised, (call, answer) -> call.equals("url") ? answer : lie.apply(call, answer));
    private WalletBench wallet;
    private Account cafe;
    private Account customer;
    private AssetDefinition points;

    @AfterEach
    void close() {
        wallet.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void shouldMakeOnlyTruePaymentsFinalWhateverFieldIsChanged(boolean prefersLiar) {
        start(prefersLiar ? List.of(liar, honest) : List.of(honest, liar));
        AssetClient client = new AssetClient(wallet, cafe);
        List<TransferRequest> issues = IntStream.range(0, ROUNDS)
                .mapToObj(round -> client.prepare("points " + round, 0, issue()))
                .toList();
        Random random = new Random(seed);
        lie = (call, answer) -> {
            // Other lies are rarer, because each can exclude the liar before it is asked for a block.
            if (answer instanceof Optional<?> it
                    && it.orElse(null) instanceof CertifiedPage page
                    && random.nextBoolean()) {
                return Optional.of(new CertifiedPage(
                        page.certificate(),
                        page.blocks().stream()
                                .map(block -> (Block) FalseAnswers.changed(block, random))
                                .toList()));
            }
            return call.equals("isSilent") || random.nextInt(6) > 0 ? answer : FalseAnswers.changed(answer, random);
        };

        List<Transfer> transfers = new ArrayList<>();
        for (TransferRequest issue : issues) {
            transfers.add(wallet.pay(cafe, customer.key(), 1, null).join().transfer());
            transfers.add(client.accept(issue));
            chain.mine();
            // The liar gets a new chance.
            clock.pass(Duration.ofMinutes(1));
            wallet.round();
            assertNothingFalse(transfers);
        }
        wallet.runUntil(() -> {
            clock.pass(Duration.ofMinutes(1));
            assertNothingFalse(transfers);
            return areFinal(transfers);
        });

        assertThat(chain.balance(customer.key())).as("seed %d", seed).isEqualTo(ROUNDS);
        assertThat(wallet.received(customer.wallet(), null, null, 1_000)).hasSize(ROUNDS);
        lie = (_, answer) -> answer;
        assertThat(client.lots(customer.key())).as("seed %d", seed).containsExactly((long) ROUNDS);
    }

    @Test
    void shouldReportExactlyWhatIsPaidWhileTheOwnNodeComesAndGoes() {
        start(List.of(honest, liar));
        AssetClient issuer = new AssetClient(wallet, cafe);
        paid(issuer.request("stock", new AssetOperation.Issue(points.id(), customer.key(), Day.NEVER, 100, "")));
        AssetOperation refund = refundOf(points.id(), sell(points.id()));
        // Another sale leaves the ledger room for too many refunds.
        sell(points.id());
        AssetOperation redeem = new AssetOperation.Redeem(points.id(), cafe.key(), Day.NEVER, 1, "");
        Random random = new Random(seed);
        lie = (call, answer) -> switch (call.equals("isSilent") ? -1 : random.nextInt(24)) {
            case 0 -> throw new NodeUnavailableException("it fails");
            case 1, 2 -> FalseAnswers.changed(answer, random);
            case 3, 4, 5, 6 -> FalseAnswers.broken(answer, random);
            default -> answer;
        };
        List<Transfer> coins = new ArrayList<>();
        List<Transfer> issues = new ArrayList<>();
        List<Transfer> sales = new ArrayList<>();
        List<Transfer> refunds = new ArrayList<>();
        for (int round = 0; round < 2 * SALE; round++) {
            honest.setDown(round % 5 > 0);
            clock.pass(Duration.ofMinutes(1));
            wallet.round();
            String key = " " + round;
            attempt(coins, () -> coin("coin" + key));
            attempt(issues, () -> issuer.prepare("issue" + key, 0, issue()));
            attempt(sales, () -> new AssetClient(wallet, customer).prepare("sale" + key, 0, redeem));
            attempt(refunds, () -> issuer.prepare("refund" + key, 0, refund));
            wallet.round();
            chain.mine();
        }
        honest.setDown(false);
        List<Transfer> all =
                Stream.of(coins, issues, sales, refunds).flatMap(List::stream).toList();
        wallet.runUntil(() ->
                all.stream().noneMatch(each -> wallet.current(each).state().isOpen()));

        assertNothingFalse(finals(all));
        assertThat(chain.balance(customer.key()))
                .as("seed %d", seed)
                .isPositive()
                .isEqualTo(finals(coins).size());
        assertThat(finals(refunds)).as("seed %d", seed).hasSizeBetween(1, SALE);
        long gained = (long) finals(issues).size()
                + finals(refunds).size()
                - finals(sales).size();
        assertThat(issuer.lots(customer.key())).as("seed %d", seed).containsExactly(100 - 2 * SALE + gained);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCountARefundThatANodeHides(boolean isNewWallet, @TempDir Path home) {
        start(List.of(honest, liar));
        OutsideIssuer former = new OutsideIssuer(chain);
        former.issue(customer.key(), 100, Day.NEVER);
        sell(former.asset());
        TransactionId sale = sell(former.asset());
        former.carryOut(
                new AssetOperation.Refund(former.asset(), customer.key(), cafe.key(), sale, Day.NEVER, SALE - 1, ""),
                new AssetOperation.HandOver(former.asset(), cafe.key(), ""));
        if (isNewWallet) {
            wallet.close();
            wallet = new WalletBench(home, chain, List.of(honest, liar));
            cafe = wallet.faucet();
        }
        wallet.round();
        honest.setDown(true);
        lie = (_, answer) -> answer instanceof ReversalsView it
                ? new ReversalsView(it.asset(), it.sale(), 0, 0, List.of(), true, it.issuer(), 0, it.height())
                : answer;
        wallet.round();
        AssetClient issuer = new AssetClient(wallet, cafe);
        AssetOperation refund = refundOf(former.asset(), sale);

        assertThatThrownBy(() -> issuer.request("too much", refund, refund))
                .hasMessageContaining(isNewWallet ? "needs an own node" : "are left to refund");
        honest.setDown(!isNewWallet);
        wallet.round();
        paid(issuer.request("rest", refund));
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true"})
    void shouldNotPayAgainWhatANodeHidesFromAnOlderDatabase(boolean isAsset, boolean claimsPruning) {
        start(List.of(honest, liar));
        TestDatabase snapshot = TestDatabase.sqlite(directory).copyTo(directory.resolve("snapshot"));
        StatusView oldStatus = disguised.status();
        AccountView oldView = wallet.account(cafe.key());
        TransferRequest lost = isAsset ? new AssetClient(wallet, cafe).prepare("lost", 0, issue()) : coin("lost");
        Transfer first = paid(accept(lost));
        honest.setDown(true);
        if (claimsPruning) {
            chain.mine(5);
            disguised.joinFromSnapshot();
            chain.mine(5);
        } else {
            lie = (call, answer) -> call.equals("status") ? oldStatus : call.equals("account") ? oldView : answer;
        }
        restart(snapshot);

        accept(coin("takes the used nonce"));
        Transfer repeated = accept(lost);
        IntStream.range(0, 5).forEach(_ -> wallet.round());
        assertThat(wallet.current(repeated).nonce()).isNull();
        honest.setDown(false);

        assertThat(paid(repeated).transaction()).isEqualTo(first.transaction());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldPayAlthoughANodeCallsALotExpired(boolean claimsLaterDay) {
        start(List.of(honest, liar));
        Day lastDay = points.dayAt(chain.timeMillis() + Duration.ofDays(2).toMillis());
        AssetClient issuer = new AssetClient(wallet, cafe);
        paid(issuer.request("stock", new AssetOperation.Issue(points.id(), customer.key(), lastDay, 5, "")));
        Duration ahead = Duration.ofDays(claimsLaterDay ? 9 : 0);
        lie = (_, answer) -> answer instanceof LotsView it ? expired(it, ahead) : answer;
        honest.setDown(true);
        wallet.round();

        Transfer transfer = accept(issuer.prepare("more", 0, issue()));
        assertThat(transfer.paidOperations()).hasSize(claimsLaterDay ? 2 : 1);
        honest.setDown(false);

        paid(transfer);
        assertThat(issuer.lots(customer.key())).containsExactly(5L, 1L);
    }

    @Test
    void shouldPayAfterAStartWithoutTheOwnNode() {
        start(List.of(honest, liar));
        honest.setDown(true);
        restart(TestDatabase.sqlite(directory));
        chain.moveClockTo(clock.instant().plusSeconds(1));

        paid(accept(coin("makes a new block")));

        assertThat(List.of(accept(coin("a")), accept(coin("b"))))
                .allMatch(each -> wallet.current(each).nonce() != null);
    }

    @Test
    void shouldRepayAfterARestoreAlthoughANodeClaimsALaterDay() {
        start(List.of(honest, liar));
        long backupHeight = chain.height();
        Day lastDay = points.dayAt(chain.timeMillis() + Duration.ofDays(2).toMillis());
        Transfer lost = paid(new AssetClient(wallet, cafe)
                .request("lost", new AssetOperation.Issue(points.id(), customer.key(), lastDay, 1, "")));
        chain.restore(backupHeight, Duration.ZERO);
        Instant now = Instant.ofEpochMilli(chain.timeMillis());
        chain.moveClockTo(now.plus(Duration.ofDays(9)));
        StatusView late = disguised.status();
        chain.moveClockTo(now);
        lie = (call, answer) -> call.equals("status") ? late : answer;
        honest.setDown(true);

        wallet.lookUntil(() -> chain.mempoolSize() > 0);
        honest.setDown(false);

        paid(lost);
    }

    @Test
    void shouldNameANodeThatClaimsBlocksAndKeepTheOtherOne() {
        start(List.of(liar, honest));
        FakeChain invented = FakeChain.production();
        invented.mine(50);
        StatusView claim = new FakeNode("liar", invented).status();
        lie = (call, answer) -> call.equals("status") ? claim : answer;

        wallet.round();
        wallet.round();
        assertThat(wallet.nodes().usable()).map(Node::url).startsWith("honest");
        clock.pass(Duration.ofSeconds(10));
        wallet.round();

        assertThat(wallet.nodes().health())
                .map(NodeHealth::state)
                .containsExactly(NodeState.UNPROVEN, NodeState.IN_USE);
    }

    @Test
    void shouldReturnToTheOwnNode() {
        honest.setDown(true);
        start(List.of(honest, liar));

        honest.setDown(false);
        wallet.round();

        assertThat(wallet.nodes().usable()).map(Node::url).containsExactly("honest", "liar");
    }

    @ParameterizedTest
    @ValueSource(strings = {"refused", "nonce used", "mined"})
    void shouldEndNoPaymentOnTheWordOfItsOnlyNode(String claim) {
        start(List.of(liar));
        lie = (_, answer) -> answer instanceof BatchView && claim.equals("refused")
                ? new BatchView(0, 1, List.of(new BatchView.RejectedView(0, "", "invalid-signature", "no", null)))
                : answer;
        List<Transfer> transfers = submitted(0);
        if (!claim.equals("refused")) {
            lie = (call, answer) -> call.equals("blockOf") && claim.equals("mined")
                    ? Optional.of(
                            new Node.BlockPosition(chain.height(), chain.tip().hash()))
                    : withNonce(answer, 3);
        }

        IntStream.range(0, 5).forEach(_ -> wallet.round());

        assertThat(transfers).allMatch(each -> wallet.current(each).state().isUnderWay());
        wallet.runUntil(() -> areFinal(transfers));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldSkipNoNonceOnTheWordOfANode(boolean isOwn) {
        start(isOwn ? List.of(liar, honest) : List.of(honest, liar));
        honest.setDown(true);
        lie = (_, answer) -> withNonce(answer, 1_000_000);
        TransferRequest request = new TransferRequest(
                chain.network(), cafe, TestOrders.coins(customer.key(), 1), null, "", Transition.CLIENT);
        AccountView claim = (AccountView) withNonce(wallet.account(cafe.key()), 1_000_000);
        Transfer transfer = WriterReplies.await(wallet.engine().writer().accept(request, claim))
                .transfer();

        IntStream.range(0, 5).forEach(_ -> wallet.round());
        disguised.setDown(true);
        honest.setDown(false);

        wallet.lookUntil(() -> wallet.current(transfer).nonce() != null);
        assertThat(wallet.current(transfer).nonce()).isEqualTo(1);
    }

    @Test
    void shouldLimitTheFeesThatANodeAdvises() {
        start(List.of(liar));
        long all = chain.balance(cafe.key());
        FeesView claim = new FeesView(0, all, List.of(new FeesView.FeeEstimateView("soon", 5, all, all, "mempool")));
        lie = (call, answer) -> call.equals("fees") ? claim : answer;

        assertThat(new Fees(wallet.nodes(), clock).estimate("soon", 256)).contains(Amount.ofMon(1_000_000));
    }

    @Test
    void shouldSubmitAlthoughTheSecondNodeLeavesOutItsRejections() {
        start(List.of(honest, liar));
        lie = (_, answer) ->
                answer instanceof BatchView ? new BatchView(0, 1, Collections.singletonList(null)) : answer;

        assertThat(submitted(0)).allMatch(each -> wallet.isIn(each, TransferState.SUBMITTED));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepPaymentsFinalIfANodeShowsAnOlderChainAfterItsHealthCheck(boolean claimsKey) {
        start(List.of(liar, honest));
        StatusView old = disguised.status();
        List<Transfer> transfers = submitted(0);
        wallet.runUntil(() -> areFinal(transfers));
        lie = (call, answer) -> call.equals("status") && claimsKey ? honest.status() : answer;
        wallet.round();

        lie = (call, answer) -> call.equals("status") ? old : answer;
        IntStream.range(0, 40).forEach(_ -> wallet.engine().tracker().round());

        assertThat(areFinal(transfers)).isTrue();
        assertNothingFalse(transfers);
    }

    @Test
    void shouldNotTakeABlockForLostIfItsNodeGoesBackWithinARound() {
        start(List.of(liar));
        StatusView old = disguised.status();
        chain.mine(3);
        CanonicalChain round = wallet.nodes().chain().orElseThrow();
        round.status();

        lie = (call, answer) -> call.equals("status") ? old : call.equals("hashAt") ? Optional.empty() : answer;
        wallet.nodes().refresh();

        assertThatThrownBy(() -> round.hashAt(chain.height())).isInstanceOf(NodeUnavailableException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotLetAPaymentExpireWhoseBlockAnotherNodeHides(boolean isOwnRefused) {
        AtomicBoolean lacksProof = new AtomicBoolean();
        FakeChain longer = FakeChain.production();
        longer.mine(500);
        StatusView unproven = new FakeNode("honest", longer).status();
        FakeProofs own = FalseAnswers.of(
                FakeProofs.class,
                honest,
                (call, answer) -> call.equals("status") && lacksProof.get() ? unproven : answer);
        start(List.of(own, liar));
        List<Transfer> transfers = submitted(chain.timeMillis() + 10_000);
        honest.setDown(!isOwnRefused);
        lacksProof.set(isOwnRefused);
        wallet.nodes().refresh();
        clock.pass(Duration.ofSeconds(10));
        chain.mine(5);
        disguised.joinFromSnapshot();
        chain.mine(5);
        lie = (_, answer) -> withNonce(answer, 1);

        IntStream.range(0, 5).forEach(_ -> wallet.round());

        assertThat(wallet.engine().tracker().height()).isEqualTo(chain.height());
        assertNothingFalse(transfers);
        honest.setDown(false);
        lacksProof.set(false);
        wallet.runUntil(() -> areFinal(transfers));
    }

    @Test
    void shouldEndAPaymentThatGotANonceFromBeforeItsFirstBlock(@TempDir Path home) {
        start(List.of(honest));
        chain.mine(300);
        wallet.close();
        wallet = new WalletBench(home, chain, List.of(honest));
        wallet.round();
        TransferRequest request = new TransferRequest(
                chain.network(), wallet.faucet(), TestOrders.coins(customer.key(), 1), null, "", Transition.CLIENT);

        Transfer transfer = WriterReplies.await(wallet.engine().writer().accept(request, (AccountView)
                        withNonce(wallet.account(cafe.key()), 0)))
                .transfer();

        wallet.runUntil(() -> wallet.isIn(transfer, TransferState.REPLACED));
    }

    /** A lie may refuse a request in any way, but the own node's answers must serve. */
    private void attempt(List<Transfer> accepted, Supplier<TransferRequest> request) {
        boolean asksLiar = wallet.nodes().usable().stream()
                .limit(1)
                .noneMatch(node -> node.url().equals("honest"));
        try {
            accepted.add(accept(request.get()));
        } catch (RuntimeException e) {
            if (!asksLiar && !(e instanceof TransferRefusedException)) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    private Transfer accept(TransferRequest request) {
        AccountView view = wallet.nodes().ask(node -> node.account(wallet.address(request.from())));
        return WriterReplies.await(wallet.engine().writer().accept(request, view))
                .transfer();
    }

    private TransferRequest coin(String key) {
        return new TransferRequest(
                chain.network(), cafe, TestOrders.coins(customer.key(), 1), key, "", Transition.CLIENT);
    }

    private TransactionId sell(AssetId asset) {
        AssetOperation redeem = new AssetOperation.Redeem(asset, cafe.key(), Day.NEVER, SALE, "");
        return paid(new AssetClient(wallet, customer).request("at " + chain.height(), redeem))
                .transaction()
                .id();
    }

    private AssetOperation refundOf(AssetId asset, TransactionId sale) {
        return AssetOrders.refund(asset, sale, cafe.key(), customer.key(), 1, "");
    }

    private Transfer paid(Transfer transfer) {
        wallet.runUntil(() -> !wallet.current(transfer).state().isOpen());
        assertThat(wallet.current(transfer).state()).isEqualTo(TransferState.FINAL);
        return wallet.current(transfer);
    }

    private List<Transfer> finals(List<Transfer> transfers) {
        return transfers.stream()
                .filter(each -> wallet.isIn(each, TransferState.FINAL))
                .toList();
    }

    private void restart(TestDatabase database) {
        wallet.close();
        clock.pass(Duration.ofMillis(Math.max(0, chain.timeMillis() - clock.millis())));
        wallet = new WalletBench(database, directory, chain, List.of(honest, liar), store -> store, clock);
        wallet.round();
    }

    private void assertNothingFalse(List<Transfer> transfers) {
        assertThat(transfers)
                .map(wallet::current)
                .as("seed %d", seed)
                .allMatch(each -> each.state().isOpen()
                        || (each.state() == TransferState.FINAL
                                && chain.blockOf(each.transaction().id())
                                        .filter(block -> block.hash().equals(each.block()))
                                        .isPresent()));
        assertThat(wallet.received(customer.wallet(), null, null, 1_000))
                .as("seed %d", seed)
                .allMatch(each -> each.amount().mon() == 1
                        && chain.blocks().stream()
                                .anyMatch(block -> block.hash().equals(each.block())));
        assertThat(wallet.events(NoticeType.CHAIN_BEHIND, NoticeType.CHAIN_AHEAD))
                .as("seed %d", seed)
                .isEmpty();
    }

    private static LotsView expired(LotsView it, Duration ahead) {
        List<LotsView.LotView> lots = it.lots().stream()
                .map(lot -> new LotsView.LotView(lot.asset(), lot.lastDay(), lot.amount(), true))
                .toList();
        long time = it.timeMillis() + ahead.toMillis();
        return new LotsView(it.address(), it.known(), it.nextNonce(), lots, it.standings(), null, it.height(), time);
    }

    private static Object withNonce(Object answer, long nonce) {
        return answer instanceof AccountView it
                ? new AccountView(it.address(), it.balance(), nonce, it.balance(), nonce, 0, it.height(), it.block())
                : answer;
    }

    /** Coins and points that wait in the mempool, with or without deadlines. */
    private List<Transfer> submitted(long validUntilMillis) {
        Order coins =
                TestOrders.coins(customer.key(), 1).withValidUntil(validUntilMillis == 0 ? 0 : chain.height() + 2);
        List<Transfer> transfers = List.of(
                wallet.pay(cafe, coins, null).join().transfer(),
                new AssetClient(wallet, cafe).request("points", validUntilMillis, issue()));
        wallet.lookUntil(() -> transfers.stream()
                .map(wallet::current)
                .allMatch(each -> each.state() == TransferState.SUBMITTED || each.reasonCode() != null));
        return transfers;
    }

    private AssetOperation issue() {
        return new AssetOperation.Issue(points.id(), customer.key(), Day.NEVER, 1, "");
    }

    private boolean areFinal(List<Transfer> transfers) {
        return transfers.stream().allMatch(each -> wallet.isIn(each, TransferState.FINAL));
    }

    private void start(List<FakeProofs> nodes) {
        wallet = new WalletBench(TestDatabase.sqlite(directory), directory, chain, nodes, store -> store, clock);
        cafe = wallet.faucet();
        customer = wallet.newAccount("hanako");
        points = OutsideIssuer.definition(cafe.key(), "BONUS");
        chain.fund(cafe.key(), Amount.ofCoins(100).mon());
        wallet.round();
        Transfer define = new AssetClient(wallet, cafe).request("define", new AssetOperation.Define(points, ""));
        wallet.runUntil(() -> wallet.isIn(define, TransferState.FINAL));
    }
}
