package dev.rensa.wallet.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldOperation.Take;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeReceiver;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.SealedTexts;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.listing.PaymentFilter;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedState;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.store.JdbcPaymentLists;
import dev.rensa.wallet.store.JdbcTransferFeed;
import dev.rensa.wallet.store.JdbcWebhookStore;
import dev.rensa.wallet.transfer.Notice;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.ReceivedNotice;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferFeed;
import dev.rensa.wallet.transfer.TransferNotice;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import dev.rensa.wallet.webhook.Dispatcher;
import dev.rensa.wallet.webhook.HostRule;
import dev.rensa.wallet.webhook.Retries;
import dev.rensa.wallet.webhook.Sender;
import dev.rensa.wallet.webhook.WebhookStore;
import dev.rensa.wallet.webhook.Webhooks;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A guest with 100 coins and 100 points places holds for a hotel that has the same. */
class HoldIncomeTest {

    private static final PrivateKey OUTSIDER = PrivateKey.of(HexFormat.of().parseHex("09".repeat(32)));

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.production();
    private HoldBench bench;
    private OutsideIssuer issuer;
    private Account guest;
    private Account hotel;

    TestDatabase database(Path at) {
        return TestDatabase.sqlite(at);
    }

    @BeforeEach
    void open() {
        issuer = new OutsideIssuer(chain);
        bench = new HoldBench(database(directory), directory, chain);
        guest = bench.wallet.newAccount("guest");
        hotel = bench.wallet.newAccount("hotel");
        for (Account each : List.of(guest, hotel)) {
            chain.fund(each.key(), 100);
            issuer.issue(each.key(), 100, Day.NEVER);
        }
        bench.wallet.runUntil(() -> bench.wallet.engine().phase().allows(RecoveryNeed.REFUSAL));
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @ParameterizedTest(name = "the hold has coins: {0}")
    @ValueSource(booleans = {true, false})
    void shouldListOnlyTheCoinsThatWereTaken(boolean isCoins) {
        HoldTerms hold = place(hotel.key(), isCoins ? Leg.ofCoins(30) : points(30), Leg.NONE, "booking 4711");

        take(hold, 24);

        assertThat(coinsOf(guest)).as("what returns is no income").isEmpty();
        assertThat(coinsOf(hotel))
                .extracting(each -> tuple(each.amount().mon(), each.sender(), each.memo()))
                .isEqualTo(isCoins ? List.of(tuple(24L, guest.key(), "booking 4711")) : List.of());
    }

    @ParameterizedTest(name = "the price is coins: {0}")
    @ValueSource(booleans = {true, false})
    void shouldListAPriceAsCoinsOrAsItsOperationButNeverAsBoth(boolean isCoins) {
        HoldTerms offer = isCoins
                ? place(hotel.key(), points(50), Leg.ofCoins(20), "order 7")
                : place(hotel.key(), Leg.ofCoins(50), points(20), "order 7");

        take(offer, 50);

        List<ReceivedPayment> all = list(guest, AssetChoice.EVERYTHING, "order 7");
        assertThat(all).singleElement().satisfies(it -> assertThat(it.assets()).isNotNull());
        assertThat(all.getFirst().amount().mon()).isZero();
        assertThat(list(guest, AssetChoice.COINS, "order 7"))
                .extracting(each -> tuple(each.id(), each.amount().mon(), each.sender(), each.assets()))
                .isEqualTo(isCoins ? List.of(tuple(all.getFirst().id(), 20L, hotel.key(), null)) : List.of());
    }

    @ParameterizedTest(name = "the hold has coins, and the price points: {0}")
    @ValueSource(booleans = {true, false})
    void shouldListTheStepThatSpendsCoinsAmongTheTransfersOfCoins(boolean holdsCoins) {
        HoldTerms offer = holdsCoins
                ? place(hotel.key(), Leg.ofCoins(50), points(20), "order 7")
                : place(hotel.key(), points(50), Leg.ofCoins(20), "order 7");

        take(offer, 50);

        assertThat(bench.wallet.transfers(guest.wallet())).hasSize(holdsCoins ? 1 : 0);
        assertThat(bench.wallet.transfers(hotel.wallet())).hasSize(holdsCoins ? 0 : 1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "received.final",
                "received,asset-received",
                "received,asset-transfer",
                "received.final,asset-transfer.failed,asset-received.orphaned",
                "asset-transfer.final,asset-received.final",
                "transfer,received,asset-transfer,asset-received"
            })
    void shouldLetEachListenerCreditTheCoinsOnce(String types) {
        take(place(hotel.key(), Leg.ofCoins(30), Leg.NONE, "deposit"), 24);
        take(place(hotel.key(), points(50), Leg.ofCoins(20), "offer"), 50);

        assertThat(credited(hotel, types)).isEqualTo(24);
        assertThat(credited(guest, types)).isEqualTo(20);
    }

    @Test
    void shouldCountWebhooksWithOneUrlAsOneListener() throws IOException {
        HostRule hosts = new HostRule(Set.of("127.0.0.1"));
        TransferFeed feed = new JdbcTransferFeed(bench.wallet.database());
        WebhookStore store = new JdbcWebhookStore(bench.wallet.database());
        SealedTexts secrets = new SealedTexts(bench.wallet.vault());
        Webhooks webhooks = new Webhooks(store, feed, secrets, hosts, new SecureRandom(), bench.clock);
        try (FakeReceiver receiver = new FakeReceiver();
                Sender sender = new Sender(HttpClient.newBuilder(), hosts, Patience.BOUND, bench.clock)) {
            Dispatcher dispatcher = new Dispatcher(
                    store,
                    feed,
                    secrets,
                    sender,
                    new Retries(List.of()),
                    notice -> notice.type().code().getBytes(StandardCharsets.UTF_8),
                    _ -> new byte[0],
                    bench.clock,
                    bench.wallet.progress());
            BiConsumer<String, String> register = (path, type) ->
                    webhooks.create(path, receiver.url().resolve(path), NoticeType.named(type), hotel.wallet(), "me");
            register.accept("/both", "received.final");
            register.accept("/both", "asset-transfer.final");
            register.accept("/coins", "received.final");

            take(place(hotel.key(), Leg.ofCoins(30), Leg.NONE, "deposit"), 24);
            Patience.await().until(() -> {
                dispatcher.round();
                return store.list().stream()
                        .allMatch(each -> each.position() == feed.last() && store.waiting(each.id()) == 0);
            });

            assertThat(receiver.messages())
                    .extracting(each -> each.path() + " " + each.body())
                    .containsExactlyInAnyOrder("/both asset-transfer.final", "/coins received.final");
        }
    }

    @Test
    void shouldTellOfEachHoldThatOthersTakeForAWatchedAccount() {
        Account joint = TestWallets.watch(bench.wallet.wallets(), "joint", List.of(OUTSIDER.publicKey()))
                .accounts()
                .getFirst();
        HoldTerms first = place(joint.key(), Leg.ofCoins(30), Leg.NONE, "first");
        HoldTerms second = place(joint.key(), Leg.ofCoins(10), Leg.NONE, "second");

        issuer.carryOutAs(OUTSIDER, new Take(first, 24), new Take(second, 10));

        bench.wallet.runUntil(() -> credited(joint, "received,asset-transfer") == 34);
        assertThat(coinsOf(joint)).extracting(ReceivedPayment::memo).containsExactlyInAnyOrder("first", "second");
    }

    @Test
    void shouldAddUpThePricesOfOneTransaction() {
        chain.fund(OUTSIDER.publicKey(), 100);
        HoldTerms first = place(OUTSIDER.publicKey(), points(5), Leg.ofCoins(20), "first");
        HoldTerms second = place(OUTSIDER.publicKey(), points(5), Leg.ofCoins(7), "second");

        issuer.carryOutAs(OUTSIDER, new Take(first, 5), new Take(second, 5));

        bench.wallet.runUntil(() -> credited(guest, "") == 27);
        assertThat(list(guest, AssetChoice.COINS, "second")).hasSize(1);
    }

    @Test
    void shouldUndoTheCoinsThatARestoredLedgerHasLost() {
        HoldTerms deposit = place(hotel.key(), Leg.ofCoins(30), Leg.NONE, "deposit");
        HoldTerms offer = place(hotel.key(), points(50), Leg.ofCoins(20), "offer");
        long height = chain.height();
        take(deposit, 24);
        take(offer, 50);

        chain.restore(height, Duration.ofHours(2));

        bench.wallet.runUntil(() -> !events(hotel, "received.orphaned").isEmpty());
        assertThat(events(guest, "received.orphaned")).hasSize(1);
        assertThat(events(guest, "asset-received.orphaned")).hasSize(2);
        assertThat(events(hotel, "received.orphaned,asset-transfer.final"))
                .extracting(Notice::type)
                .containsOnly(NoticeType.ASSET_TRANSFER_FINAL);
    }

    @Test
    void shouldListWhatTheLastReleaseHasLeftOutAfterASearchButAnnounceNothing() {
        take(place(hotel.key(), Leg.ofCoins(30), Leg.NONE, "deposit"), 24);
        take(place(hotel.key(), points(50), Leg.ofCoins(20), "offer"), 50);
        bench.wallet.database().update("DELETE FROM received WHERE hold_origin = 'take'");
        bench.wallet.database().update("UPDATE received SET hold_origin = NULL");
        assertThat(coinsOf(guest)).isEmpty();
        long last = new JdbcTransferFeed(bench.wallet.database()).last();

        new ReceivedStore(bench.wallet.database()).requestSearch(chain.network());

        bench.wallet.runUntil(() -> coinsOf(guest).size() == 1 && coinsOf(hotel).size() == 1);
        assertThat(new JdbcTransferFeed(bench.wallet.database()).last()).isEqualTo(last);
    }

    /** Credits as the manual of release 0.8 says: the amount of coins, and what a final take has paid. It keeps no ids. */
    private long credited(Account account, String types) {
        return events(account, types).stream()
                .mapToLong(notice -> switch (notice) {
                    case ReceivedNotice it
                    when it.payment().state() == ReceivedState.FINAL ->
                        it.payment().assets() == null
                                ? it.payment().amount().mon()
                                : paidTo(
                                        account,
                                        Objects.requireNonNull(it.payment().assets())
                                                .operations());
                    case TransferNotice it
                    when it.type() == NoticeType.ASSET_TRANSFER_FINAL ->
                        paidTo(account, ((Order.Assets) it.order()).operations().plan());
                    default -> 0;
                })
                .sum();
    }

    private static long paidTo(Account account, List<AssetOperation> operations) {
        return operations.stream()
                .filter(Take.class::isInstance)
                .flatMap(take -> ((Take) take).changes().stream())
                .filter(change ->
                        change.account().equals(account.key()) && change.leg().isCoins())
                .filter(change -> change.amount() > 0 && change.cause() != HoldOperation.Cause.RETURNED)
                .mapToLong(HoldOperation.Change::amount)
                .sum();
    }

    private List<Notice> events(Account account, String types) {
        var named = Arrays.stream(types.split(",", -1))
                .flatMap(name -> NoticeType.named(name).stream())
                .collect(Collectors.toSet());
        return new JdbcTransferFeed(bench.wallet.database())
                .after(0, new TransferFeed.Filter(account.wallet(), null, named), 100)
                .notices();
    }

    private List<ReceivedPayment> coinsOf(Account account) {
        return list(account, AssetChoice.COINS, null);
    }

    private List<ReceivedPayment> list(Account account, AssetChoice choice, @Nullable String memo) {
        PaymentFilter filter = new PaymentFilter(
                chain.network(), List.of(account.wallet().value()), choice, memo, null, null, BookPeriod.ALWAYS);
        return new JdbcPaymentLists(bench.wallet.database()).received(filter, null, null, 100);
    }

    private Leg points(long amount) {
        return new Leg(issuer.asset(), Day.NEVER, amount);
    }

    private HoldTerms place(PublicKey payee, Leg held, Leg price, String memo) {
        HoldTerms terms = new HoldTerms(
                guest.key(), payee, held, price, Duration.ofHours(1).toMillis(), Placeholders.NO_SALT, memo);
        return bench.placed(bench.order(guest, new HoldOperation.Place(terms), memo));
    }

    private void take(HoldTerms hold, long amount) {
        Transfer take = bench.end(bench.order(hotel, new Take(hold, amount), hold.memo()));
        assertThat(take.state().isUnpaid()).isFalse();
    }
}
