package dev.rensa.wallet.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.wallet.fixture.Chromium;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.WalletSteps;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.net.URI;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;

/** The first steps of a new user: test coins, the cost of a payment, and its link to the explorer. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class SendPageTest extends PageTestBase {

    @Test
    void shouldGetTestCoinsAndSendAllOfThemToAnOwnWallet() {
        String savings = WalletSteps.address(WalletSteps.wallet("Rainy day"));
        Page page = open("en", ColorScheme.LIGHT, PHONE);
        page.navigate("/");

        button(page, "Get 10 test coins").click();
        assertThat(page.locator("[data-part=history] li")).containsText("from Faucet");
        String wallet = page.url().replaceAll(".*/", "");
        chain.mine(4);
        assertThat(page.locator(".sum.big")).hasText("10 RNS");

        link(page, "Send").click();
        page.getByLabel("Recipient").fill("rainy");
        button(page, "Rainy day").click();
        button(page, "Send all").click();
        assertThat(page.getByLabel("Amount")).hasValue("10");
        assertThat(page.locator(".cost")).containsText("about 35 seconds");
        page.getByLabel("Fast").check();
        page.getByLabel("Memo").fill("貯金");
        button(page, "Review").click();
        Locator dialog = page.getByRole(AriaRole.DIALOG);
        assertThat(dialog).containsText("about 15 seconds");
        assertThat(dialog.locator(".total dd")).hasText("10 RNS");
        button(page, "Send now").click();

        assertThat(page.locator("h1 .chip")).hasText("submitted");
        Chromium.requireAccessible(page);
        // The fake node asks 2 mon per byte for the next block, and the memo has 6 bytes.
        int fee = 2 * (CoinTransaction.MIN_BYTES + 6);
        Assertions.assertThat(WalletSteps.payments(wallet))
                .extracting("recipient", "amount", "fee")
                .containsExactly(Assertions.tuple(savings, 1_000_000_000 - fee, fee));
        URI explorer = URI.create(link(page, "View in explorer").getAttribute("href"));
        Assertions.assertThat(explorer.getPath()).matches("/explorer/tx/[0-9a-f]{64}");
        Assertions.assertThat(explorer.getFragment())
                .isEqualTo("names={\"%s\":\"Test wallet\",\"%s\":\"Rainy day\"}", WalletSteps.address(wallet), savings);
        chain.mine(4);
    }

    @Test
    void shouldAskNeitherForWordsNorForASpeedThatMakeNoDifference() {
        Page page = open("en", ColorScheme.LIGHT, PHONE);
        String free = """
                {"minimumFee":0,"transferBytes":167,"spacingMillis":5000,"rates":[
                {"urgency":"next","feePerKib":0,"expectedMillis":5000},
                {"urgency":"soon","feePerKib":0,"expectedMillis":5000},
                {"urgency":"relaxed","feePerKib":0,"expectedMillis":5000}]}""";
        answerFees(page, free);
        page.navigate("/#/new");

        page.locator("#wallet-label").fill("Second try");
        page.locator("[data-part=submit]").click();
        button(page, "Skip and open the wallet").click();
        link(page, "Send").click();
        page.getByLabel("Recipient").fill("fauc");

        assertThat(page.locator(".cost")).containsText("seconds");
        assertThat(page.getByLabel("Fast")).isHidden();
        assertThat(page.locator(".cost .total")).isHidden();
        assertThat(button(page, "Faucet")).isHidden();

        answerFees(page, free.replace("Fee\":0", "Fee\":100"));
        page.reload();

        assertThat(page.locator("[name=urgency][value=own]")).isVisible();
        assertThat(page.getByLabel("Fast")).isHidden();
    }

    private static void answerFees(Page page, String fees) {
        page.route(
                "**/fees",
                route -> route.fulfill(new Route.FulfillOptions()
                        .setContentType("application/json")
                        .setBody(fees)));
    }
}
