package dev.rensa.wallet.transfer.ledgerrestore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.NodeState;
import dev.rensa.wallet.node.NodesPolicy;
import dev.rensa.wallet.node.OwnNodes;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.received.SearchProgress;
import dev.rensa.wallet.store.JdbcLedgerStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.tracking.Tracker;
import dev.rensa.wallet.transfer.tracking.TrackingProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All validators lose their volumes and begin again. The customer had 500 in the backup, and got 7 after it. */
class SecondLedgerTest {

    /** More than the wallet waits before it believes in a reset. */
    private static final int ROUNDS = 35;

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.production();
    private final FakeNode node = new FakeNode("a", chain);
    private TestDatabase database;
    private WalletBench wallet;
    private Account cafe;
    private PublicKey customer;
    private AssetDefinition points;
    private List<Block> backup;
    private List<Transfer> late;

    TestDatabase database(Path home) {
        return TestDatabase.sqlite(home);
    }

    @BeforeEach
    void payBeforeAndAfterABackup() {
        database = database(directory);
        wallet = new WalletBench(database, directory, chain, List.of(node));
        cafe = wallet.faucet();
        customer = wallet.newAccount("hanako").key();
        points = OutsideIssuer.definition(cafe.key(), "BONUS");
        chain.fund(cafe.key(), Amount.ofCoins(100).mon());
        wallet.round();
        chain.mine(12);
        paid(new AssetClient(wallet, cafe).request("define", new AssetOperation.Define(points, "")));
        give(500);
        backup = chain.blocks();
        late = give(7);
    }

    @AfterEach
    void close() {
        wallet.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 40})
    void shouldWaitForTheRestoreAndThenPayAgainWhatItLacks(int secondHeight) {
        beginSecondLedger(secondHeight);
        // A round can come before the next health check.
        tracker().round();
        assertRefusesTheNodes();

        restore();
        late.forEach(this::paid);

        assertThat(tracker().problem()).isEmpty();
        assertCustomerHas(507);
    }

    @Test
    void shouldStillRefuseASecondLedgerThatHasDeletedAllBlocksToCompare() {
        beginSecondLedger(40);
        wallet.round();

        deleteBlocks();
        restart(node);

        assertRefusesTheNodes();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefuseAnUnseenLedgerWithoutItsNoncesUntilItIsAdopted(boolean payAgain) {
        beginSecondLedger(40);
        deleteBlocks();
        chain.mine(2);
        restart(node);
        assertRefusesTheNodes();

        assertThat(adoption().adopt(payAgain, () -> {})).isTrue();

        assertThat(wallet.nodes().usable()).map(Node::url).containsExactly(node.url());
    }

    @Test
    void shouldAskOtherNodesAboutAnUnseenLedgerThatHasUsedItsNonces() {
        FakeChain first = FakeChain.production();
        first.fund(cafe.key(), Amount.ofCoins(100).mon());
        List<Block> blocks = chain.blocks();
        first.recall(blocks);
        first.mine(50);
        beginSecondLedger(1);
        for (Block block : blocks) {
            node.submit(block.transactions());
            chain.mine();
        }
        assertThat(chain.nextNonce(cafe.key())).isEqualTo(first.nextNonce(cafe.key()));
        deleteBlocks();

        restart(node, new FakeNode("full", chain));
        assertRefusesTheNodes();

        new JdbcLedgerStore(wallet.database()).setDisputed(chain.network(), false);
        chain.addWork(10_000_000);
        FakeNode own = new FakeNode("own", first);
        restart(node, own);
        assertThat(wallet.nodes().usable()).map(Node::url).containsExactly(own.url());
    }

    @Test
    void shouldGoOnAfterDeletedBlocksBesideANodeWithAnotherLedger() {
        FakeChain other = FakeChain.production();
        other.part();
        other.mine(40);
        chain.mine(3);
        deleteBlocks();

        restart(new FakeNode("other", other), node);

        assertThat(wallet.nodes().usable()).map(Node::url).containsExactly(node.url());
    }

    @Test
    void shouldRefuseASecondLedgerRightAfterARestoreToBelowItsKeptBlocks() {
        database.execute("DELETE FROM followed_block WHERE height > 1 AND height < " + chain.height());
        restart(node);
        chain.goBackTo(backup.getLast().height());
        wallet.lookUntil(() -> tracker().height() == chain.height());

        beginSecondLedger(40);
        wallet.round();

        assertThat(tracker().problem()).contains(TrackingProblem.OTHER_LEDGER);
    }

    @Test
    void shouldFollowALedgerThatWasRestoredWithoutItsOldBlocks() {
        beginSecondLedger(3);
        wallet.round();
        chain.recall(backup);
        deleteBlocks();

        restore();
        late.forEach(this::paid);

        assertCustomerHas(507);
    }

    @Test
    void shouldGoOnPayingBesideOneNodeWithAHigherLedger() {
        FakeChain other = FakeChain.production();
        other.part();
        other.mine(40);
        restart(new FakeNode("liar", other), node);

        assertThat(adoption().adopt(false, () -> {})).isFalse();
        give(1);

        assertThat(wallet.nodes().health().getFirst().state()).isEqualTo(NodeState.OTHER_LEDGER);
        assertCustomerHas(508);
    }

    @Test
    void shouldAdoptOnRequestOnlyWhenAllNodesAnswerAndListWhatALaterRestoreLacks() {
        FakeNode second = new FakeNode("b", chain);
        restart(node, second);
        beginSecondLedger(3);
        second.setDown(true);
        assertThatThrownBy(() -> adoption().adopt(false, () -> {})).isInstanceOf(NodeUnavailableException.class);
        second.setDown(false);

        assertThat(adoption().adopt(false, () -> {})).isTrue();
        wallet.lookUntil(() -> tracker().height() == 3);
        assertThat(late).allMatch(each -> wallet.current(each).isOfFormerChain());
        assertThat(wallet.lost()).isEmpty();

        restore();

        assertThat(wallet.lost())
                .containsExactlyInAnyOrderElementsOf(
                        late.stream().map(wallet::current).toList());
        give(500);
        give(7);
        assertCustomerHas(507);
    }

    @Test
    void shouldSayThatTheLedgerIsGivenUpIfTheNodeFailsDuringTheAdoption() {
        beginSecondLedger(3);

        assertThatThrownBy(() -> adoption().adopt(false, () -> node.setDown(true)))
                .isInstanceOf(NodeUnavailableException.class)
                .hasMessageContaining("the former ledger is given up");
    }

    @Test
    void shouldPayEverythingAgainOnAnAdoptedLedgerOnRequest() {
        beginSecondLedger(3);

        assertThat(adoption().adopt(true, () -> {})).isTrue();
        late.forEach(this::paid);

        assertCustomerHas(507);
    }

    @Test
    void shouldPayAgainAfterARestoreToBelowItsFirstPayment() {
        chain.goBackTo(5);
        chain.mine(20);
        wallet.round();
        late.forEach(this::paid);

        assertCustomerHas(507);
    }

    @Test
    void shouldMoveToAnotherGenesisOnlyWhenItIsPinned() {
        FakeChain other = FakeChain.quorum();
        other.mine(40);
        FakeNode foreign = new FakeNode("foreign", other);
        node.setDown(true);
        restart(foreign, node);
        assertThat(tracker().problem()).contains(TrackingProblem.OTHER_NETWORK);
        assertThat(wallet.nodes().network()).isEmpty();

        node.setDown(false);
        wallet.round();
        give(1);
        assertThat(tracker().problem()).isEmpty();

        wallet.close();
        NodesPolicy pinned = new NodesPolicy(false, other.network(), OwnNodes.FIRST, false);
        wallet = new WalletBench(database, directory, other, List.of(foreign), it -> it, Clock.systemUTC(), pinned);
        Transfer moved = wallet.pay(cafe, customer, 3, "moved").join().transfer();
        wallet.runUntil(() -> wallet.isIn(moved, TransferState.FINAL));
        restart(foreign);
        assertThat(wallet.nodes().usable()).map(Node::url).containsExactly(foreign.url());

        restart(node);
        assertThat(wallet.nodes().usable())
                .as("it leaves a test network")
                .map(Node::url)
                .containsExactly(node.url());
    }

    @Test
    void shouldRefuseAnotherGenesisAfterItsOwnRestore(@TempDir Path home) throws IOException {
        String passphrase = "correct horse battery staple";
        FakeChain other = FakeChain.quorum();
        try (WalletBench next = new WalletBench(home, other, List.of(new FakeNode("foreign", other)))) {
            next.restore(wallet.backup(passphrase), passphrase);
            // A round can come before the next health check.
            next.engine().tracker().round();
            next.round();

            assertThat(next.engine().tracker().problem()).contains(TrackingProblem.OTHER_NETWORK);
        }
    }

    @Test
    void shouldSayWhyTransfersInDeletedBlocksStayOpenUntilANodeHasThem() {
        List<Transfer> open = request(1);
        wallet.lookUntil(() -> open.stream().allMatch(each -> wallet.isIn(each, TransferState.SUBMITTED)));
        chain.mine(3);
        deleteBlocks();
        long lastDeleted = chain.height();
        chain.mine();

        wallet.lookUntil(() -> tracker().problem().equals(Optional.of(TrackingProblem.HISTORY_MISSING)));
        assertThat(open).extracting(each -> wallet.current(each).reasonCode()).containsOnly("history-missing");
        give(2);
        SearchProgress search =
                new ReceivedStore(wallet.database()).search(chain.network()).orElseThrow();
        assertThat(search.lastUnreadable(wallet.nodes().missingUpTo())).isEqualTo(lastDeleted);

        restart(node, new FakeNode("full", chain));
        wallet.runUntil(() -> open.stream().allMatch(each -> wallet.isIn(each, TransferState.FINAL)));
        assertCustomerHas(510);
        assertThat(search.lastUnreadable(wallet.nodes().missingUpTo())).isNull();
    }

    private void assertRefusesTheNodes() {
        IntStream.range(0, ROUNDS).forEach(_ -> wallet.round());
        assertThat(tracker().problem()).contains(TrackingProblem.OTHER_LEDGER);
        assertThat(wallet.nodes().usable()).isEmpty();
        assertThat(late).allMatch(each -> wallet.current(each).equals(each));
    }

    private void assertCustomerHas(long amount) {
        assertThat(chain.balance(customer)).isEqualTo(amount);
        assertThat(new AssetClient(wallet, cafe).lots(customer)).containsExactly(amount);
    }

    void beginSecondLedger(int height) {
        chain.reset();
        chain.mine(height);
    }

    private void deleteBlocks() {
        node.joinFromSnapshot();
        node.setLacksHeaders(true);
    }

    private void restore() {
        chain.recall(backup);
        chain.mine(5);
        wallet.round();
    }

    private List<Transfer> give(long amount) {
        return request(amount).stream().map(this::paid).toList();
    }

    private List<Transfer> request(long amount) {
        AssetOperation issue = new AssetOperation.Issue(points.id(), customer, Day.NEVER, amount, "");
        return List.of(
                wallet.pay(cafe, customer, amount, "coins " + amount).join().transfer(),
                new AssetClient(wallet, cafe).request("points " + amount, issue));
    }

    private Transfer paid(Transfer transfer) {
        wallet.lookUntil(() -> {
            if (chain.mempoolSize() > 0) {
                chain.mine();
                return false;
            }
            return wallet.isIn(transfer, TransferState.FINAL);
        });
        return wallet.current(transfer);
    }

    private void restart(FakeNode... nodes) {
        wallet.close();
        wallet = replica(nodes);
    }

    WalletBench replica(FakeNode... nodes) {
        WalletBench started = new WalletBench(database, directory, chain, List.of(nodes));
        started.round();
        return started;
    }

    FakeNode node() {
        return node;
    }

    Tracker tracker() {
        return wallet.engine().tracker();
    }

    LedgerAdoption adoption() {
        return wallet.engine().adoption();
    }
}
