package dev.rensa.explorer.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.rensa.explorer.fixture.TestNetwork.ALICE;
import static dev.rensa.explorer.fixture.TestNetwork.BOB;
import static dev.rensa.explorer.fixture.TestNetwork.address;
import static dev.rensa.explorer.fixture.VotingNetwork.JOINT_PAYMENT;
import static dev.rensa.explorer.fixture.VotingNetwork.PAYMENT;
import static io.restassured.RestAssured.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import dev.rensa.explorer.fixture.Market;
import dev.rensa.explorer.fixture.TestNetwork;
import dev.rensa.explorer.fixture.Treasury;
import dev.rensa.explorer.fixture.VotingNetwork;
import dev.rensa.fixture.Patience;
import io.quarkus.test.common.TestResourceScope;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a person reads who wants to know whether something was paid, and by whom. */
@QuarkusTest
@WithTestResource(value = VotingNetwork.class, scope = TestResourceScope.MATCHING_RESOURCES)
class PaymentsBrowserTest extends BrowserStories {

    @AfterEach
    void restoreTheNodes() {
        everyNode("/test/start");
        everyNode("/test/progress");
        everyNode("/test/lose?node=0");
        everyNode("/test/forget");
        Patience.until(
                "nothing is stalled", () -> !get("/").asString().matches("(?s).*id=\"(attendance|standstill)\".*"));
        untilSeen();
    }

    @Test
    void shouldNameTheSignersOfAJointAccount() {
        Page page = browser.desk();

        page.navigate("/tx/" + JOINT_PAYMENT.id());
        assertThat(page.locator(".signers li:has(.name)")).containsText("Signed the bank");
        assertThat(page.locator("details .facts")).containsText("Version3");
        page.navigate("/address/" + address(Treasury.POLICY.account()));
        assertThat(page.locator("#account")).containsText("Signatures required: 2 / 3");
        assertThat(page.locator("#account .signers .name")).hasText("the bank");
        page.navigate("/address/" + address(ALICE));
        assertThat(page.locator("#account")).not().containsText("Joint account");

        page.navigate("/verify");
        byte[] receipt = get("/api/tx/" + JOINT_PAYMENT.id() + "/receipt").asByteArray();
        page.locator("#receipt").setInputFiles(new FilePayload("receipt.json", "application/json", receipt));
        assertThat(page.locator("#signers")).containsText("Signed the bank");
        page.navigate("/search?q=the+bank");
        assertThat(page.locator("main")).containsText("Nothing was found");
    }

    @Test
    void shouldShowTheLongerOrderNumberWithItsAmountAndNotOpenIt() {
        Page page = browser.desk();

        page.navigate("/search?q=order+471");

        assertThat(page.locator("main .notice")).containsText("No payment has exactly this memo");
        assertThat(page.locator("main .rows li")).containsText("120 POINT");
        assertThat(page.locator("main .rows time")).containsText("2026-01-20");
    }

    @Test
    void shouldPromiseNoBlockToAPaymentInAStandstill() {
        everyNode("/test/wait?nonce=9");
        String id = TestNetwork.transfer(ALICE, 9, BOB.publicKey(), 100_000_009, "for lunch")
                .id()
                .toHex();
        Page page = browser.desk();
        page.navigate("/tx/" + id);
        assertThat(page.locator(".explained .memo").first()).hasText("It is waiting for a block.");
        assertThat(page.locator("#stalled")).hasCount(0);

        everyNode("/test/standstill");

        assertThat(page.locator("#stalled")).containsText("No payment becomes final at the moment.");
        Browser.picture(page, "payment-in-standstill", false);
        page.navigate("/mempool");
        assertThat(page.locator("#stalled")).isVisible();
        assertThat(page.locator("#mempool .chip")).hasText("pending");
        assertThat(page.locator("#mempool")).not().containsText("mon /");
        assertThat(page.locator("[data-key=next] td").last()).hasText("0.00000061 RNS");
    }

    @Test
    void shouldSayWhetherPaymentsGoOnAndWhichValidatorsAreMissing() {
        Page page = browser.desk();
        page.navigate("/validators");
        assertThat(page.locator(".figures")).containsText("May still go offline1");

        ask(3, "/test/stop");
        everyNode("/test/lose?node=4");
        assertThat(page.locator("#attendance"))
                .hasText("Payments go on. Validators online: 3 of 4. Needed: 3. Missing: node-4");
        assertThat(page.locator(".figures")).containsText("May still go offline0");

        // The other nodes still report their links to this one.
        ask(1, "/test/stop");
        assertThat(page.locator("#attendance")).hasText("Payments may have stopped. Missing: node-4");
        ask(1, "/test/start");

        ask(2, "/test/stop");
        everyNode("/test/lose?node=3");
        assertThat(page.locator("#verdict.stuck h2")).hasText("Payments wait: too few validators are online");
        assertThat(page.locator("#attendance")).containsText("Validators online: 2 of 4. Needed: 3.");
        assertThat(page.locator("#attendance")).containsText("node-3");
        Browser.picture(page, "validators-missing", false);
        Browser.mustBeOpenToAll(page);
    }

    @Test
    void shouldShowWhatAGuestHasPaidFromAHoldInHistoryStatementAndFile() {
        Page page = browser.desk();

        page.navigate("/address/" + address(BOB));
        Locator.FilterOptions taken = new Locator.FilterOptions().setHasText("−2.4");
        assertThat(page.locator("#history li").filter(taken)).containsText("paid from hold");
        assertThat(page.locator("#history")).not().containsText("+0.6");
        page.navigate("/address/" + address(BOB) + "/statement?from=2026-01-01");
        assertThat(page.locator("tr").filter(taken)).containsText("paid from hold");
        assertThat(csv(page).path()).content().containsPattern("\"take\".*-2\\.4");
    }

    @Test
    void shouldTellAnOpenOfferFromAnExchange() {
        Page page = browser.desk();

        page.navigate("/hold/" + Market.OPEN.id());
        page.locator("#hold a.main").first().click();
        assertThat(page.locator("#transaction")).containsText("offer open");
        page.navigate("/hold/" + Market.EXCHANGED.id());
        page.locator("#hold a.main").last().click();
        assertThat(page.locator("#transaction")).containsText(Pattern.compile("Price paid\\s*2 RNS"));
    }

    @Test
    void shouldExportThePeriodThatTheFormShows() {
        Page page = browser.desk();
        page.navigate("/address/" + address(ALICE) + "/statement?asset=POINT&from=2026-01-01&to=2026-01-15");
        page.locator("[name=from]").fill("2026-01-16");
        page.locator(".choice [name=to]").fill("2026-01-25");

        assertThat(csv(page).path()).content().contains("order 4711").doesNotContain("welcome");

        page.navigate("/asset/POINT?month=2026-03");
        page.locator("[name=from]").fill("2026-01-01");
        page.locator(".choice [name=to]").fill("2026-01-31");
        assertThat(csv(page).path()).content().contains("2150.5");
    }

    @Test
    void shouldShowAMistakeInTheFormAndKeepTheInput() {
        Page page = browser.desk("ja", ColorScheme.LIGHT);
        page.navigate("/address/" + address(ALICE) + "/statement?from=2026-01-01&to=2026-01-31");

        page.locator("[name=zone]").fill("Tokyo");
        page.getByText("CSV").click();
        assertThat(page.locator("form #fault")).containsText("このタイムゾーンは認識できません");
        assertThat(page.locator("[name=zone]")).hasValue("Tokyo");
        assertThat(page.locator(".balances")).hasCount(0);
        Browser.picture(page, "statement-mistake", false);
        Browser.mustBeOpenToAll(page);

        for (String path : new String[] {"/address/" + address(ALICE), "/asset/POINT"}) {
            page.navigate(path + "?from=2026-02-01&to=2026-01-01");
            assertThat(page.locator("form #fault")).hasText("開始日が終了日より後になっています。");
            assertThat(page.locator("[name=from]")).hasValue("2026-02-01");
            assertThat(page.locator("#history li, #figures")).hasCount(0);
        }
        page.navigate("/address/" + address(ALICE) + "?counterparty=nobody");
        assertThat(page.locator("form #fault")).containsText("このアドレスまたは名前のアカウントはありません");
        expectRefusals(page, "400");
    }

    @Test
    void shouldFilterByAPastedAddressAndByAShownName() {
        Page page = browser.desk("en", ColorScheme.LIGHT);
        String names = URLEncoder.encode("{\"%s\":\"Robert\"}".formatted(address(BOB)), StandardCharsets.UTF_8);
        page.navigate("/blocks#names=" + names);
        assertThat(page.locator("#forget-names")).isVisible();

        for (String typed : new String[] {" " + address(BOB) + "\u3000", "robert"}) {
            filter(page, address(ALICE), typed);
            assertThat(page.locator("#history")).containsText("契約 42");
        }
        filter(page, address(Treasury.POLICY.account()), "Ｔｈｅ landlord ");
        assertThat(page.locator("#history li")).hasCount(1);
        assertThat(page.locator("#history li")).containsText("rent");
    }

    @Test
    void shouldSayThatNoNodeHasSentTheReceipt() {
        Page page = browser.desk();
        page.navigate("/tx/" + PAYMENT.id());
        Download receipt = page.waitForDownload(
                () -> page.getByText("Download the receipt").click());
        assertThat(receipt.suggestedFilename()).isEqualTo("receipt-" + PAYMENT.id() + ".json");
        assertThat(receipt.path())
                .hasBinaryContent(get("/api/tx/" + PAYMENT.id() + "/receipt").asByteArray());

        everyNode("/test/stop");
        page.getByText("Download the receipt").click();

        assertThat(page.locator("#transaction [role=alert]")).containsText("No node has sent the receipt.");
        expectRefusals(page, "(404|503)");
    }

    private static Download csv(Page page) {
        return page.waitForDownload(() -> page.getByText("CSV").click());
    }

    private static void filter(Page page, String account, String counterparty) {
        page.navigate("/address/" + account);
        page.locator("#filters summary").click();
        page.locator("[name=counterparty]").fill(counterparty);
        page.locator("[name=counterparty]").press("Enter");
        page.waitForURL(url -> url.contains("counterparty="));
    }

    /** The browser's console reports each refused request. */
    private void expectRefusals(Page page, String status) {
        page.close();
        assertThat(browser.complaints()).allMatch(complaint -> complaint.matches(".*status of " + status + ".*"));
    }
}
