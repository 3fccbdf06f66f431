package dev.rensa.wallet.transfer.tracking;

import static dev.rensa.fixture.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.api.NodeEvent;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.node.NodeEventStream;
import dev.rensa.service.progress.Progress;
import dev.rensa.wallet.books.BookStore;
import dev.rensa.wallet.books.Bookkeeper;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.FakeProofs;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A quorum network makes several blocks between two rounds of the tracker. */
class FastBlocksTest {

    private static final PublicKey SHOP = PublicKey.fromHex("11".repeat(32));

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.quorum();
    private final FakeNode node = new FakeNode("http://node", chain);
    private final TestClock clock = new TestClock();

    /** The events that wait in each stream that was opened. */
    private final List<BlockingQueue<NodeEvent>> streams = new CopyOnWriteArrayList<>();

    private WalletBench bench;
    private Tracker tracker;
    private Account payer;

    @BeforeEach
    void open() {
        node.setHearsQuorum(true);
        bench = new WalletBench(directory, chain, List.of(node));
        tracker = bench.engine().tracker();
        payer = bench.faucet();
        bench.round();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void shouldMakeAPaymentFinalWithOneRequestWhenItsBlockIsAnnounced() {
        Transfer transfer = submitted();
        try (var _ = listener()) {
            int before = node.requests();

            chain.mine();
            announce(0);

            until(() -> bench.isIn(transfer, TransferState.FINAL));
            assertThat(node.requests() - before).isEqualTo(1);
        }
    }

    @Test
    void shouldMakeAPaymentFinalWithoutARequestWhenItsBlockIsPushed() {
        Transfer transfer = submitted();
        try (var _ = listener()) {
            int before = node.requests();

            Block block = chain.mine();
            push(certified(block, block));

            until(() -> bench.isIn(transfer, TransferState.FINAL));
            assertThat(node.requests()).isEqualTo(before);
        }
    }

    @Test
    void shouldAskForAPushedBlockThatCannotBeRead() {
        Transfer transfer = submitted();
        try (var _ = listener()) {
            chain.mine();
            push("AQ==");

            until(() -> bench.isIn(transfer, TransferState.FINAL));
        }
    }

    @Test
    void shouldNotBelieveAPushedBlockThatTheValidatorsHaveNotSigned() {
        Block earlier = chain.mine();
        bench.round();
        Transfer transfer = submitted();
        try (var _ = listener()) {
            Block block = chain.mine();
            node.setDown(true);

            push(certified(block, earlier));

            until(() -> tracker.progress().failure().isPresent());
            assertThat(bench.current(transfer).state()).isEqualTo(TransferState.SUBMITTED);
        }
    }

    @Test
    @Tag("slow")
    void shouldReplaceAStreamThatMissesABlock() {
        try (var _ = listener()) {
            chain.mine();
            bench.round();

            until(() -> {
                clock.pass(BlockListener.MAX_DELAY);
                return streams.size() == 2;
            });
            chain.mine();
            announce(1);

            until(() -> tracker.height() == 2);
        }
    }

    @Test
    void shouldLeaveAnAnnouncedBlockOfAnotherBranchToTheRounds() {
        chain.mine(2);
        tracker.advance(2);

        chain.reorganise(1);
        tracker.advance(3);
        tracker.advance(Long.MAX_VALUE);

        assertThat(tracker.height()).isEqualTo(2);
        bench.round();
        assertThat(tracker.height()).isEqualTo(3);
    }

    @Test
    void shouldShowTheBalanceAfterABlockAsSoonAsItIsFollowed() {
        AccountViews accounts = new AccountViews(bench.nodes(), clock);
        submitted();
        assertThat(accounts.get(SHOP).balance()).isZero();

        tracker.advance(chain.mine().height());

        assertThat(accounts.get(SHOP).balance()).isEqualTo(5);
    }

    @Test
    void shouldWriteTheBooksWithoutFetchingBlocksAgain() {
        BookStore store = new BookStore(bench.database());
        Bookkeeper bookkeeper = new Bookkeeper(bench.nodes(), store, Progress.monotonic());
        bookkeeper.round();
        chain.mine(3);
        tracker.advance(3);
        int before = node.requests();

        bookkeeper.round();

        assertThat(store.blockUpTo(Long.MAX_VALUE).hash()).isEqualTo(chain.tip().hash());
        assertThat(node.requests()).isEqualTo(before);
    }

    @Test
    void shouldReadManySmallBlocksInPages() {
        chain.mine(400);
        int before = node.requests();

        tracker.advance(400);

        assertThat(tracker.height()).isEqualTo(400);
        assertThat(node.requests() - before).isEqualTo(3);
    }

    @Test
    void shouldNotCheckSendersThatABlockHasServedMeanwhile() {
        customers(20).forEach(this::submitted);
        int before = node.accountReads();
        node.beforeNextAccount(chain::mine);

        bench.round();

        assertThat(node.accountReads() - before).isEqualTo(1);
    }

    @Test
    void shouldStillResubmitForSendersThatABlockHasLeftOut() {
        List<Account> customers = customers(6);
        customers.subList(0, 3).forEach(this::submitted);
        chain.loseMempool();
        customers.subList(3, 6).forEach(this::submitted);
        node.beforeNextAccount(chain::mine);

        bench.round();

        assertThat(chain.tip().transactions())
                .extracting(Transaction::sender)
                .contains(customers.getLast().key());
        until(() -> chain.mempoolSize() == 3);
    }

    private List<Account> customers(int count) {
        List<Account> customers = IntStream.range(0, count)
                .mapToObj(number -> bench.newAccount("customer " + number))
                .toList();
        customers.forEach(each -> chain.fund(each.key(), 1_000_000));
        bench.round();
        return customers;
    }

    private Transfer submitted() {
        return submitted(payer);
    }

    private Transfer submitted(Account from) {
        Transfer transfer = bench.pay(from, SHOP, 5, "tea").join().transfer();
        until(() -> bench.isIn(transfer, TransferState.SUBMITTED));
        return transfer;
    }

    private BlockListener listener() {
        NodeEventStream stream = (_, events) -> {
            BlockingQueue<NodeEvent> waiting = new LinkedBlockingQueue<>();
            streams.add(waiting);
            while (true) {
                events.accept(waiting.take());
            }
        };
        BlockListener listener = new BlockListener(bench.nodes(), tracker, _ -> stream, clock);
        until(() -> streams.size() == 1);
        return listener;
    }

    private void announce(int stream) {
        streams.get(stream).add(new NodeEvent.BlockConnected(0, chain.height(), "", "", 0, "", "", 0, null, null));
    }

    private void push(String page) {
        streams.getFirst().add(new NodeEvent.BlockConnected(0, chain.height(), "", "", 0, "", "", 0, null, page));
    }

    private String certified(Block block, Block signed) {
        ByteWriter page = new ByteWriter(block.size());
        page.writeFlag(true);
        FakeProofs.certificate(chain.network(), signed.header()).write(page);
        return Base64.getEncoder()
                .encodeToString(page.writeBytes(block.toBytes()).toBytes());
    }

    private static void until(BooleanSupplier condition) {
        await().until(condition::getAsBoolean);
    }
}
