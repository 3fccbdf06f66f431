package dev.rensa.wallet.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.rensa.wallet.fixture.AssetSteps.carryOut;
import static dev.rensa.wallet.fixture.AssetSteps.move;
import static io.restassured.RestAssured.when;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import dev.rensa.wallet.fixture.AssetSteps;
import dev.rensa.wallet.fixture.Chromium;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.WalletSteps;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Points on the page: an issuer, a holder, and the names and amounts that they see. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
@Tag("long")
class AssetPageTest extends PageTestBase {

    @Test
    void shouldIssueShowWhatExpiresAndRedeemTwoAssetsInOneRequest() {
        String cafe = WalletSteps.wallet("Corner café");
        String guest = WalletSteps.wallet("Regular");
        WalletSteps.fund(cafe, chain);
        String points = AssetSteps.freshSymbol();
        String value = AssetSteps.freshSymbol();
        carryOut(
                cafe,
                chain,
                "{'kind':'define','definition':{'symbol':'%s'}}".formatted(points),
                "{'kind':'define','definition':{'symbol':'%s','decimals':2}}".formatted(value));
        String address = WalletSteps.address(guest);
        carryOut(cafe, chain, move("issue", "260", points, address), move("issue", "1200.50", value, address));
        LocalDate lastDay = LocalDate.parse(when().get("/assets/" + points).<String>path("today"))
                .plusDays(40);
        Page page = open("en", ColorScheme.LIGHT, PHONE);
        // The page then knows one wallet, as if there were millions, and has to ask for all other names.
        page.route(
                Pattern.compile("/wallets\\?limit=100$"),
                route -> route.resume(new Route.ResumeOptions().setUrl(home + "wallets?limit=1")));

        page.navigate("/#/assets/" + points + "/issue");
        page.locator("#send-recipient").fill("regular");
        page.getByLabel("Amount").fill("240");
        page.getByLabel("Expiry").selectOption("day");
        page.locator("[data-part=lastDay]").fill(lastDay.toString());
        button(page, "Review").click();
        confirm(page, "Confirm");

        // Strangers can fill the list, so the form must ask for its own asset.
        Pattern holdings = Pattern.compile("/wallets/[^/]+/assets$");
        page.route(
                holdings,
                route -> route.fulfill(new Route.FulfillOptions().setBody("{\"assets\":[],\"complete\":false}")));
        page.navigate("/#/wallets/" + guest + "/0/redeem/" + points);
        assertThat(page.locator("#spend-" + points + "-hint")).containsText("500 " + points);
        page.unroute(holdings);
        page.navigate("/#/vault");
        assertThat(heading(page)).containsText("Vault");

        page.navigate("/#/wallets/" + guest + "/0/redeem/" + points);
        assertThat(page.getByLabel("Shop")).hasValue("Corner café");
        page.getByLabel("Amount").fill("120");
        button(page, "+ Add " + value).click();
        page.getByLabel("Amount (" + value).fill("0.255");
        button(page, "Review").click();
        assertThat(page.getByText("Use at most 2 decimals")).isVisible();
        page.getByLabel("Amount (" + value).fill("0.25");
        button(page, "Review").click();
        confirm(page, "Redeem now");

        when().get("/wallets/" + guest + "/transfers?asset=all")
                .then()
                .body("transfers", hasSize(1))
                .body("transfers[0].operations.amount", contains(120, 25));
        look(page, "/wallets/" + guest, "Regular", "points-en-phone");
        assertThat(page.locator(".holding").filter(having(points)))
                .containsText("380 %s 120 expire on %s"
                        .formatted(
                                points,
                                DateTimeFormatter.ofPattern("d MMMM", Locale.UK).format(lastDay)));
        assertThat(page.locator(".holding").filter(having(value))).containsText("1,200.25 " + value);
        Locator rows = page.locator("[data-part=history] li");
        assertThat(rows.filter(having("sale at Corner café")))
                .containsText(new String[] {"−0.25 " + value, "−120 " + points});

        button(page, "Search").click();
        page.getByLabel("Memo").fill("order 4711");
        button(page, "Show matches").click();
        assertThat(rows).hasCount(2);
        assertThat(rows).containsText(new String[] {"+1,200.5 " + value, "+260 " + points});
        WalletSteps.awaitBooks(guest, chain);
        link(page, "Statement and export").click();
        // The search has fields with the same labels, and it stays until the next view is loaded.
        assertThat(heading(page)).hasText("Statement");
        page.getByLabel("Asset", new Page.GetByLabelOptions().setExact(true)).selectOption(points);
        page.getByLabel("First day").fill("");
        button(page, "Show").click();
        assertThat(page.locator("[data-part=closing]")).hasText("380 " + points);
        Chromium.requireAccessible(page);

        undoesAPartOfTheSale(page, guest, points, lastDay);
    }

    private void undoesAPartOfTheSale(Page page, String guest, String points, LocalDate lastDay) {
        page.navigate("/#/transfers/"
                + when().get("/wallets/" + guest + "/transfers?asset=all").path("transfers[0].id"));
        link(page, "Refund a redemption").click();
        page.getByLabel("Amount").fill("20");
        Chromium.requireAccessible(page);
        button(page, "Review").click();
        confirm(page, "Confirm");
        assertThat(page.locator("[data-part=operations]")).containsText("refunded to Regular");
        when().get("/wallets/" + guest + "/assets?asset=" + points)
                .then()
                .body("assets[0].lots.amount", contains(140, 260))
                .body("assets[0].lots[0].lastDay", equalTo(lastDay.toString()));

        look(page, "/assets/" + points + "/statement", "Statement", "closing-en-phone");
        assertThat(page.locator("[data-part=shops]"))
                .containsText("Corner café after refunds of 20 %s100 %1$s".formatted(points));
        assertThat(page.locator("[data-part=givers]")).containsText("Corner café");
    }

    @Test
    void shouldShowNothingOfAssetsOnANetworkWithoutThem() {
        String wallet = WalletSteps.wallet("Coins only");
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        page.route(
                Pattern.compile("/status$"),
                route -> route.fulfill(new Route.FulfillOptions()
                        .setBody(when().get("/status").asString().replaceFirst("\"rules\":\\d+", "\"rules\":1"))));

        page.navigate("/#/wallets/" + wallet);
        button(page, "Search").click();

        assertThat(page.getByLabel("Memo")).isVisible();
        Assertions.assertThat(page.locator("body").innerText()).doesNotContainIgnoringCase("asset");
    }

    @Test
    void shouldIssueATableAndNameItsOwnLineInARefusal() {
        String cafe = WalletSteps.wallet("Bonus café");
        WalletSteps.fund(cafe, chain);
        String points = AssetSteps.freshSymbol();
        carryOut(cafe, chain, "{'kind':'define','definition':{'symbol':'%s'}}".formatted(points));
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        page.navigate("/#/wallets/" + cafe + "/payouts");
        page.getByLabel("What to pay").selectOption("Issue " + points);
        Locator table = page.getByLabel("Or paste a table");

        table.fill("Bonus café;5 RNS");
        assertThat(page.locator(".preview .wrong")).containsText("this payout is in " + points);
        table.fill("recipient;quantity;expires\n\n\nBonus café;1,300;2999-12-31");
        button(page, "Review").click();
        button(page, "Issue all").click();
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("Line 4: the expiry date 2999-12-31");
        expectConsoleError("422");
        table.fill("Bonus café;1,300");
        button(page, "Review").click();
        button(page, "Issue all").click();

        assertThat(heading(page)).containsText("Payouts");
        AssetSteps.mineUntil(chain, "/wallets/" + cafe + "/assets?asset=" + points, "assets[0].available", 1300);
    }

    /** Answers the dialog, and follows the request until it is final. */
    private void confirm(Page page, String yes) {
        assertThat(page.getByRole(AriaRole.DIALOG)).isVisible();
        button(page, yes).click();
        assertThat(page.locator("h1 .chip")).hasText("submitted");
        WalletSteps.mineWhatWaits(chain);
        assertThat(page.locator("h1 .chip")).hasText("final");
    }

    private static Locator.FilterOptions having(String text) {
        return new Locator.FilterOptions().setHasText(text);
    }
}
