package dev.rensa.wallet.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.restassured.RestAssured.when;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.fixture.Chromium;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.WalletSteps;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import org.junit.jupiter.api.Test;

/** A wallet's limits on the page. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class SettingsPageTest extends PageTestBase {

    private static final String RECIPIENT = new Address("rns", PublicKey.fromHex("22".repeat(32))).toString();

    @Test
    void shouldAskBeforeItPermitsPaymentsToEverybody() {
        String wallet = WalletSteps.wallet("Suppliers alone");
        String policy = "/wallets/" + wallet + "/policy";
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        page.navigate("/#/wallets/" + wallet + "/settings");
        assertThat(page.locator("#policy-approval")).isDisabled();
        assertThat(link(page, "Add an approver")).isVisible();
        page.locator("#policy-transfer").fill("2,5");
        page.locator("#policy-recipients").fill(RECIPIENT);
        button(page, "Save").last().click();
        assertThat(page.locator("#policy-transfer")).hasValue("2.5");

        page.locator("#policy-recipients").fill("");
        button(page, "Save").last().click();
        Chromium.requireAccessible(page);
        page.getByRole(AriaRole.DIALOG).getByText("Back").click();
        when().get(policy).then().body("recipients", hasItem(RECIPIENT)).body("maxTransfer", equalTo(250_000_000));
        button(page, "Save").last().click();
        page.waitForResponse(
                "**/policy",
                () -> page.getByRole(AriaRole.DIALOG)
                        .getByText("Permit everybody")
                        .last()
                        .click());

        when().get(policy).then().body("recipients", hasSize(0));
    }
}
