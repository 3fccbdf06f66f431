package dev.rensa.network.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;

import com.sun.net.httpserver.HttpServer;
import dev.rensa.client.PaymentOrder;
import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.ApprovalPendingException;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RefusalReason;
import dev.rensa.client.event.EventSelection;
import dev.rensa.client.event.EventSubscription;
import dev.rensa.client.event.RensaEvent;
import dev.rensa.client.event.WebhookVerifier;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.receipt.ProvenPayment;
import dev.rensa.client.receipt.ReceiptVerifier;
import dev.rensa.client.request.DefaultValidity;
import dev.rensa.client.request.NewAsset;
import dev.rensa.client.request.Operation;
import dev.rensa.client.request.PayoutEntry;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.AssetReport;
import dev.rensa.client.view.Held;
import dev.rensa.client.view.OperationDetails;
import dev.rensa.client.view.Payment;
import dev.rensa.client.view.PaymentApproval;
import dev.rensa.client.view.PaymentState;
import dev.rensa.client.view.PayoutSummary;
import dev.rensa.client.view.Received;
import dev.rensa.client.view.ShopSum;
import dev.rensa.client.view.WalletReport;
import dev.rensa.client.view.WebhookEndpoint;
import dev.rensa.junit.RensaNetwork;
import dev.rensa.junit.RensaTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The library against a real wallet, on the network of its own JUnit extension. */
@RensaTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(LibraryIT.ThisCheckout.class)
class LibraryIT {

    private static final Path ROOT = Path.of(System.getProperty("rensa.root"));
    private static final Duration BOUND = Duration.ofMinutes(1);
    private static final ZoneOffset TOKYO = ZoneOffset.ofHours(9);

    /** JUnit creates it before the network starts. */
    static final class ThisCheckout implements Extension {
        ThisCheckout() {
            System.setProperty("rensa.services", ROOT.toString());
        }
    }

    private final RensaNetwork network = RensaNetwork.shared();
    private final Rensa rensa = network.client();
    private final ReceiptVerifier verifier = ReceiptVerifier.of(rensa.genesis());
    private final String gift = network.newSymbol("GIFT");
    private final String bonus = network.newSymbol("BONUS");
    private final Quantity stamp = Quantity.of(1, network.newSymbol("STAMP"));
    private RensaWallet cafe;
    private RensaWallet hanako;

    /** Each wait for finality takes a second, so the tests share their issuer. */
    @BeforeAll
    void defineAssets(RensaWallet funded) {
        cafe = funded;
        cafe.perform(
                        Operation.define(NewAsset.of(gift, "Gift")
                                .decimals(2)
                                .cap("100.5")
                                .offset(TOKYO)
                                .membersOnly()
                                .controllable()),
                        Operation.define(NewAsset.of(bonus, "Bonus").notTransferable()),
                        Operation.define(NewAsset.of(stamp.asset(), "Stamp")))
                .sendAndWait();
    }

    @BeforeEach
    void newCustomer() {
        hanako = network.newWallet("hanako");
    }

    @Test
    void shouldPayCoinsOnceAndFindThemInListsAndBooks(RensaWallet shop) {
        PaymentOrder order = shop.pay(Coins.of("1.5"), hanako.address())
                .memo("order 4711 連鎖")
                .fee(Coins.ZERO);

        Payment paid = order.sendAndWait();

        assertThat(order.sendAndWait().id()).isEqualTo(paid.id());
        assertThat(hanako.coins()).isEqualTo(Coins.of("1.5"));
        assertThat(verifier.verify(rensa.payments().receipt(paid.id())).recipient())
                .contains(hanako.address());
        assertThat(rensa.payments()
                        .sent(Where.any().idempotencyKey(order.idempotencyKey()))
                        .items())
                .extracting(Payment::id)
                .containsExactly(paid.id());
        assertThat(shop.sent(Where.coins().state(PaymentState.FAILED)).items()).isEmpty();
        assertThatThrownBy(() -> shop.sent(Where.any().with("colour", "red"))).isInstanceOf(RefusalException.class);

        Instant later = network.now().plusSeconds(1);
        network.moveClock(Duration.ofDays(2));
        assertThat(hanako.received(Where.any()
                                .memo(paid.memo())
                                .counterparty(shop.address())
                                .before(later))
                        .items())
                .extracting(Received::coins)
                .containsExactly(paid.coins());
        assertThat(hanako.balanceAtHeight(paid.height().orElseThrow() - 1, Where.coins())
                        .coins())
                .isEqualTo(Coins.ZERO);
        assertThat(hanako.balanceAt(LocalDate.ofInstant(later, TOKYO), TOKYO, Where.coins())
                        .coins())
                .isEqualTo(paid.coins());
        WalletReport books = shop.statement(Where.coins().pageSize(1));
        assertThat(books.rows().all().map(WalletReport.Row::change).reduce(books.opening(), Quantity::plus))
                .isEqualTo(books.closing())
                .hasToString("998.5 RNS");
        assertThat(shop.statementCsv(Where.coins().zone(TOKYO)))
                .asString(StandardCharsets.UTF_8)
                .contains(paid.memo());
    }

    @Test
    void shouldCarryOutEveryOperation() {
        RensaWallet card = network.newWallet("new card");
        Quantity one = Quantity.of(1, gift);
        LocalDate lastDay = rensa.assets().get(gift).today().plusDays(3);

        cafe.perform(
                        Operation.admit(gift, hanako.address()),
                        Operation.admit(gift, card.address()),
                        Operation.issue(Quantity.of("2.5", gift), hanako.address(), lastDay),
                        Operation.issueForever(Quantity.of(10, gift), hanako.address()))
                .sendAndWait();
        assertThat(hanako.pay(one, card.address()).sendAndWait().operations())
                .extracting(OperationDetails::quantity)
                .containsExactly(Optional.of(one));
        cafe.perform(Operation.freeze(gift, hanako.address())).sendAndWait();

        Held held = hanako.holdings().get(0);
        assertThat(held.isFrozen() && held.isMember()).isTrue();
        assertThat(held.quantity()).isEqualTo(Quantity.of("11.5", gift));
        assertThat(held.lots()).extracting(Held.Lot::lastDay).containsExactly(Optional.of(lastDay), Optional.empty());
        assertThatThrownBy(hanako.redeem(one, cafe.address())::send)
                .isInstanceOfSatisfying(RefusalException.class, e -> {
                    assertThat(e.reason()).isEqualTo(RefusalReason.ACCOUNT_FROZEN);
                    assertThat(e.operation()).hasValue(0);
                });

        cafe.perform(
                        Operation.reclaim(one, hanako.address(), card.address()),
                        Operation.reclaimAll(gift, hanako.address(), card.address()),
                        Operation.unfreeze(gift, hanako.address()),
                        Operation.handOver(gift, card.address()))
                .sendAndWait();
        assertThat(card.balance(gift)).isEqualTo(Quantity.of("12.5", gift));
        assertThat(rensa.assets().get(gift).issuerWalletId()).contains(card.id());
        assertThat(rensa.assets().list().all().flatMap(asset -> asset.cap().stream()))
                .contains(Quantity.of("100.5", gift));
    }

    @Test
    void shouldPayOutPointsAndProveTheirStatement() {
        rensa.assets().setValidity(bonus, DefaultValidity.days(2));
        LocalDate first = rensa.assets().get(bonus).today();
        byte[] table = ("recipient,quantity\n" + hanako.address() + ",200\n").getBytes(StandardCharsets.UTF_8);

        cafe.payout(table, "text/csv").asset(bonus).issuingForever().send();
        PayoutSummary payout = cafe.payout(List.of(PayoutEntry.of(Quantity.of(300, bonus), hanako.address())))
                .issuing()
                .sendAndWait();
        hanako.redeem(Quantity.of(120, bonus), cafe.address()).sendAndWait();
        network.moveClock(Duration.ofDays(5));
        String proof = rensa.payments()
                .receipt(cafe.certify(bonus, first, first.plusDays(3))
                        .sendAndWait()
                        .id());

        assertThat(payout.quantity()).contains(Quantity.of(300, bonus));
        assertThat(cafe.payoutPayments(payout.id()).all()).hasSize(1).allMatch(Payment::isFinal);
        assertThat(cafe.payouts().items()).hasSize(2);
        AssetReport statement = rensa.assets().statement(bonus, first, first.plusDays(3));
        assertThat(statement.expired()).isEqualTo(Quantity.of(180, bonus));
        assertThat(statement.shops()).containsExactly(entry(cafe.address(), Quantity.of(120, bonus)));
        ShopSum sum = new ShopSum(cafe.address(), Quantity.of(120, bonus), true, true);
        assertThat(rensa.assets().shops(bonus, first, first.plusDays(3)).all()).containsExactly(sum);
        assertThat(rensa.assets().shop(bonus, cafe.address(), first, first.plusDays(3)))
                .isEqualTo(sum);
        assertThat(verifier.verify(proof).statements())
                .extracting(ProvenPayment.Period::first, ProvenPayment.Period::closing)
                .containsExactly(tuple(first, statement.closing()));
        assertThat(rensa.assets().statementCsv(bonus, first, first))
                .asString(StandardCharsets.UTF_8)
                .contains(bonus);
        assertThat(hanako.statement(Where.asset(bonus)).closing()).isEqualTo(Quantity.of(200, bonus));
    }

    @Test
    void shouldTellAShopByStreamAndByWebhook() throws IOException, InterruptedException {
        EventSelection selection = EventSelection.receivedFinal().wallet(hanako.id());
        BlockingQueue<RensaEvent> delivered = new LinkedBlockingQueue<>();
        HttpServer shop = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        URI site = URI.create("http://127.0.0.1:" + shop.getAddress().getPort());
        WebhookEndpoint hook = rensa.webhooks().create("shop", site.resolve("/mistyped"), selection);
        rensa.webhooks().changeUrl(hook.id(), site.resolve("/events"));
        String secret = rensa.webhooks().replaceSecret(hook.id()).secret().orElseThrow();
        assertThat(secret).isNotEqualTo(hook.secret().orElseThrow());
        WebhookVerifier webhooks = WebhookVerifier.of(secret);
        shop.createContext("/events", request -> {
            delivered.add(webhooks.verify(
                    request.getRequestHeaders()::getFirst,
                    request.getRequestBody().readAllBytes()));
            request.sendResponseHeaders(204, -1);
        });
        shop.start();
        try (EventSubscription events = rensa.events(selection)) {
            cafe.pay(Coins.of(2), hanako.address()).sendAndWait();
            RensaEvent coins = events.next(BOUND).orElseThrow();
            cafe.issue(stamp, hanako.address()).send();

            try (EventSubscription resumed = rensa.events(selection, coins.id())) {
                assertThat(resumed.next(BOUND).orElseThrow().operations())
                        .extracting(OperationDetails::change)
                        .containsExactly(Optional.of(stamp));
            }
            assertThat(coins.coins()).isEqualTo(Coins.of(2));
            assertThat(delivered.poll(1, TimeUnit.MINUTES))
                    .extracting(RensaEvent::json)
                    .isEqualTo(coins.json());
        } finally {
            rensa.webhooks().delete(hook.id());
            shop.stop(0);
        }
    }

    @Test
    void shouldKeepNamesAndHoldALargePaymentForApproval() {
        RensaWallet shop = network.newWallet("shop");
        RensaWallet customer = rensa.wallets().getOrCreate("顧客 1234");
        rensa.contacts().save("花子 & Co", customer.address(), "");
        rensa.connection()
                .json(HttpCall.of("PUT", "wallets", shop.id(), "policy")
                        .body(JsonObject.EMPTY.with("approvalAbove", 1)));
        PaymentOrder large = shop.pay(
                Coins.of(1), rensa.contacts().find("花子 & Co").orElseThrow().address());

        PaymentApproval approval = catchThrowableOfType(ApprovalPendingException.class, large::sendAndWait)
                .approval();

        assertThat(rensa.approvals().waiting().items())
                .extracting(PaymentApproval::id)
                .containsExactly(approval.id());
        rensa.approvals().withdraw(approval.id());
        assertThatThrownBy(large::send).isInstanceOf(RefusalException.class);
        assertThat(customer.mnemonic()).isPresent();
        assertThat(rensa.wallets().search("顧客").all())
                .containsExactly(rensa.wallets().getOrCreate("顧客 1234"));
    }

    @Test
    void shouldLetATestCloseItsClient(Rensa given) {
        given.close();
        network.client().close();

        assertThat(network.newWallet("next test").coins()).isEqualTo(Coins.ZERO);
        assertThat(hanako.coins()).isEqualTo(Coins.ZERO);
    }

    /** Compiles examples/cafe for Java 17 and runs its tests, which share this network. */
    @Test
    void shouldRunTheExampleProject(@TempDir Path classes) throws IOException, ClassNotFoundException {
        Path sources = ROOT.resolve("examples/cafe/src");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "--release",
                                "17",
                                "-proc:none",
                                "-d",
                                classes.toString(),
                                sources.resolve("main/java/example/Cafe.java").toString(),
                                sources.resolve("test/java/example/CafeTest.java")
                                        .toString()))
                .isZero();
        SummaryGeneratingListener listener = new SummaryGeneratingListener();

        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            var tests = DiscoverySelectors.selectClass(loader.loadClass("example.CafeTest"));
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(tests)
                                    .build(),
                            listener);
        }

        assertThat(listener.getSummary().getFailures())
                .extracting(failure -> failure.getException())
                .isEmpty();
        assertThat(listener.getSummary().getTestsSucceededCount()).isEqualTo(2);
    }
}
