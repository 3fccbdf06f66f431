package dev.rensa.wallet.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import dev.rensa.protocol.transaction.AssetOperation.Reclaim;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.wallet.api.books.EntryPresenter;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.api.event.EventPresenter;
import dev.rensa.wallet.api.event.EventViews;
import dev.rensa.wallet.api.payment.ReceivedPresenter;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.asset.ReceivedAssets;
import dev.rensa.wallet.asset.Validity;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.listing.PaymentFilter;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.store.JdbcPaymentLists;
import dev.rensa.wallet.store.JdbcValidityStore;
import dev.rensa.wallet.transfer.writer.WriterReplies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A holder without coins spends points while their issuer, the clock and the database interfere. */
class AssetStoryTest {

    private static final PublicKey SHOP = PublicKey.fromHex("11".repeat(32));
    private static final PublicKey FROZEN = PublicKey.fromHex("22".repeat(32));

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();
    private final FakeNode node = new FakeNode("a", chain);
    private final OutsideIssuer issuer = new OutsideIssuer(chain);
    private TestDatabase database;
    private WalletBench wallet;
    private Account holder;
    private AssetClient client;

    /** The holder has 100 points that expire tomorrow, and 100 that never do. */
    @BeforeEach
    void open() {
        database = TestDatabase.sqlite(directory);
        wallet = new WalletBench(database, directory, chain, List.of(node));
        holder = wallet.newAccount("hanako");
        client = new AssetClient(wallet, holder);
        wallet.round();
        issuer.issue(holder.key(), 100, Day.NEVER);
        issuer.issue(holder.key(), 100, issuer.day(1));
        wallet.round();
    }

    @AfterEach
    void close() {
        wallet.close();
    }

    @Test
    void shouldSpendTheLotsThatExpireFirstAndReserveThemForOpenRequests() {
        Transfer first = client.request("first", redeem(70));
        Transfer second = client.request("second", redeem(70));

        assertThatThrownBy(() -> client.request("third", redeem(61)))
                .hasMessageContaining("60 POINT available; more is reserved");
        assertThat(amounts(first)).containsExactly(70L);
        assertThat(amounts(second)).containsExactly(30L, 40L);
        awaitAllEnded();
        assertThat(client.lots(holder.key())).containsExactly(60L);
    }

    @Test
    void shouldStoreATransferAndItsCompanionTogetherOrNotAtAll() {
        JdbcValidityStore rows = new JdbcValidityStore(wallet.database());
        Validity written = new Validity(0, 7, false);
        Companion writes = _ -> rows.save(issuer.asset(), written);
        Companion refuses = transfer -> {
            writes.write(transfer);
            throw new TransferRefusedException(WalletProblem.DAY_LIMIT, "the till is closed");
        };

        assertThatThrownBy(() ->
                        client.accept(client.prepare("tea", 0, redeem(200)).with(refuses)))
                .hasMessage("the till is closed");
        assertThat(rows.find(issuer.asset())).isEqualTo(Validity.FOREVER);
        assertThat(wallet.store().open(chain.network(), holder.key())).isEmpty();

        Transfer accepted = client.accept(client.prepare("tea", 0, redeem(200)).with(writes));
        assertThat(rows.find(issuer.asset())).isEqualTo(written);
        assertThat(client.accept(client.prepare("tea", 0, redeem(200)).with(refuses))
                        .id())
                .isEqualTo(accepted.id());
    }

    @Test
    void shouldChooseAgainAndClearALotThatExpiresWhileTheRequestWaits() {
        Transfer transfer = lost(client.request("tea", redeem(70)));

        issuer.moveClockPast(issuer.day(1));

        wallet.runUntil(() -> wallet.isIn(transfer, TransferState.FINAL));
        assertThat(client.lots(holder.key())).containsExactly(30L);
        assertThat(chain.nextNonce(holder.key())).isEqualTo(1);
    }

    @Test
    void shouldFailARefusedRequestOnlyWhenItsNonceIsUsed() {
        Transfer transfer = lost(client.request("tea", redeem(70)));
        Transaction refused = wallet.current(transfer).transaction();
        issuer.setFrozen(holder.key(), true);

        wallet.lookUntil(() -> chain.mempoolSize() == 1);
        wallet.round();
        assertThat(wallet.current(transfer).state().isOpen()).isTrue();
        wallet.runUntil(() -> wallet.isIn(transfer, TransferState.FAILED));

        assertThat(wallet.current(transfer).reasonCode()).isEqualTo("account-frozen");
        issuer.setFrozen(holder.key(), false);
        assertThat(chain.submit(List.of(refused)).rejections())
                .extracting("code")
                .containsExactly("nonce-too-low");
        Transfer next = client.request("cake", redeem(200));
        wallet.runUntil(() -> wallet.isIn(next, TransferState.FINAL));
    }

    @Test
    @Tag("slow")
    void shouldReportARefusedRequestAsPaidIfItIsMinedAfterAnUnfreeze() {
        Transfer transfer = lost(client.request("tea", redeem(70)));
        Transaction refused = wallet.current(transfer).transaction();
        issuer.setFrozen(holder.key(), true);
        wallet.lookUntil(
                () -> wallet.current(transfer).isBeingCancelled() && wallet.isIn(transfer, TransferState.SUBMITTED));
        synchronized (chain) {
            chain.loseMempool();
            issuer.setFrozen(holder.key(), false);
            chain.submit(List.of(refused));
            chain.mine();
        }

        wallet.runUntil(() -> wallet.isIn(transfer, TransferState.FINAL));

        assertThat(client.lots(holder.key())).containsExactly(30L, 100L);
    }

    @Test
    @Tag("slow")
    void shouldExpireByTheTimeOfABlockAndFillTheGapWithoutCoins() {
        long deadline = chain.timeMillis() + 3_600_000;
        Transfer late = client.request("late", deadline, redeem(10));
        Transfer patient = lost(client.request("patient", redeem(20)));
        chain.moveClockTo(Instant.ofEpochMilli(deadline + 1));

        wallet.lookUntil(() -> "expired".equals(wallet.current(late).reasonCode()));
        wallet.round();
        assertThat(wallet.current(late).state().isOpen()).isTrue();
        wallet.runUntil(() -> wallet.isIn(patient, TransferState.FINAL));

        assertThat(wallet.isIn(late, TransferState.EXPIRED)).isTrue();
        assertThat(client.lots(holder.key())).containsExactly(80L, 100L);
    }

    @Test
    @Tag("slow")
    void shouldCancelWithoutCoinsAndRaiseAFeeWithThem() {
        Transfer cancelled = client.request("tea", redeem(70));
        WriterReplies.await(wallet.engine().replacements().cancel(cancelled, "client"));
        wallet.lookUntil(() -> wallet.isIn(cancelled, TransferState.SUBMITTED));
        wallet.runUntil(() -> wallet.isIn(cancelled, TransferState.REPLACED));
        chain.fund(holder.key(), 50);
        Transfer raised = client.request("cake", redeem(150));

        WriterReplies.await(wallet.engine()
                .replacements()
                .raiseFee(raised, Amount.ofMon(50), wallet.account(holder.key()), "client"));
        wallet.lookUntil(() -> wallet.isIn(raised, TransferState.SUBMITTED));
        wallet.runUntil(() -> wallet.isIn(raised, TransferState.FINAL));

        assertThat(wallet.current(cancelled).reasonCode()).isEqualTo("cancelled");
        assertThat(chain.balance(holder.key())).isZero();
        assertThat(client.lots(holder.key())).containsExactly(50L);
    }

    @Test
    void shouldPackAPayoutAgainWithoutItsInvalidLines() {
        issuer.setFrozen(FROZEN, true);
        List<AssetOperation> lines = IntStream.range(0, 101)
                .<AssetOperation>mapToObj(line -> new Send(
                        issuer.asset(), line == 7 || line == 100 ? FROZEN : SHOP, Day.NEVER, 1, "line " + line))
                .toList();

        Payout payout = client.payout("bonus", lines);
        awaitAllEnded();

        assertThat(client.states(payout))
                .containsOnly(Map.entry(TransferState.FINAL, 99), Map.entry(TransferState.FAILED, 2));
        assertThat(client.lots(SHOP)).containsExactly(99L);
        assertThat(chain.nextNonce(holder.key())).isEqualTo(3);
        EventPresenter presenter = presenter();
        var event = (EventViews.TransferStepView)
                presenter.step(wallet.events(NoticeType.ASSET_TRANSFER_FINAL).getFirst());
        assertThat(event.operations()).hasSize(49);
        assertThat(event.leftOut())
                .singleElement()
                .satisfies(line -> assertThat(line.line() + line.reasonCode()).isEqualTo("7account-frozen"));
    }

    @Test
    void shouldRecogniseForgottenRequestsThatCouldNotBeCarriedOutAgain() {
        chain.fund(holder.key(), Amount.ofCoins(1).mon());
        TestDatabase earlier = database.copyTo(directory.resolve("earlier"));
        AssetDefinition own = OutsideIssuer.definition(holder.key(), "OWN");
        AssetOperation[] opening = {
            new Define(own, ""),
            new Issue(own.id(), SHOP, Day.NEVER, 5, ""),
            new Reclaim(own.id(), SHOP, FROZEN, Day.NEVER, Placeholders.EVERYTHING, "")
        };
        List<AssetOperation> lines = Collections.nCopies(60, new Send(issuer.asset(), SHOP, Day.NEVER, 2, ""));
        Supplier<Payout> requests = () -> {
            client.request("open", opening);
            client.request("tea", redeem(80));
            return client.payout("bonus", lines);
        };
        var _ = requests.get();
        awaitAllEnded();
        PaymentFilter toRecipient = new PaymentFilter(
                chain.network(), List.of(), AssetChoice.EVERYTHING, null, null, FROZEN, BookPeriod.ALWAYS);
        assertThat(new JdbcPaymentLists(wallet.database()).transfers(toRecipient, null, true, null, 9))
                .as("the recipient of a reclaim is a counterparty")
                .hasSize(1);
        wallet.close();
        wallet = new WalletBench(earlier, directory, chain, List.of(node));
        client = new AssetClient(wallet, holder);

        assertThatThrownBy(() -> client.request("tea", redeem(80))).hasMessageContaining("repeat it later");
        wallet.round();
        Payout repeated = requests.get();
        awaitAllEnded();

        assertThat(client.states(repeated)).containsOnly(Map.entry(TransferState.FINAL, 60));
        assertThat(wallet.events(NoticeType.ASSET_TRANSFER_FINAL)).hasSize(4);
        assertThat(chain.nextNonce(holder.key())).isEqualTo(4);
        assertThat(new JdbcValidityStore(wallet.database()).find(own.id())).isEqualTo(new Validity(6, 0, true));
    }

    @Test
    void shouldRecordWhatEachAccountReceivesAndTellOnlyThoseWhoAskForAssets() {
        Account second = wallet.wallets()
                .addAccount(wallet.wallets().find(holder.wallet()).orElseThrow(), null);
        issuer.carryOut(
                new Reclaim(issuer.asset(), holder.key(), second.key(), Day.NEVER, 40, "lost\0card"),
                new Issue(issuer.asset(), SHOP, Day.NEVER, 1, ""));
        client.request("tea", new Redeem(issuer.asset(), second.key(), Day.NEVER, 5, ""));
        awaitAllEnded();
        EventPresenter presenter = presenter();

        assertThat(wallet.events(NoticeType.ASSET_RECEIVED_FINAL))
                .map(notice -> (EventViews.ReceivedStepView) presenter.step(notice))
                .map(event ->
                        event.account() + " " + event.operations().getFirst().kind() + " "
                                + event.operations().getFirst().change())
                .containsExactlyInAnyOrder("0 issue 100", "0 issue 100", "0 reclaim -40", "1 reclaim 40", "1 redeem 0");
        assertThat(wallet.events()).isEmpty();
        assertThat(wallet.events(NoticeType.RECEIVED_FINAL, NoticeType.TRANSFER_FINAL))
                .isEmpty();
    }

    @Test
    @Tag("slow")
    void shouldFindAssetsInOlderBlocksForAnAddressThatIsWatchedLater() {
        issuer.issue(SHOP, 9, Day.NEVER);
        Hash id = ReceivedAssets.idOf(chain.tip().transactions().getFirst().id(), SHOP);
        wallet.round();
        ReceivedStore received = new ReceivedStore(wallet.database());
        WalletId watching =
                TestWallets.watch(wallet.wallets(), "shop", List.of(SHOP)).id();

        received.requestSearch(chain.network());

        wallet.lookUntil(() -> new JdbcPaymentLists(wallet.database())
                .findReceived(chain.network(), id)
                .filter(found -> found.wallet().equals(watching))
                .isPresent());
    }

    @Test
    @Tag("slow")
    void shouldFinishAnOpenRequestAfterARestore() throws IOException {
        Transfer transfer = lost(client.request("tea", redeem(70)));
        wallet.database()
                .update(
                        "INSERT INTO asset_validity (asset, months, days, month_end) VALUES (?, 6, 0, 1)",
                        issuer.asset().toHex());
        List<Long> rows = assetRows();
        byte[] backup = wallet.backup("correct horse battery staple");
        wallet.close();
        issuer.moveClockPast(issuer.day(1));
        wallet = new WalletBench(Files.createDirectory(directory.resolve("restored")), chain, List.of(node));

        wallet.restore(backup, "correct horse battery staple");

        assertThat(assetRows()).isEqualTo(rows).doesNotContain(0L);
        wallet.runUntil(() -> wallet.isIn(transfer, TransferState.FINAL));
        assertThat(new AssetClient(wallet, holder).lots(holder.key())).containsExactly(30L);
        assertThat(wallet.events(NoticeType.ASSET_RECEIVED_FINAL)).hasSize(2);
    }

    private List<Long> assetRows() {
        return Stream.of("sent", "received", "asset_validity")
                .map(table -> wallet.database().number("SELECT COUNT(*) FROM " + table))
                .toList();
    }

    private AssetOperation redeem(long amount) {
        return new Redeem(issuer.asset(), SHOP, Day.NEVER, amount, "");
    }

    /** The nodes take its transaction and lose it. */
    private Transfer lost(Transfer transfer) {
        Patience.await().until(() -> wallet.isIn(transfer, TransferState.SUBMITTED));
        chain.loseMempool();
        return transfer;
    }

    private void awaitAllEnded() {
        wallet.runUntil(() -> wallet.store().open(chain.network(), holder.key()).isEmpty());
    }

    private static List<Long> amounts(Transfer transfer) {
        return transfer.paidOperations().stream()
                .map(each -> ((Movement) each).amount())
                .toList();
    }

    private EventPresenter presenter() {
        Presenter presenter = new Presenter(wallet.nodes(), "rns", chain::height, () -> 0);
        return new EventPresenter(presenter, new ReceivedPresenter(presenter), new EntryPresenter(presenter));
    }
}
