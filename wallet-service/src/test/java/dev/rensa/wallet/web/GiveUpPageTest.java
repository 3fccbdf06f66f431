package dev.rensa.wallet.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.rensa.wallet.fixture.AssetSteps.carryOut;
import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.when;
import static org.hamcrest.Matchers.equalTo;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.options.ColorScheme;
import dev.rensa.wallet.fixture.AssetSteps;
import dev.rensa.wallet.fixture.Chromium;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.WalletSteps;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;

/** A person gives up a request that got no answer. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class GiveUpPageTest extends PageTestBase {

    private static final Pattern PAYING =
            Pattern.compile("/wallets/[^/]+/(transfers|operations|payouts|holds)(\\?.*)?$");

    private final List<Request> delayed = new ArrayList<>();
    private Page page;
    private String payer;
    private String payee;

    @Test
    void shouldNeverPayALateRequestOfAnyFormAndPayTheNextOne() {
        begin("en");
        String points = AssetSteps.freshSymbol();
        carryOut(payer, chain, "{'kind':'define','definition':{'symbol':'%s'}}".formatted(points));

        givesUp("/wallets/" + payer + "/send", this::fillPayment);
        givesUp("/assets/" + points + "/issue", this::fillPayment);
        givesUp("/wallets/" + payer + "/holds/reserve", () -> {
            page.locator("main [data-part=recipient]").fill(payee);
            page.locator("main input[data-part=amount]").fill("1");
        });
        givesUp(
                "/wallets/" + payer + "/payouts",
                () -> page.getByLabel("Or paste a table").fill(payee + ";1"));
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldShowAPaymentThatHasArrivedBeforeItWasGivenUp() {
        begin("ja");
        lose("/wallets/" + payer + "/send", this::fillPayment);
        String paid = arrive().statusCode(202).extract().path("id");
        Chromium.requireAccessible(page);

        giveUp().click();

        assertThat(page).hasURL(Pattern.compile(paid + "$"));
        assertThat(page.locator("#said")).containsText("受付済み");
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldNotPayWhatAnotherTabHasGivenUp() {
        begin("en");
        lose("/wallets/" + payer + "/send", this::fillPayment);
        Page other = page.context().newPage();
        other.navigate(page.url());
        button(other, "Give up").click();
        assertThat(other.locator("main [data-part=form]")).isVisible();

        button(page, "Retry").click();

        assertThat(page.locator("main [data-part=error]")).containsText("was given up");
        Assertions.assertThat(payments()).isZero();
        confirm();
        assertThat(page.locator("h1 .chip")).isVisible();
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldKeepTheRequestUntilTheWalletHasClosedItsKey() {
        begin("en");
        lose("/wallets/" + payer + "/send", this::fillPayment);
        page.reload();
        page.route("**/closed-keys", route -> route.abort());

        giveUp().click();

        assertThat(page.locator("[data-part=unfinishedError]")).not().isEmpty();
        page.reload();
        assertThat(giveUp()).isVisible();
        assertThat(page.locator("main [data-part=form]")).isHidden();
        expectConsoleError("Failed to load resource");
    }

    private void begin(String language) {
        payer = WalletSteps.wallet("Undecided");
        payee = WalletSteps.address(WalletSteps.wallet("Not paid"));
        WalletSteps.fund(payer, chain);
        page = open(language, ColorScheme.LIGHT, PHONE);
    }

    private void givesUp(String view, Runnable fill) {
        int before = payments();
        lose(view, fill);

        giveUp().click();

        assertThat(page.locator("#said")).containsText("Nothing was paid");
        arrive().statusCode(409).body("code", equalTo("idempotency-key-closed"));
        Assertions.assertThat(payments()).as("payments after %s", view).isEqualTo(before);
        String form = page.url();
        confirm();
        assertThat(page).not().hasURL(form);
        Assertions.assertThat(payments()).isEqualTo(before + 1);
    }

    private void lose(String view, Runnable fill) {
        page.route(PAYING, route -> {
            if (route.request().method().equals("POST")) {
                delayed.add(route.request());
                route.abort();
            } else {
                route.resume();
            }
        });
        page.navigate("/#" + view);
        page.reload();
        fill.run();
        confirm();
        assertThat(giveUp()).isVisible();
        page.unroute(PAYING);
    }

    /** The last lost request reaches the wallet. */
    private ValidatableResponse arrive() {
        Request request = delayed.getLast();
        return given().header("Idempotency-Key", request.headers().get("idempotency-key"))
                .contentType(request.headers().get("content-type") + "; charset=" + StandardCharsets.UTF_8)
                .body(request.postData())
                .post(request.url())
                .then();
    }

    private void fillPayment() {
        page.locator("#send-recipient").fill(payee);
        page.locator("main input[data-part=amount]").fill("1");
    }

    private void confirm() {
        page.locator("main [data-part=form] button:not([type=button]):visible")
                .last()
                .click();
        page.locator("dialog[open] button:not(.secondary)").last().click();
    }

    private Locator giveUp() {
        return page.locator("main [data-part=giveUp]");
    }

    private int payments() {
        return when().get("/wallets/" + payer + "/transfers?asset=all").path("transfers.size()");
    }
}
