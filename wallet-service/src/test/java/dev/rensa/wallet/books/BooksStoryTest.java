package dev.rensa.wallet.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.progress.Progress;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.NodesPolicy;
import dev.rensa.wallet.node.OwnNodes;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.tracking.AccountSearch;
import dev.rensa.wallet.transfer.tracking.Tracker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The books of coins, beside a chain that keeps its own balances. */
class BooksStoryTest {

    private static final PrivateKey STRANGER = PrivateKey.of(Sha256.hash(new byte[] {1}));
    private static final PublicKey OTHER = PublicKey.fromHex("11".repeat(32));

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();
    private final FakeNode node = new FakeNode("http://node", chain);
    private WalletBench bench;
    private Bookkeeper bookkeeper;
    private Books books;

    TestDatabase database(Path home) {
        return TestDatabase.sqlite(home);
    }

    @BeforeEach
    void open() {
        open(directory, node);
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    @Tag("slow")
    void shouldFollowTheChainThroughImportsReorganisationsAndARestore() throws IOException {
        Account faucet = bench.faucet();
        Account shop = bench.newAccount("shop");
        chain.setMiner(shop.key());
        pay(faucet, STRANGER.publicKey(), 500);
        chain.setMiner(PublicKey.ZERO);
        chain.submit(List.of(TransferBody.of(
                        Genesis.networkId(chain.network()), STRANGER.publicKey(), 0, shop.key(), Amount.ofMon(200))
                .withFee(Amount.ofMon(7))
                .sign(STRANGER, chain.network(), new byte[32])));
        long paidAt = chain.mine().height();
        catchUp();

        assertThat(kinds(faucet)).containsExactly("allocation", "payment");
        assertThat(kinds(shop)).startsWith("reward").endsWith("payment");

        Account late = TestWallets.watch(bench.wallets(), "late", List.of(STRANGER.publicKey()))
                .accounts()
                .getFirst();
        node.setDown(true);
        assertRefused(late, WalletProblem.BOOKS_BEHIND);
        node.setDown(false);
        catchUp();

        assertThat(kinds(late)).containsExactly("payment", "payment", "fee");
        assertThat(books.balanceAfter(subject(late), paidAt - 1).amount()).isEqualTo(500);
        assertThat(books.balanceAfter(subject(late), paidAt).end().isSettled()).isFalse();
        StatementCursor cursor =
                books.statement(subject(late), BookPeriod.ALWAYS, null, 1).next();

        chain.reorganise(1);
        catchUp();

        assertThat(kinds(late)).containsExactly("payment");
        assertThatThrownBy(() -> books.statement(subject(late), BookPeriod.ALWAYS, cursor, 1))
                .hasMessageContaining("chain changed");

        chain.mine();
        byte[] backup = bench.backup("correct horse battery staple");
        bench.close();
        open(Files.createDirectory(directory.resolve("next")), node);
        catchUp();
        bench.restore(backup, "correct horse battery staple");
        catchUp();

        assertThat(kinds(late)).containsExactly("payment", "payment", "fee");
        assertThat(kinds(shop)).startsWith("reward").endsWith("payment");

        chain.mine(10);
        catchUp();
        chain.reset();
        chain.mine();
        bench.round();
        assertRefused(late, WalletProblem.BOOKS_BEHIND);
        catchUp();

        assertThat(kinds(late)).isEmpty();
        assertThat(kinds(faucet)).containsExactly("allocation");
    }

    @Test
    void shouldCountABlockWhoseTimeGoesBackWithItsParent() {
        Account miner = bench.newAccount("miner");
        long start = chain.tip().header().timestampMillis();
        List<Block> blocks = new ArrayList<>(chain.blocks());
        for (long offset : new long[] {1_000, 9_000, 4_000, 10_000, 11_000, 12_000}) {
            Block parent = blocks.getLast();
            blocks.add(new Block(
                    new BlockHeader(
                            parent.height() + 1,
                            parent.hash(),
                            Block.transactionsRoot(List.of()),
                            Hash.ZERO,
                            start + offset,
                            chain.genesis().initialTarget(),
                            miner.key(),
                            0),
                    List.of()));
        }
        chain.recall(blocks);
        catchUp();
        long reward = chain.genesis().subsidyAt(1).mon();

        StatementPage page = books.statement(
                subject(miner), new BookPeriod(start + 5_000, start + 10_000, ZoneOffset.UTC), null, 10);

        assertThat(page.opening()).isEqualTo(reward);
        assertThat(page.rows()).extracting(StatementRow::atMillis).containsExactly(start + 9_000, start + 9_000);
        assertThat(page.closing()).isEqualTo(3 * reward);
        assertThat(page.end().isSettled()).isTrue();
    }

    @Test
    void shouldSettleABalanceAsSoonAsTheTrackerHasItsConfirmations() {
        Account faucet = bench.faucet();
        long height = chain.mine().height();
        catchUp();
        chain.mine(WalletBench.CONFIRMATIONS - 1);
        assertThat(books.balanceAfter(subject(faucet), height).end().isSettled())
                .isFalse();

        bench.lookUntil(() -> bench.engine().tracker().height() == chain.height());

        assertThat(books.balanceAfter(subject(faucet), height).end().isSettled())
                .isTrue();
    }

    @Test
    void shouldRefuseWhatDependsOnBlocksThatNoNodeHas() {
        // With assets, a watched account never counts as unused.
        chain.setRules(1);
        Account faucet = bench.faucet();
        chain.mine(3);
        node.joinFromSnapshot();
        chain.mine();
        catchUp();
        Account shop = bench.newAccount("shop");
        Account unused = TestWallets.watch(bench.wallets(), "unused", List.of(OTHER))
                .accounts()
                .getFirst();

        pay(faucet, shop.key(), 500);
        catchUp();

        assertThat(kinds(shop)).containsExactly("payment");
        assertThat(kinds(unused)).isEmpty();
        assertRefused(faucet, WalletProblem.HISTORY_MISSING);
    }

    @Test
    void shouldGoOnFromOpeningBalancesUntilANodeHasAllBlocks() {
        int interval = Math.toIntExact(chain.genesis().checkpointInterval());
        OutsideIssuer issuer = new OutsideIssuer(chain);
        Account holder = bench.newAccount("hanako");
        Day emptied = issuer.day(30);
        issuer.issue(holder.key(), 40, emptied);
        catchUp();
        BookSubject points =
                new BookSubject(holder.wallet(), null, new Assets(bench.nodes()).definition(issuer.asset()));

        chain.setMiner(holder.key());
        issuer.issue(holder.key(), 100, Day.NEVER);
        issuer.carryOut(new AssetOperation.Reclaim(issuer.asset(), holder.key(), OTHER, emptied, 40, ""));
        node.joinFromSnapshot();
        long opened = chain.mine().height();
        long coins = chain.balance(holder.key());
        issuer.issue(holder.key(), 5, Day.NEVER);
        chain.setMiner(PublicKey.ZERO);
        chain.mine(2 * interval);
        issuer.issue(holder.key(), 1, Day.NEVER);
        catchUp();

        BookPeriod known = books.withStart(points, BookPeriod.ALWAYS);
        assertThat(books.statement(points, known, null, 10).opening()).isEqualTo(100);
        assertThat(books.statement(points, known, null, 10).rows())
                .extracting(StatementRow::balance)
                .containsExactly(105L, 106L);
        assertThat(books.statement(subject(holder), known, null, 10))
                .extracting(StatementPage::opening, StatementPage::closing)
                .containsExactly(coins, chain.balance(holder.key()));
        assertThatThrownBy(() -> books.balanceAfter(points, opened - 1)).hasMessageContaining("begin at");
        assertThatThrownBy(() -> books.balanceBefore(points, known.fromMillis() - 1))
                .hasMessageContaining("begin at");
        assertThatThrownBy(() -> kinds(holder)).hasMessageContaining("begin at");

        node.fetchOldBlocks();
        catchUp();
        assertThat(kinds(holder)).containsOnly("reward");
    }

    @Test
    void shouldOpenTheBooksAgainAfterARestoreToBelowTheirOpeningBalances() {
        int interval = Math.toIntExact(chain.genesis().checkpointInterval());
        OutsideIssuer issuer = new OutsideIssuer(chain);
        chain.setMiner(OTHER);
        issuer.issue(OTHER, 100, Day.NEVER);
        chain.setMiner(PublicKey.ZERO);
        catchUp();
        node.joinFromSnapshot();
        long saved = chain.mine().height();
        chain.setMiner(OTHER);
        issuer.issue(OTHER, 7, Day.NEVER);
        chain.setMiner(PublicKey.ZERO);
        chain.mine(4 * interval);
        catchUp();
        Account holder = TestWallets.watch(bench.wallets(), "late", List.of(OTHER))
                .accounts()
                .getFirst();
        BookSubject points =
                new BookSubject(holder.wallet(), null, new Assets(bench.nodes()).definition(issuer.asset()));
        catchUp();
        assertThat(books.balanceAfter(points, chain.height()).amount()).isEqualTo(107);
        assertThatThrownBy(() -> books.balanceAfter(points, saved)).hasMessageContaining("begin at");

        chain.restore(saved, Duration.ofMinutes(1));
        catchUp();

        assertThat(books.balanceAfter(points, chain.height()).amount()).isEqualTo(100);
        assertThat(books.balanceAfter(subject(holder), chain.height()).amount())
                .isPositive()
                .isEqualTo(chain.balance(OTHER));
    }

    @Test
    void shouldNotSkipBlocksThatASilentNodeMayHave() throws IOException {
        FakeNode full = new FakeNode("http://full", chain);
        bench.close();
        open(Files.createDirectory(directory.resolve("two")), node, full);
        Account faucet = bench.faucet();
        catchUp();
        chain.mine(3);
        node.joinFromSnapshot();
        chain.mine();
        bench.lookUntil(() -> bench.engine().tracker().height() == chain.height());
        BookStore store = new BookStore(bench.database());

        // As after a restart, the blocks that the tracker has read are not in memory.
        Nodes nodes = new Nodes(
                () -> List.of(node, full), new NodesPolicy(false, null, OwnNodes.FIRST, false), Clock.systemUTC());
        Bookkeeper restarted = new Bookkeeper(nodes, store, Progress.monotonic());
        nodes.refresh();

        full.setDown(true);
        restarted.round();
        nodes.refresh();
        restarted.round();
        assertThat(store.progress(chain.network()).orElseThrow().tip().height()).isZero();

        full.setDown(false);
        bench.nodes().refresh();
        catchUp();
        assertThat(kinds(faucet)).containsExactly("allocation");
    }

    @Test
    void shouldNotCoverAnAccountWithBooksThatLooksUnusedAfterASkip() {
        PublicKey booked = bench.faucet().key();
        TestWallets.watch(bench.wallets(), "unused", List.of(OTHER));
        catchUp();
        BookStore store = new BookStore(bench.database());
        store.skipTo(
                store.progress(chain.network()).orElseThrow(),
                store.blockUpTo(0).then(chain.mine()));

        store.check(store.progress(chain.network()).orElseThrow(), List.of(booked, OTHER), List.of());

        assertThat(store.covered(List.of(booked, OTHER), false)).containsExactly(OTHER);
    }

    @Test
    void shouldStateThePointsOfImportedWordsUntilTheyExpire() {
        OutsideIssuer issuer = new OutsideIssuer(chain);
        Wallet wallet;
        try (Mnemonic words = Mnemonic.generate(new SecureRandom(), 12)) {
            wallet = TestWallets.importMnemonic(bench.wallets(), "hanako", words);
        }
        PublicKey holder =
                bench.wallets().possibleAccounts(wallet.id(), 3).get(2).key();
        Day lastDay = issuer.day(1);
        issuer.issue(holder, 100, lastDay);
        issuer.issue(holder, 5, Day.NEVER);
        issuer.carryOut(new AssetOperation.Reclaim(issuer.asset(), holder, OTHER, lastDay, 30, "lost card"));
        long before = chain.height();
        ReceivedStore searches = new ReceivedStore(bench.database());
        searches.requestAccountSearch(wallet.id());
        catchUp();
        BookSubject points = new BookSubject(wallet.id(), null, new Assets(bench.nodes()).definition(issuer.asset()));

        assertThatThrownBy(() -> books.balanceAfter(points, before)).hasMessageContaining("looking for the accounts");

        new AccountSearch(bench.wallets(), searches, bench.nodes(), Progress.monotonic()).round();
        issuer.moveClockPast(lastDay);
        chain.mine();
        catchUp();

        assertThat(books.balanceAfter(points, before).amount()).isEqualTo(75);
        assertThat(books.statement(points, BookPeriod.ALWAYS, null, 10).rows())
                .extracting(
                        row -> row.posting().kind().code() + " " + row.posting().amount() + " " + row.balance())
                .containsExactly("issue 100 100", "issue 5 105", "reclaim -30 75", "expiry -70 5");
    }

    private void open(Path home, FakeNode... nodes) {
        bench = new WalletBench(database(home), home, chain, List.of(nodes));
        BookStore store = new BookStore(bench.database());
        bookkeeper = new Bookkeeper(bench.nodes(), store, Progress.monotonic());
        books = new Books(
                store,
                bookkeeper,
                bench.nodes(),
                bench.engine().tracker(),
                new Tracker.Settings(
                        WalletBench.CONFIRMATIONS, Duration.ZERO, WalletBench.LEASE, Duration.ZERO, Runnable::run));
    }

    private void pay(Account from, PublicKey to, long mon) {
        Transfer transfer = bench.pay(from, to, mon, null).join().transfer();
        bench.runUntil(() -> bench.isIn(transfer, TransferState.FINAL));
    }

    private void catchUp() {
        bench.lookUntil(() -> bench.engine().tracker().height() == chain.height());
        bookkeeper.round();
    }

    /** The kinds of all rows, which must add up to the balance that the chain has. */
    private List<String> kinds(Account account) {
        StatementPage page = books.statement(subject(account), BookPeriod.ALWAYS, null, 1_000);
        assertThat(page.rows().stream().mapToLong(row -> row.posting().amount()).sum())
                .isEqualTo(page.closing())
                .isEqualTo(chain.balance(account.key()));
        return page.rows().stream().map(row -> row.posting().kind().code()).toList();
    }

    private void assertRefused(Account account, WalletProblem problem) {
        assertThatThrownBy(() -> books.balanceBefore(subject(account), BookPeriod.NO_END))
                .isInstanceOfSatisfying(
                        BooksException.class, e -> assertThat(e.problem()).isEqualTo(problem));
    }

    private static BookSubject subject(Account account) {
        return new BookSubject(account.wallet(), null, null);
    }
}
