package dev.rensa.wallet.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.rensa.wallet.fixture.AssetSteps.carryOut;
import static dev.rensa.wallet.fixture.AssetSteps.mineUntil;
import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.when;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.wallet.fixture.AssetSteps;
import dev.rensa.wallet.fixture.Chromium;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.Rounds;
import dev.rensa.wallet.fixture.WalletSteps;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.policy.ApprovalStore;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.path.json.JsonPath;
import jakarta.inject.Inject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Holds on the page. An inn has ten coins, and a bakery has 500 points that expire in 60 days. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
@Tag("long")
class HoldPageTest extends PageTestBase {

    @Inject
    ApprovalStore approvals;

    private String inn;
    private String bakery;
    private String innName;
    private String bakeryName;
    private String points;
    private LocalDate lastDay;

    @BeforeEach
    void openWallets() {
        points = AssetSteps.freshSymbol();
        innName = "Inn " + points;
        bakeryName = "Bakery " + points;
        inn = WalletSteps.wallet(innName);
        bakery = WalletSteps.wallet(bakeryName);
        WalletSteps.fund(inn, chain);
        WalletSteps.fund(bakery, chain);
        carryOut(bakery, chain, "{'kind':'define','definition':{'symbol':'%s','transferable':true}}".formatted(points));
        lastDay = LocalDate.parse(when().get("/assets/" + points).<String>path("today"))
                .plusDays(60);
        carryOut(
                bakery,
                chain,
                "{'kind':'issue','asset':'%s','recipient':'%s','quantity':'500','lastDay':'%s'}"
                        .formatted(points, WalletSteps.address(bakery), lastDay));
    }

    @Test
    void shouldMakeAndAcceptAnOfferOnceAlthoughAnswersAreLost() {
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        look(page, "/wallets/" + inn, innName, null);
        link(page, "Holds and offers").click();
        link(page, "Make an offer").click();
        assertThat(heading(page)).hasText("Make an offer");
        page.getByLabel("Counterparty").fill(bakeryName);
        page.locator("#hold-amount").fill("2.5");
        page.locator("#price-amount").fill("120");
        page.locator("#price-asset").selectOption(points);
        button(page, "Review").click();
        assertThat(page.locator("#price-expiry-error")).hasText("Enter an expiry date that has not passed.");
        page.locator("#price-day").fill(lastDay.toString());
        Chromium.requireAccessible(page);
        Chromium.shoot(page, "hold-offer-en");
        button(page, "Review").click();
        assertThat(fact(dialog(page), "You pay")).hasText("2.5 RNS");
        assertThat(fact(dialog(page), "You get")).hasText(pointsWithExpiry());
        loseAnswerAndRetry(page, "Send the offer", "Offer 2.5 RNS to %s for 120 %s".formatted(bakeryName, points));
        awaitFinal(page);
        when().get("/wallets/" + inn + "/holds").then().body("holds", hasSize(1));

        look(page, "/wallets/" + inn, innName, "hold-wallet-en");
        assertThat(link(page, "Plus 2.5 RNS on hold")).isVisible();
        assertThat(row(page, "held for " + bakeryName).locator(".amount")).hasText("2.5 RNS");
        look(page, "/wallets/" + bakery, bakeryName, null);
        tab(page, "Received");
        assertThat(row(page, "offer from " + innName).locator(".amount")).hasText("2.5 RNS");
        link(page, "offer from " + innName + ", not a payment").click();
        link(page, "Show details").click();
        button(page, "Accept").click();
        assertThat(dialog(page)).isVisible();
        page.goBack();
        assertThat(dialog(page)).hasCount(0);
        link(page, "Show details").click();
        button(page, "Accept").click();
        assertThat(fact(dialog(page), "You pay")).hasText(pointsWithExpiry());
        assertThat(fact(dialog(page), "You get")).hasText("2.5 RNS");
        assertThat(fact(dialog(page), "Counterparty")).hasText(innName + " " + WalletSteps.address(inn));
        assertThat(fact(dialog(page), "Issuer of " + points)).hasText(bakeryName);
        Chromium.requireAccessible(page);
        Chromium.shoot(page, "hold-accept-en");
        loseAnswerAndRetry(page, "Pay and exchange", "Pay 120 %s to %s and get 2.5 RNS".formatted(points, innName));
        assertThat(heading(page)).containsText("Exchange final");
        Chromium.shoot(page, "hold-exchange-en");

        when().get("/wallets/" + inn + "/assets").then().body("assets[0].amount", equalTo(120));
        look(page, "/wallets/" + bakery, bakeryName, null);
        assertThat(row(page, "taken from the hold of " + innName).locator(".amount.in"))
                .hasText("+2.5 RNS");
        assertThat(row(page, "Price of an exchange").locator(".amount")).hasText("−120 " + points);
        tab(page, "Sent");
        assertThat(row(page, "exchanged with " + innName).locator(".figure"))
                .hasText(new String[] {"−120 " + points, "+2.5 RNS"});
        look(page, "/wallets/" + inn, innName, null);
        assertThat(row(page, "paid to " + bakeryName + " from a hold").locator(".amount"))
                .hasText("−2.5 RNS");
        button(page, "Search").click();
        page.locator("#search-asset").selectOption(points);
        button(page, "Show matches").click();
        assertThat(page.locator("[data-part=history] .amount")).hasText(new String[] {"+120 " + points});
        page.locator("#search-asset").selectOption("RNS");
        button(page, "Show matches").click();
        assertThat(page.locator("[data-part=history] .amount"))
                .hasText(new String[] {"−2.5 RNS", "2.5 RNS", "+10 RNS"});
        look(page, "/wallets/" + inn + "/statement", "Statement", null);
        assertThat(page.locator(".ledger tr").filter(having("Paid from a hold")).locator("td.number"))
                .hasText(new String[] {"−2.5", "7.5"});
        WalletSteps.awaitBooks(bakery, chain);
        look(page, "/wallets/" + bakery + "/statement", "Statement", null);
        assertThat(page.locator(".ledger tr").filter(having("Hold taken"))).containsText("+2.5");
        page.locator("#statement-asset").selectOption(points);
        assertThat(page.locator(".ledger tr").filter(having("Price of an exchange")))
                .containsText("−120");
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldReservePointsAndTakeAPartOfThem() {
        Page page = open("ja", ColorScheme.LIGHT, PHONE);
        look(page, "/wallets/" + bakery + "/holds/reserve", "仮押さえする", null);
        page.getByLabel("相手").fill(innName);
        page.locator("#hold-asset").selectOption(points);
        page.locator("#hold-amount").fill("300");
        page.getByLabel("メモ").fill("宿泊".repeat(11));
        button(page, "内容を確認").click();
        assertThat(page.locator("#hold-memo-error")).containsText("66 バイト");
        page.getByLabel("メモ").fill("宿泊予約 4711");
        Chromium.shoot(page, "hold-reserve-ja-phone");
        button(page, "内容を確認").click();
        button(page, "仮押さえを確定").click();
        mineShownTransfer(page);
        look(page, "/wallets/" + bakery, bakeryName, "hold-wallet-ja-phone");
        assertThat(page.locator(".holding")).containsText("200 %s ほかに仮押さえ中：300 %1$s".formatted(points));
        look(page, "/wallets/" + bakery + "/holds/outgoing", "仮押さえ・交換", null);
        link(page, innName + " へ").click();
        assertThat(page.getByText("期限前に解除できるのは相手だけです")).isVisible();
        assertThat(button(page, "受け取る")).isHidden();

        look(page, "/wallets/" + inn + "/holds", "仮押さえ・交換", "hold-list-ja-phone");
        link(page, bakeryName + " から").click();
        page.getByLabel("受け取る額").fill("301");
        button(page, "受け取る").click();
        assertThat(page.locator("#take-amount-error")).containsText("300 " + points);
        page.getByLabel("受け取る額").fill("180");
        Chromium.requireAccessible(page);
        Chromium.shoot(page, "hold-take-ja-phone");
        button(page, "受け取る").click();
        assertThat(fact(dialog(page), "受け取り")).containsText("180 " + points);
        assertThat(fact(dialog(page), "返却額")).hasText("120 " + points);
        Chromium.shoot(page, "hold-confirm-ja-phone");
        button(page, "受け取りを確定").click();
        mineShownTransfer(page);

        when().get("/wallets/" + inn + "/assets").then().body("assets[0].amount", equalTo(180));
        look(page, "/wallets/" + bakery, bakeryName, null);
        assertThat(row(page, innName + " へ支払い").locator(".amount")).hasText("−180 " + points);
        assertThat(row(page, "仮押さえ分の戻り").locator(".amount:not(.in)")).hasText("120 " + points);
        Chromium.shoot(page, "hold-entries-ja-phone");
        tab(page, "受け取り");
        assertThat(row(page, "残りは返却").locator(".amount")).hasText("−180 " + points);
        row(page, "残りは返却").locator("a.main").click();
        assertThat(heading(page)).containsText("仮押さえの精算");
        Chromium.requireAccessible(page);
        Chromium.shoot(page, "hold-received-ja-phone");
    }

    @Test
    void shouldFindAnOfferAmongManySmallHoldsAndDeclineIt() {
        String stranger = WalletSteps.wallet("Stranger " + points);
        WalletSteps.fund(stranger, chain);
        List<String> dust = IntStream.range(0, 13)
                .mapToObj(_ -> place(stranger, inn, "'amount':1"))
                .toList();
        String offer = place(bakery, inn, "'asset':'%s','quantity':'120','price':{'coins':'2'}".formatted(points));
        mineUntil(chain, "/transfers/" + dust.getLast(), "state", "final");
        mineUntil(chain, "/transfers/" + offer, "state", "final");
        Page page = open("en", ColorScheme.DARK, DESKTOP);
        Locator cards = page.locator(".card.hold");

        page.navigate("/#/wallets/" + inn);
        assertThat(page.locator("[data-part=offers]")).hasText("(1 to answer) (13 to take)");
        look(page, "/wallets/" + inn + "/holds", "Holds and offers", null);
        assertThat(cards).hasCount(12);
        button(page, "Next").click();
        assertThat(cards).hasCount(2);
        Chromium.shoot(page, "hold-list-en-dark");
        page.getByLabel("Asset").selectOption(points);
        assertThat(cards).hasCount(1);
        page.getByLabel("Asset").selectOption("");
        assertThat(cards).hasCount(12);
        page.getByLabel("Counterparty").fill(bakeryName);
        button(page, "Show matches").click();
        assertThat(cards).hasCount(1);
        assertThat(cards).containsText(pointsWithExpiry());

        link(page, "from " + bakeryName).click();
        button(page, "Decline").click();
        button(page, "Decline the offer").click();
        awaitFinal(page);

        when().get("/wallets/" + bakery + "/assets").then().body("assets[0].amount", equalTo(500));
        look(page, "/wallets/" + inn, innName, null);
        tab(page, "Sent");
        assertThat(row(page, "declined the offer of " + bakeryName).locator(".amount"))
                .hasText("120 " + points);
        look(page, "/wallets/" + bakery, bakeryName, null);
        assertThat(row(page, innName + " declined your offer").locator(".amount"))
                .hasText("120 " + points);
    }

    @Test
    void shouldShowAnApproverWhatLeavesTheAccountAndWhoGetsIt() {
        String offer = place(bakery, inn, "'asset':'%s','quantity':'120','price':{'coins':'2'}".formatted(points));
        mineUntil(chain, "/transfers/" + offer, "state", "final");
        WalletSteps.wantApproval(inn);
        passToAnotherRequester(place(inn, bakery, "'coins':'3'"));
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        look(page, "/wallets/" + inn + "/holds", "Holds and offers", null);
        link(page, "from " + bakeryName).click();
        button(page, "Accept").click();
        button(page, "Request approval").click();
        assertThat(page.locator("[data-part=waiting] li")).hasCount(2);

        String named = "unconfirmed name “" + bakeryName + "”";
        look(page, "/approvals", "Approvals", "hold-approvals-en");
        Locator price = page.locator(".card").filter(having("exchange with " + named));
        Locator hold = page.locator(".card").filter(having("hold for " + named));
        assertThat(fact(price, "You pay")).hasText("2 RNS");
        assertThat(fact(price, "You get")).hasText(pointsWithExpiry());
        assertThat(fact(hold, "You reserve")).hasText("3 RNS");
        for (Locator card : List.of(price, hold)) {
            assertThat(fact(card, "Counterparty")).hasText(named + " " + WalletSteps.address(bakery));
        }
        decide(page, price, "withdraw", "Pay 2 RNS to %s and get 120 %s".formatted(named, points));
        decide(page, hold, "approve", "Reserve 3 RNS for " + named);
        mineUntil(chain, "/wallets/" + inn, "held", 300_000_000);
    }

    @Test
    void shouldShowTheFeeOfADefinitionAndPointsThatExpireOnHold() {
        // The asset's day ends within two hours.
        ZonedDateTime now = Instant.ofEpochMilli(chain.timeMillis()).atZone(ZoneOffset.UTC);
        int hours = Math.floorMod(22 - now.getHour() + 11, 24) - 11;
        String brief = AssetSteps.freshSymbol();
        carryOut(
                bakery,
                chain,
                "{'kind':'define','definition':{'symbol':'%s','transferable':true,'utcOffsetMinutes':%d}}"
                        .formatted(brief, 60 * hours),
                "{'kind':'issue','asset':'%s','recipient':'%s','quantity':'100','lastDay':'%s'}"
                        .formatted(
                                brief,
                                WalletSteps.address(bakery),
                                now.plusHours(hours).toLocalDate()));
        String placed = place(bakery, inn, 1_800, "'asset':'%s','quantity':'40'".formatted(brief));
        mineUntil(chain, "/transfers/" + placed, "state", "final");
        String hold = when().get("/transfers/" + placed).path("operations[0].hold.id");
        chain.moveClockTo(now.plusHours(2).toInstant());
        // The wallet may release the late hold first.
        given().contentType(ContentType.JSON)
                .header("Idempotency-Key", "release")
                .body("{}")
                .post("/wallets/" + inn + "/holds/" + hold + "/release");
        mineUntil(chain, "/wallets/" + bakery + "/holds", "holds.size()", 0);
        chain.mine(FakeNetwork.CONFIRMATIONS);
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        WalletSteps.awaitBooks(bakery, chain);

        look(page, "/wallets/" + bakery, bakeryName, null);
        assertThat(row(page, "Fee").locator(".amount")).hasText(new String[] {"−1 RNS", "−1 RNS"});

        look(page, "/wallets/" + bakery + "/statement", "Statement", null);
        page.locator("#statement-asset").selectOption(brief);
        assertThat(page.locator(".ledger tr").filter(having("Expiry"))).containsText(new String[] {"−60", "−40"});
    }

    @Test
    void shouldShowNothingOfHoldsUnderOlderRules() {
        try {
            useRules(RulesVersion.HOLDS - 1);
            Page page = open("en", ColorScheme.LIGHT, DESKTOP);

            look(page, "/wallets/" + bakery, bakeryName, null);
            assertThat(link(page, "Holds and offers")).isHidden();
            look(page, "/wallets/" + bakery + "/holds/offer", "Something went wrong", null);
        } finally {
            useRules(RulesVersion.NEWEST);
        }
    }

    /** Nobody can approve their own request, and the page is the same caller as this test. */
    private void passToAnotherRequester(String id) {
        Approval own = approvals.find(id).orElseThrow();
        approvals.refuse(id, own.requestedBy(), own.createdAtMillis());
        Approval other = new Approval(
                UUID.randomUUID().toString(),
                own.network(),
                own.wallet(),
                own.request(),
                null,
                own.requestHash(),
                own.state(),
                "key:somebody",
                own.createdAtMillis(),
                null,
                null,
                null,
                false,
                own.operations());
        approvals.add(other, 0);
    }

    private void useRules(int version) {
        chain.setRules(version);
        Rounds.await().until(() -> when().get("/status").path("rules").equals(version));
    }

    /** Requests a hold. Its fields are JSON, in which a single quote stands for a double one. */
    private static String place(String payer, String payee, String fields) {
        return place(payer, payee, 86_400, fields);
    }

    private static String place(String payer, String payee, int seconds, String fields) {
        return given().contentType(ContentType.JSON)
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .body("{'recipient':'%s','seconds':%d,%s}"
                        .formatted(WalletSteps.address(payee), seconds, fields)
                        .replace('\'', '"'))
                .post("/wallets/" + payer + "/holds")
                .then()
                .statusCode(202)
                .extract()
                .path("id");
    }

    /** The wallet carries the request out, but the page learns that only from its retry after a reload. */
    private void loseAnswerAndRetry(Page page, String yes, String summary) {
        page.route(
                Pattern.compile("/(holds|take|accept)$"),
                route -> {
                    String transfer = JsonPath.from(route.fetch().text()).getString("id");
                    mineUntil(chain, "/transfers/" + transfer, "state", "final");
                    route.abort();
                },
                new Page.RouteOptions().setTimes(1));
        button(page, yes).click();
        assertThat(button(page, "Retry")).isVisible();
        page.reload();
        assertThat(page.locator("[data-part=unfinishedSum]")).hasText(summary);
        assertThat(page.locator("main form")).isHidden();
        button(page, "Retry").click();
        assertThat(page.locator("#said")).containsText("This request was already accepted on ");
    }

    private void awaitFinal(Page page) {
        mineShownTransfer(page);
        assertThat(page.locator("h1 .chip")).hasText("final");
    }

    private void mineShownTransfer(Page page) {
        page.waitForURL(url -> url.contains("#/transfers/"));
        mineUntil(chain, page.url().replaceAll(".*#", ""), "state", "final");
    }

    private static void decide(Page page, Locator card, String decision, String summary) {
        card.locator("[data-part=%s]".formatted(decision)).click();
        assertThat(dialog(page)).containsText(summary);
        dialog(page).locator("[data-part=yes]").click();
        assertThat(card).hasCount(0);
    }

    private String pointsWithExpiry() {
        return "120 %s valid through %s"
                .formatted(points, lastDay.format(DateTimeFormatter.ofPattern("d MMMM yyyy", Locale.UK)));
    }

    private static Locator dialog(Page page) {
        return page.getByRole(AriaRole.DIALOG);
    }

    private static Locator fact(Locator within, String name) {
        return within.locator("dt:text-is('%s') + dd".formatted(name));
    }

    private static void tab(Page page, String name) {
        page.locator("[data-part=choice]").getByText(name).click();
    }

    private static Locator row(Page page, String words) {
        return page.locator("[data-part=history] li").filter(having(words));
    }

    private static Locator.FilterOptions having(String text) {
        return new Locator.FilterOptions().setHasText(text);
    }
}
