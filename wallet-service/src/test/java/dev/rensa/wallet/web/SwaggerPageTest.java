package dev.rensa.wallet.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import dev.rensa.wallet.fixture.Chromium;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.GuardedSettings;
import dev.rensa.wallet.fixture.WalletSteps;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The API reference, below the path of a proxy. */
@QuarkusTest
@WithTestResource(FakeNetwork.class)
@WithTestResource(GuardedSettings.class)
class SwaggerPageTest extends PageTestBase {

    @Override
    @BeforeEach
    void startBrowser() {
        RestAssured.replaceFiltersWith((request, response, next) -> {
            request.header("X-Rensa-Api-Key", GuardedSettings.ADMIN_KEY);
            return next.next(request, response);
        });
        super.startBrowser();
    }

    @AfterEach
    void forgetTheKey() {
        RestAssured.replaceFiltersWith(List.of());
    }

    @Test
    void shouldTakeAKeyAndPay() {
        String wallet = WalletSteps.wallet("Reference");
        WalletSteps.fund(wallet, chain);
        String proxy = home.resolve("/money/").toString();
        List<String> requests = new CopyOnWriteArrayList<>();
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        page.onRequest(request -> requests.add(request.url()));
        page.route(
                proxy + "**",
                route -> route.resume(
                        new Route.ResumeOptions().setUrl(route.request().url().replaceFirst("/money/", "/"))));

        page.navigate(proxy + "q/swagger-ui/");
        button(page, "Authorize").click();
        Locator key = page.locator(".auth-container:has-text('X-Rensa-Api-Key') input");
        key.fill(GuardedSettings.ADMIN_KEY);
        key.press("Enter");
        page.locator(".close-modal").click();
        Chromium.shoot(page, "swagger-ui");
        Locator call = page.locator("#operations-transfers-createTransfer");
        call.locator(".opblock-summary-control").click();
        call.locator("[data-param-name=id] input").fill(wallet);
        // Swagger UI takes a field's value over when the field loses the focus.
        call.locator("textarea").focus();
        button(page, "Execute").click();

        assertThat(call.locator(".live-responses-table tbody .response-col_status"))
                .hasText("202");
        assertThat(call.locator(".live-responses-table")).containsText("order-4711");
        Assertions.assertThat(requests).allMatch(url -> url.startsWith(proxy) || url.startsWith("data:"));
        WalletSteps.mineWhatWaits(chain);
    }
}
