package dev.rensa.wallet.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.api.StalledTaskView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.node.NodeSources;
import dev.rensa.service.progress.Progress;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.FakeReceiver;
import dev.rensa.wallet.fixture.FakeReceiver.Message;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.SealedTexts;
import dev.rensa.wallet.shop.store.ShopBacklog;
import dev.rensa.wallet.store.DueTimes;
import dev.rensa.wallet.store.JdbcTransferFeed;
import dev.rensa.wallet.store.JdbcWebhookStore;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.transfer.Acceptance;
import dev.rensa.wallet.transfer.Notice;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.RequestNote;
import dev.rensa.wallet.transfer.TestOrders;
import dev.rensa.wallet.transfer.TransferFeed;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.writer.WriterReplies;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DispatcherTest {

    private static final PublicKey RECIPIENT = PublicKey.fromHex("11".repeat(32));

    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(1);
    private static final Retries RETRIES = new Retries(List.of(Duration.ofSeconds(5), Duration.ofMinutes(1)));

    @TempDir
    Path directory;

    private final TestClock clock = new TestClock();
    private final Progress progress = new Progress(clock::millis);
    private final HostRule hosts = new HostRule(Set.of("127.0.0.1"));
    private final FakeChain chain = FakeChain.development();
    private WalletBench bench;
    private FakeReceiver receiver;
    private Sender sender;
    private TransferFeed feed;
    private WebhookStore store;
    private SealedTexts secrets;
    private Webhooks webhooks;

    TestDatabase database(Path home) {
        return TestDatabase.sqlite(home);
    }

    @BeforeEach
    void open() throws IOException {
        receiver = new FakeReceiver();
        sender = new Sender(HttpClient.newBuilder(), hosts, Patience.BOUND, clock);
        openWallet(directory);
    }

    private void openWallet(Path folder) {
        TestDatabase home = database(folder);
        bench = new WalletBench(home, folder, chain, List.of(new FakeNode("a", chain), new FakeNode("b", chain)));
        WalletDatabase database = home.open();
        feed = new JdbcTransferFeed(database);
        store = new JdbcWebhookStore(database);
        secrets = new SealedTexts(bench.vault());
        webhooks = new Webhooks(store, feed, secrets, hosts, new SecureRandom(), clock);
    }

    @AfterEach
    void close() {
        bench.close();
        receiver.close();
        sender.close();
    }

    @Test
    void shouldPassOnTheTraceOfATransferThatHasOne() {
        String trace = "4bf92f3577b34da6a3ce929d0e0e4736";
        create(NoticeType.named("transfer.final"));
        var faucet = bench.faucet();
        String hash = "ab".repeat(32);
        TransferRequest traced = new TransferRequest(
                        bench.nodes().requireNetwork().hash(),
                        faucet,
                        TestOrders.coins(RECIPIENT, 5),
                        "key",
                        hash,
                        "me")
                .with(new RequestNote(null, Map.of(), trace), hash);
        WriterReplies.await(bench.engine().writer().accept(traced, bench.account(faucet.key())));
        pay(1);

        tellUntil(dispatcher(store), () -> receiver.messages().size() == 2);

        assertThat(receiver.messages())
                .satisfiesExactlyInAnyOrder(
                        first -> assertThat(first.traceparent()).matches("00-" + trace + "-[0-9a-f]{16}-01"),
                        second -> assertThat(second.traceparent()).isNull());
    }

    @Test
    void shouldTellEveryStepInOrderAndSigned() throws Exception {
        Webhooks.Created created = create(NoticeType.named("transfer"));
        pay(60);

        // A receiver has a message before its sender knows that it was taken.
        tellUntil(
                dispatcher(store),
                () -> receiver.messages().size() == feed.last() && webhooks.waiting(created.webhook()) == 0);

        byte[] key = Base64.getDecoder().decode(created.secret().text().substring(WebhookSecret.PREFIX.length()));
        List<Notice> steps = feed.after(0, TransferFeed.Filter.ALL, 1000).notices();
        assertThat(receiver.messages())
                .extracting(FakeReceiver.Message::body)
                .containsExactlyElementsOf(
                        steps.stream().map(DispatcherTest::text).toList());
        assertThat(receiver.messages()).extracting(Message::id).doesNotHaveDuplicates();
        for (Message message : receiver.messages()) {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            mac.update((message.id() + "." + message.timestamp() + ".").getBytes(StandardCharsets.UTF_8));
            assertThat(message.signature())
                    .isEqualTo("v1,"
                            + Base64.getEncoder()
                                    .encodeToString(mac.doFinal(message.body().getBytes(StandardCharsets.UTF_8))));
        }
        assertThat(webhooks.find(created.webhook().id()).orElseThrow().last())
                .extracting(Webhook.Attempt::result)
                .isEqualTo(Webhook.Attempt.TAKEN);
    }

    @Test
    void shouldCallAHostWithAnUnderscore() throws InterruptedException {
        Webhooks.Created created = create(NoticeType.named("transfer"));
        URI named = URI.create(created.webhook().url().toString().replace("127.0.0.1", "my_app"));
        webhooks.changeUrl(created.webhook(), named);
        NodeSources.Resolver resolver = host -> InetAddress.getAllByName(
                Objects.requireNonNull(Map.of("my_app", "127.0.0.1").get(host)));

        try (Sender compose =
                new Sender(HttpClient.newBuilder(), new HostRule(Set.of("my_app")), Patience.BOUND, clock, resolver)) {
            Sender.Result result =
                    compose.send(webhooks.list().getFirst(), created.secret(), "id", new byte[] {'1'}, null);

            assertThat(result.text()).isEqualTo(Webhook.Attempt.TAKEN);
            assertThat(receiver.messages()).hasSize(1);
        }
    }

    @Test
    void shouldTryAgainAtGrowingIntervalsAndThenShowWhatWasGivenUp() {
        Webhook webhook = create(EnumSet.of(NoticeType.TRANSFER_FINAL)).webhook();
        receiver.answer(message -> 500);
        Dispatcher dispatcher = dispatcher(store);
        pay(1);

        tellUntil(dispatcher, () -> receiver.messages().size() == 1);
        assertThat(settled(webhook).getFirst().lastResult()).isEqualTo("answered 500");
        clock.pass(Duration.ofSeconds(4));
        rounds(dispatcher);
        assertThat(receiver.messages()).hasSize(1);
        clock.pass(Duration.ofSeconds(1));
        tellUntil(dispatcher, () -> receiver.messages().size() == 2);
        settled(webhook);
        assertThat(progress.stalled()).isEmpty();
        clock.pass(Duration.ofSeconds(59));
        rounds(dispatcher);
        assertThat(progress.stalled()).singleElement().satisfies(stalled -> {
            assertThat(stalled.waitsFor()).isEqualTo("receiver");
            assertThat(stalled.detail()).contains(webhook.id());
            assertThat(stalled.waitingMillis()).isEqualTo(64_000);
        });
        assertThat(receiver.messages()).hasSize(2);
        clock.pass(Duration.ofSeconds(1));
        tellUntil(
                dispatcher,
                () -> webhooks.deliveries(webhook, Delivery.DEAD, 0, 10).size() == 1);

        assertThat(receiver.messages()).hasSize(3).extracting(Message::id).containsOnly(firstId());
        assertThat(webhooks.waiting(webhook)).isZero();
        assertThat(dispatcher.deadCount()).isEqualTo(1);
        receiver.answer(message -> 200);
        assertThat(webhooks.revive(webhook)).isEqualTo(1);
        clock.pass(Duration.ofMinutes(5));
        tellUntil(
                dispatcher,
                () -> webhooks.deliveries(webhook, Delivery.DEAD, 0, 10).isEmpty() && webhooks.waiting(webhook) == 0);
        assertThat(receiver.messages()).hasSize(4);
        dispatcher.round();
        assertThat(progress.stalled()).isEmpty();
    }

    @Test
    void shouldSendNothingDuringThePauseThatAReceiverAsksFor() {
        Webhook webhook = create(EnumSet.of(NoticeType.TRANSFER_FINAL)).webhook();
        receiver.answer(message -> 429);
        receiver.setRetryAfter("90");
        // A slow database must not extend the pause.
        CompletableFuture<Void> databaseAnswers = new CompletableFuture<>();
        Dispatcher dispatcher = dispatcher(after("settle", databaseAnswers::join));
        pay(2);

        tellUntil(dispatcher, () -> webhooks.find(webhook.id()).orElseThrow().last() != null);

        assertThat(webhooks.deliveries(webhook, Delivery.WAITING, 0, 10))
                .extracting(Delivery::attempts)
                .containsExactly(1, 0);
        assertThat(webhooks.deliveries(webhook, Delivery.WAITING, 0, 1)
                        .getFirst()
                        .nextAtMillis())
                .isEqualTo(clock.millis() + 90_000);
        receiver.answer(message -> 200);
        clock.pass(Duration.ofSeconds(89));
        databaseAnswers.complete(null);
        rounds(dispatcher);
        assertThat(receiver.messages()).hasSize(1);
        clock.pass(Duration.ofSeconds(1));
        tellUntil(dispatcher, () -> webhooks.waiting(webhook) == 0);
        assertThat(receiver.messages()).hasSize(3);
    }

    @Test
    void shouldReadRetryAfterAsSecondsOrDateAndLimitIt() throws InterruptedException {
        Webhooks.Created created = create(EnumSet.of(NoticeType.TRANSFER_FINAL));
        receiver.answer(message -> 503);
        String inAMinute = DateTimeFormatter.RFC_1123_DATE_TIME.format(
                clock.instant().plusSeconds(60).atOffset(ZoneOffset.UTC));
        List<Long> seconds = new ArrayList<>();

        for (String value : List.of("7", inAMinute, "9".repeat(30), "Sun, 06 Nov 1994 08:49:37 GMT", "-5", "soon")) {
            receiver.setRetryAfter(value);
            Sender.Result result = sender.send(created.webhook(), created.secret(), "id", new byte[0], null);
            seconds.add(Math.ceilDiv(result.pauseMillis(), 1000));
        }

        assertThat(seconds).containsExactly(7L, 60L, 300L, 0L, 0L, 0L);
    }

    @Test
    void shouldTryAgainInTimeAfterTheClockWasSetBack() {
        Webhook webhook = create(EnumSet.of(NoticeType.TRANSFER_FINAL)).webhook();
        DueTimes times = new DueTimes(bench.database(), ShopBacklog.dueTimes(), clock, () -> 0);
        receiver.answer(message -> 500);
        pay(1);
        tellUntil(dispatcher(store), () -> receiver.messages().size() == 1);
        settled(webhook);

        clock.pass(Duration.ofHours(-1));
        times.followClock();
        times.followClock();

        assertThat(settled(webhook).getFirst().nextAtMillis()).isEqualTo(clock.millis() + 5_000);
    }

    @Test
    void shouldTellAgainUnderTheSameIdWhatADyingProcessHadSent() {
        Webhook webhook = create(EnumSet.of(NoticeType.TRANSFER_MINED, NoticeType.TRANSFER_FINAL))
                .webhook();
        pay(1);
        tellUntil(dispatcher(dyingBeforeItSettles()), () -> receiver.messages().size() == 2);

        Dispatcher survivor = dispatcher(store);
        rounds(survivor);
        assertThat(receiver.messages()).hasSize(2);
        // The lease outlasts two timeouts of the sender.
        clock.pass(Patience.BOUND.multipliedBy(3));
        tellUntil(survivor, () -> webhooks.waiting(webhook) == 0);

        List<String> ids = receiver.messages().stream().map(Message::id).toList();
        assertThat(ids).hasSize(4);
        assertThat(ids.subList(2, 4)).isEqualTo(ids.subList(0, 2));
    }

    @Test
    void shouldTellEachStepOnceThoughTwoReplicasTell() {
        Webhook webhook = create(EnumSet.of(NoticeType.TRANSFER_FINAL)).webhook();
        Dispatcher first = dispatcher(store);
        Dispatcher second = dispatcher(store);
        pay(70);

        tellUntil(first, () -> {
            second.round();
            return webhooks.waiting(webhook) == 0 && receiver.messages().size() >= 70;
        });

        assertThat(receiver.messages()).hasSize(70).extracting(Message::id).doesNotHaveDuplicates();
    }

    /** The receiver delays the first of many events. The other replica must wait for its turn. */
    @Test
    void shouldTellAWebhookInOrderThoughTwoReplicasTell() {
        Webhook webhook = create(EnumSet.of(NoticeType.TRANSFER_FINAL)).webhook();
        CountDownLatch looked = new CountDownLatch(3);
        Dispatcher first = dispatcher(store);
        Dispatcher second = dispatcher(after("claim", looked::countDown));
        receiver.answer(message -> {
            tellUntil(second, () -> looked.getCount() == 0);
            return 200;
        });
        pay(120);

        tellUntil(
                first,
                () -> webhooks.waiting(webhook) == 0 && receiver.messages().size() >= 120);

        List<Long> told = receiver.messages().stream()
                .map(message -> Long.parseLong(message.body().split(" ", 2)[0]))
                .toList();
        assertThat(told).hasSize(120).isSorted();
    }

    /** A store that runs an action after each call of one method. */
    private WebhookStore after(String name, Runnable action) {
        return (WebhookStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {WebhookStore.class}, (proxy, method, arguments) -> {
                    try {
                        Object result = method.invoke(store, arguments);
                        if (method.getName().equals(name)) {
                            action.run();
                        }
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @Test
    @Tag("slow")
    void shouldLeaveASilentReceiverAloneAndServeTheOthers() throws IOException {
        try (FakeReceiver good = new FakeReceiver();
                Sender impatient = new Sender(HttpClient.newBuilder(), hosts, SHORT_TIMEOUT, clock)) {
            receiver.setSilent(true);
            create(EnumSet.of(NoticeType.TRANSFER_FINAL));
            webhooks.create("good", good.url(), EnumSet.of(NoticeType.TRANSFER_FINAL), null, "key:me");
            pay(20);
            Dispatcher dispatcher = dispatcher(store, impatient);

            tellUntil(dispatcher, () -> good.messages().size() == 20);
            tellUntil(dispatcher, () -> dispatcher.failedCount() == 3);
            rounds(dispatcher);

            assertThat(receiver.messages()).hasSize(3);
        }
    }

    @Test
    void shouldFollowNoRedirectAndCallNoHostThatIsNotAllowed() {
        Webhook webhook = create(EnumSet.of(NoticeType.TRANSFER_FINAL)).webhook();
        receiver.answer(message -> 302);
        Dispatcher dispatcher = dispatcher(store);

        assertThat(dispatcher.test(webhook, new byte[0]))
                .isEqualTo("answered 302, a redirect to " + receiver.url().resolve("/elsewhere"));
        assertThat(receiver.messages()).extracting(Message::path).containsExactly("/hook");
        URI elsewhere = URI.create("http://localhost:" + receiver.url().getPort() + "/hook");
        Webhooks.Created foreign =
                webhooks.create("x", elsewhere, Set.of(), null, "key:me").orElseThrow();
        assertThat(webhooks.allows(elsewhere)).isFalse();
        assertThat(dispatcher.test(foreign.webhook(), new byte[0])).contains("rensa.wallet.webhooks.allowed-hosts");
        assertThat(receiver.messages()).hasSize(1);
    }

    @Test
    void shouldKnowWhichHostsAreAllowed() {
        HostRule rule = new HostRule(Set.of("shop.example", "*.Inside.example"));

        assertThat(rule.allows(URI.create("https://SHOP.example/x"))).isTrue();
        assertThat(rule.allows(URI.create("https://a.b.inside.example"))).isTrue();
        assertThat(rule.allows(URI.create("https://inside.example"))).isFalse();
        assertThat(rule.allows(URI.create("https://evilinside.example"))).isFalse();
        assertThat(rule.allows(URI.create("https://shop.example.evil.example"))).isFalse();
        assertThat(new HostRule(Set.of("*")).allows(URI.create("http://169.254.169.254/")))
                .isTrue();
        assertThat(new HostRule(Set.of()).allows(URI.create("http://127.0.0.1/")))
                .isFalse();
    }

    @Test
    void shouldTryWaitingDeliveriesAtOnceAfterACorrection() {
        Webhook webhook = create(EnumSet.of(NoticeType.TRANSFER_FINAL)).webhook();
        receiver.answer(message -> message.path().equals("/moved") ? 204 : 308);
        Dispatcher dispatcher = dispatcher(store);
        // So many failures also pause the whole webhook.
        int payments = 4;
        pay(payments);
        tellUntil(dispatcher, () -> webhooks.find(webhook.id()).orElseThrow().last() != null);

        WebhookSecret secret = webhooks.replaceSecret(webhook);
        webhooks.changeUrl(webhook, receiver.url().resolve("/moved"));
        tellUntil(dispatcher, () -> webhooks.waiting(webhook) == 0);

        assertThat(receiver.messages())
                .filteredOn(each -> each.path().equals("/moved"))
                .hasSize(payments)
                .allMatch(each -> each.signature()
                        .equals(secret.sign(
                                each.id(),
                                Long.parseLong(each.timestamp()),
                                each.body().getBytes(StandardCharsets.UTF_8))));
    }

    @Test
    void shouldReportASlowReceiverAndLeaveItAfterACorrection() {
        Webhook webhook = create(EnumSet.of(NoticeType.TRANSFER_FINAL)).webhook();
        Semaphore answers = new Semaphore(0);
        receiver.answer(_ -> {
            answers.acquireUninterruptibly();
            clock.pass(Duration.ofSeconds(20));
            return 204;
        });
        Dispatcher dispatcher = dispatcher(store);
        pay(4);

        dispatcher.round();
        answers.release(2);
        Patience.until("the third request", () -> webhooks.waiting(webhook) == 2 && answers.hasQueuedThreads());
        dispatcher.round();
        List<StalledTaskView> stalled = progress.stalled();
        webhooks.changeUrl(webhook, receiver.url().resolve("/moved"));
        answers.release(10);
        tellUntil(dispatcher, () -> webhooks.waiting(webhook) == 0);

        assertThat(stalled).extracting(StalledTaskView::waitingMillis).containsExactly(40_000L);
        assertThat(receiver.messages().getLast().path()).isEqualTo("/moved");
    }

    /** The correction comes while the first request of a batch waits for its answer. */
    @ParameterizedTest
    @ValueSource(strings = {"url", "secret", "removal"})
    void shouldSendNothingMoreToTheFormerTargetAfterACorrection(String correction) {
        Webhooks.Created created = create(EnumSet.of(NoticeType.TRANSFER_FINAL));
        Webhook webhook = created.webhook();
        AtomicBoolean isFirst = new AtomicBoolean(true);
        receiver.answer(_ -> {
            if (isFirst.getAndSet(false)) {
                switch (correction) {
                    case "url" -> webhooks.changeUrl(webhook, receiver.url().resolve("/moved"));
                    case "secret" -> webhooks.replaceSecret(webhook);
                    default -> webhooks.remove(webhook.id());
                }
            }
            return 204;
        });
        CountDownLatch settled = new CountDownLatch(1);
        pay(4);

        tellUntil(
                dispatcher(after("settle", settled::countDown)),
                () -> settled.getCount() == 0 && webhooks.waiting(webhook) == 0);

        assertThat(receiver.messages())
                .hasSize(correction.equals("removal") ? 1 : 4)
                .filteredOn(each -> each.path().equals("/hook")
                        && each.signature()
                                .equals(created.secret()
                                        .sign(
                                                each.id(),
                                                Long.parseLong(each.timestamp()),
                                                each.body().getBytes(StandardCharsets.UTF_8))))
                .hasSize(1);
    }

    @Test
    void shouldSendAGapToTheWebhooksOfEntriesAfterEachRestore() throws IOException {
        String passphrase = "correct horse battery staple";
        Webhook books = create(NoticeType.named("entry")).webhook();
        Webhook orders = create(NoticeType.named("received")).webhook();
        byte[] backup = bench.backup(passphrase);

        for (int restores = 0; restores < 2; restores++) {
            bench.close();
            openWallet(Files.createTempDirectory(directory, "restored"));
            bench.restore(backup, passphrase);
            clock.pass(Duration.ofMinutes(1));

            assertThat(webhooks.waiting(books)).isOne();
            assertThat(webhooks.waiting(orders)).isZero();
            tellUntil(dispatcher(store), () -> webhooks.waiting(books) == 0);
        }

        assertThat(receiver.messages()).extracting(Message::body).containsExactly("gap", "gap");
        assertThat(receiver.messages()).extracting(Message::id).doesNotHaveDuplicates();
    }

    @Test
    void shouldKeepTheSecretSealed() {
        Webhooks.Created created = create(Set.of());

        String kept = store.sealedSecret(created.webhook().id()).orElseThrow();

        assertThat(kept).doesNotContain(created.secret().text().substring(WebhookSecret.PREFIX.length()));
        assertThat(created.secret()).hasToString("WebhookSecret[hidden]");
    }

    private Webhooks.Created create(Set<NoticeType> types) {
        return webhooks.create("shop", receiver.url(), types, null, "key:me").orElseThrow();
    }

    private Dispatcher dispatcher(WebhookStore through) {
        return dispatcher(through, sender);
    }

    private Dispatcher dispatcher(WebhookStore through, Sender by) {
        return new Dispatcher(
                through,
                feed,
                secrets,
                by,
                RETRIES,
                notice -> text(notice).getBytes(StandardCharsets.UTF_8),
                _ -> "gap".getBytes(StandardCharsets.UTF_8),
                clock,
                progress);
    }

    @Test
    void shouldNotBlameTheReceiverForAFailureOfTheDatabase() {
        create(EnumSet.of(NoticeType.TRANSFER_FINAL));
        pay(1);
        Dispatcher dispatcher = dispatcher(dyingBeforeItSettles());
        tellUntil(dispatcher, () -> receiver.messages().size() == 1);

        clock.pass(Progress.PATIENCE);

        tellUntil(
                dispatcher,
                () -> progress.stalled().stream()
                        .anyMatch(stalled -> stalled.waitsFor().equals("database")));
    }

    /** A process that is killed when it would write how its requests went. */
    private WebhookStore dyingBeforeItSettles() {
        return (WebhookStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {WebhookStore.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("settle")) {
                        throw new DatabaseException("killed", new SQLException("the process is dead"));
                    }
                    try {
                        return method.invoke(store, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private void pay(int payments) {
        var faucet = bench.faucet();
        List<CompletableFuture<Acceptance>> answers = new ArrayList<>();
        for (int i = 0; i < payments; i++) {
            answers.add(bench.pay(faucet, RECIPIENT, 1, null));
        }
        answers.forEach(CompletableFuture::join);
        bench.runUntil(() -> bench.engine().writer().openCount() == 0);
    }

    private List<Delivery> settled(Webhook webhook) {
        Patience.await()
                .until(() -> webhooks.deliveries(webhook, Delivery.WAITING, 0, 10).stream()
                        .allMatch(each -> each.attempts() == receiver.messages().size()));
        return webhooks.deliveries(webhook, Delivery.WAITING, 0, 10);
    }

    private String firstId() {
        return receiver.messages().getFirst().id();
    }

    private static void tellUntil(Dispatcher dispatcher, Callable<Boolean> condition) {
        Patience.await().until(() -> {
            dispatcher.round();
            return condition.call();
        });
    }

    /** Several, so that what must not happen has its chance. */
    private static void rounds(Dispatcher dispatcher) {
        for (int i = 0; i < 5; i++) {
            dispatcher.round();
        }
    }

    private static String text(Notice notice) {
        return notice.sequence() + " " + notice.type() + " " + notice.name();
    }
}
