package dev.rensa.wallet.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import dev.rensa.wallet.fixture.FakeNetwork;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;

/** Signing up a customer at the desk. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class CustomerPageTest extends PageTestBase {

    @Test
    void shouldCreateOneCustomerAfterALostAnswer() {
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        List<String> created = new ArrayList<>();
        page.route(url -> url.endsWith("customer=true"), route -> {
            var answer = route.fetch();
            created.add(JsonPath.from(answer.text()).getString("id"));
            if (created.size() == 1) {
                route.abort();
            } else {
                route.fulfill(new Route.FulfillOptions().setResponse(answer));
            }
        });
        signUp(page, "Lost answer");
        assertThat(page.locator("form [data-part=error]")).not().isEmpty();
        expectConsoleError("ERR_FAILED");

        page.locator("#customer-label").press("Enter");

        assertThat(page.locator("dialog.new-card")).isVisible();
        Assertions.assertThat(created).hasSize(2).containsOnly(created.getFirst());
    }

    @Test
    void shouldKeepANewCardUntilItsReaderIsDone() {
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        signUp(page, "Nervous");
        Locator card = page.locator("dialog.new-card");
        assertThat(card).isVisible();

        page.keyboard().press("Escape");
        page.keyboard().press("Escape");

        card.locator("[data-part=done]").click();
        assertThat(card).hasCount(0);
    }

    private static void signUp(Page page, String name) {
        page.navigate("/#/new/customer");
        page.locator("#customer-label").fill(name);
        page.locator("#customer-label").press("Enter");
    }
}
