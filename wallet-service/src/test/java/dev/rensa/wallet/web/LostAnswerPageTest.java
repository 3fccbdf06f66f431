package dev.rensa.wallet.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.rensa.wallet.fixture.AssetSteps.carryOut;
import static dev.rensa.wallet.fixture.AssetSteps.move;
import static io.restassured.RestAssured.when;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import dev.rensa.fixture.WalletAnswer;
import dev.rensa.wallet.fixture.AssetSteps;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.WalletSteps;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each paying form loses an answer, and then meets each {@link WalletAnswer} and a reload. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
@Tag("long")
class LostAnswerPageTest extends PageTestBase {

    private static final Pattern PAYING = Pattern.compile("/(transfers|operations|payouts|faucet)(\\?.*)?$");

    private final List<String> keys = new ArrayList<>();
    private Consumer<Route> line = Route::resume;
    private Page page;
    private String payer;
    private String payee;

    @Test
    void shouldPayCoinsOnce() {
        begin();

        paysOnce(payer, "/wallets/" + payer + "/send", () -> fillPayment("2"));
        paysOnce(
                payer,
                "/wallets/" + payer + "/payouts",
                () -> page.getByLabel("Or paste a table").fill(payee + ";1"));
    }

    @Test
    void shouldMoveAssetsOnce() {
        begin();
        String points = AssetSteps.freshSymbol();
        carryOut(
                payer,
                chain,
                "{'kind':'define','definition':{'symbol':'%s','transferable':true}}".formatted(points),
                move("issue", "100", points, WalletSteps.address(payer)));

        paysOnce(payer, "/assets/" + points + "/issue", () -> fillPayment("5"));
        paysOnce(payer, "/wallets/" + payer + "/0/redeem/" + points, () -> {
            page.getByLabel("Shop").fill(payee);
            page.getByLabel("Amount").fill("5");
        });
        paysOnce(payer, "/wallets/" + payer + "/payouts", () -> {
            page.getByLabel("What to pay").selectOption("Issue " + points);
            page.getByLabel("Or paste a table").fill(payee + ";1");
        });
    }

    @Test
    void shouldSendAndTakeBackAssetsOnce() {
        begin();
        String points = AssetSteps.freshSymbol();
        String own = WalletSteps.address(payer);
        carryOut(
                payer,
                chain,
                "{'kind':'define','definition':{'symbol':'%s','transferable':true,'controllable':true}}"
                        .formatted(points),
                move("issue", "100", points, own),
                move("issue", "100", points, payee));
        String redemption = carryOut(payer, chain, move("redeem", "20", points, payee));
        String sale = when().get("/transfers/" + redemption).path("transactionId");

        paysOnce(payer, "/wallets/" + payer + "/0/transfer/" + points, () -> fillPayment("5"));
        paysOnce(
                payer,
                "/assets/" + points + "/refund/" + sale,
                () -> page.getByLabel("Amount").fill("5"));
        paysOnce(payer, "/assets/" + points + "/reclaim", () -> {
            page.getByLabel("From account").fill(payee);
            page.getByLabel("To account").fill(own);
            page.getByLabel("Amount").fill("5");
        });
        paysOnce(payer, "/assets/" + points + "/revoke", () -> {
            page.locator("main [data-part=holder]").fill(payee);
            page.getByLabel("Amount").fill("5");
            page.locator("main select[data-part=expiry]").selectOption("never");
        });
    }

    @Test
    void shouldOfferTheFormAgainOnlyAfterACertainFirstAnswer() {
        begin();
        for (WalletAnswer first : WalletAnswer.values()) {
            page.navigate("/#/wallets/" + payer + "/send");
            page.evaluate("new Promise((done) => (indexedDB.deleteDatabase('rensa.wallet').onsuccess = () => done()))");
            page.reload();
            line = answering(first);

            fillPayment("1");
            confirm();

            assertThat(page.locator("main .error:visible:not(:empty)")).hasCount(1);
            if (first.meaning() != WalletAnswer.Meaning.NOT_NOW) {
                Assertions.assertThat(retry().isVisible())
                        .as("a retry after %s", first)
                        .isEqualTo(first.meaning() == WalletAnswer.Meaning.UNKNOWN);
            }
        }
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldKeepAnUnansweredPaymentAfterItsTabHasClosed() {
        begin();
        page.navigate("/#/wallets/" + payer + "/send");
        Page other = page.context().newPage();
        other.navigate(page.url());
        other.locator("#send-recipient").fill(payee);
        other.getByLabel("Amount").fill("2");
        line = LostAnswerPageTest::loseAnswer;
        fillPayment("2");
        confirm();
        assertThat(retry()).isVisible();
        page.close();

        page = other;
        confirm();
        assertThat(retry()).isVisible();
        page.reload();
        retry().click();

        assertThat(page.locator("#said")).containsText("This request was already accepted on ");
        Assertions.assertThat(amounts(payer)).containsExactly(200_000_000);
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldOfferTheFormAgainWhenTheWalletSaysThatNothingWasPaid() {
        begin();

        retryAndGet(answering(WalletAnswer.LOCKED_AND_UNPAID));

        assertThat(page.locator("main [data-part=form]")).isVisible();
        assertThat(retry()).isHidden();
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldPayOnlyOneOfARequestAndItsChangedForm() {
        begin();
        page.navigate("/#/wallets/" + payer + "/send");

        changeAfter(LostAnswerPageTest::loseAnswer);
        assertThat(page.getByText("had already accepted your earlier request")).isVisible();
        Assertions.assertThat(amounts(payer)).containsExactly(200_000_000);

        changeAfter(Route::abort);
        assertThat(page.locator("h1 .chip")).isVisible();
        Assertions.assertThat(amounts(payer)).containsExactly(100_000_000, 200_000_000);
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldReportAnApprovalThatWasDecidedBeforeTheRetry() {
        begin();
        String approval =
                "{\"id\":\"a1\",\"walletId\":\"" + payer + "\",\"requestedBy\":\"key:clerk\",\"createdAtMillis\":1,%s}";

        retryAndGet(accepted(approval.formatted("\"state\":\"refused\"")));
        assertThat(page.locator("#said")).containsText("refused or withdrawn");

        retryAndGet(Route::resume);
        assertThat(page.locator("h1 .chip")).isVisible();
        String paid = when().get("/wallets/" + payer + "/transfers").path("transfers[0].id");
        retryAndGet(accepted(approval.formatted("\"state\":\"approved\",\"transferId\":\"" + paid + "\"")));
        assertThat(page.locator("#said")).containsText("This request was already accepted on ");
        assertThat(page).hasURL(Pattern.compile(paid + "$"));
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldAskTheFaucetOnceAcrossAReload() {
        begin();
        String empty = WalletSteps.wallet("Empty");
        page.navigate("/#/wallets/" + empty);
        int before = amounts("faucet").size();

        for (Consumer<Route> next : List.<Consumer<Route>>of(Route::abort, answering(WalletAnswer.LOCKED))) {
            line = next;
            button(page, "Get 10 test coins").click();
            assertThat(page.locator("main .error:visible:not(:empty)")).hasCount(1);
            page.reload();
        }
        line = Route::resume;
        button(page, "Get 10 test coins").click();

        assertThat(page.locator("[data-part=history] li")).containsText("from Faucet");
        Assertions.assertThat(keys).hasSize(3).containsOnly(keys.getFirst());
        Assertions.assertThat(amounts("faucet")).hasSize(before + 1);
        expectConsoleError("Failed to load resource");
    }

    private void begin() {
        payer = WalletSteps.wallet("Unanswered");
        payee = WalletSteps.address(WalletSteps.wallet("Paid once"));
        WalletSteps.fund(payer, chain);
        page = open("en", ColorScheme.LIGHT, DESKTOP);
        page.route(PAYING, route -> {
            if (route.request().method().equals("POST")
                    && !route.request().url().contains("/previews/")) {
                keys.add(route.request().headers().get("idempotency-key"));
                line.accept(route);
            } else {
                route.resume();
            }
        });
    }

    private void paysOnce(String wallet, String view, Runnable fill) {
        int before = amounts(wallet).size();
        keys.clear();
        page.navigate("/#" + view);
        page.reload();
        line = LostAnswerPageTest::loseAnswer;
        fill.run();
        confirm();

        List<WalletAnswer> uncertain = Stream.of(WalletAnswer.values())
                .filter(each -> !each.endsDoubt())
                .toList();
        for (WalletAnswer second : uncertain) {
            assertThat(retry()).isVisible();
            page.reload();
            line = answering(second);
            retry().click();
            assertThat(page.locator("[data-part=unfinishedError]")).not().isEmpty();
            assertThat(page.locator("main [data-part=form]")).isHidden();
        }
        line = Route::resume;
        retry().click();

        assertThat(page.locator("#said")).containsText("This request was already accepted on ");
        Assertions.assertThat(keys).hasSize(uncertain.size() + 2).containsOnly(keys.getFirst());
        Assertions.assertThat(amounts(wallet)).as("payments after %s", view).hasSize(before + 1);
        expectConsoleError("Failed to load resource");
    }

    private void changeAfter(Consumer<Route> loss) {
        line = loss;
        fillPayment("2");
        confirm();
        assertThat(retry()).isVisible();
        line = answering(WalletAnswer.NOT_ALLOWED);
        retry().click();
        button(page, "Change the request").click();
        line = Route::resume;
        fillPayment("1");
        confirm();
    }

    /** Loses a request, and handles its retry in this way. */
    private void retryAndGet(Consumer<Route> answer) {
        page.navigate("/#/wallets/" + payer + "/send");
        page.reload();
        line = Route::abort;
        fillPayment("1");
        confirm();
        assertThat(retry()).isVisible();
        line = answer;
        retry().click();
    }

    private static Consumer<Route> accepted(String body) {
        return route -> route.fulfill(new Route.FulfillOptions()
                .setStatus(202)
                .setContentType("application/json")
                .setBody(body));
    }

    private void fillPayment(String amount) {
        page.locator("#send-recipient").fill(payee);
        page.getByLabel("Amount").fill(amount);
    }

    private void confirm() {
        button(page, "Review").click();
        page.locator("dialog[open] button:not(.secondary)").last().click();
    }

    private Locator retry() {
        return page.locator("main [data-part=askAgain]");
    }

    private static List<Integer> amounts(String wallet) {
        return when().get("/wallets/" + wallet + "/transfers?asset=all&limit=100")
                .path("transfers.amount");
    }

    private static void loseAnswer(Route route) {
        Assertions.assertThat(route.fetch().status()).isEqualTo(202);
        route.abort();
    }

    static Consumer<Route> answering(WalletAnswer answer) {
        return route -> route.fulfill(
                new Route.FulfillOptions().setStatus(answer.status()).setBody(answer.body()));
    }
}
