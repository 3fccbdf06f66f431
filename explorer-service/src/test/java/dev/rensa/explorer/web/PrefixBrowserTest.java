package dev.rensa.explorer.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.rensa.explorer.fixture.TestNetwork.MINER;
import static dev.rensa.explorer.fixture.TestNetwork.address;

import com.microsoft.playwright.Page;
import dev.rensa.explorer.fixture.LivingNetwork;
import dev.rensa.explorer.fixture.PrefixProxy;
import io.quarkus.test.common.TestResourceScope;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.net.URI;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The pages in a browser that reaches them below a path of a proxy; {@link Browser} complains of every request outside it. */
@QuarkusTest
@WithTestResource(value = LivingNetwork.class, scope = TestResourceScope.MATCHING_RESOURCES)
class PrefixBrowserTest extends BrowserStories {

    @Test
    void shouldWorkWithScripts() {
        try (PrefixProxy proxy = new PrefixProxy(URI.create(home))) {
            browser = Browser.shared(proxy.home());
            readThrough(proxy);
            browser.closePages();
        }
    }

    private void readThrough(PrefixProxy proxy) {
        Page page = browser.desk();
        page.navigate(proxy.home() + "/");
        assertThat(page.locator("#map .spot")).hasCount(3);

        String next = "%,d".formatted(height() + 1);
        everyNode("/test/mine");

        page.locator("#drawing .number").getByText(next).click();
        assertThat(page.locator("h1")).containsText("Block " + next);
        page.locator(".language").click();
        assertThat(page.locator("h1")).containsText("ブロック " + next);
        page.locator(".search input").fill(address(MINER));
        page.keyboard().press("Enter");
        assertThat(page).hasURL(proxy.home() + "/address/" + address(MINER));

        page.navigate(proxy.home() + "/tree");
        page.locator("#forest a").last().click();
        assertThat(page).hasURL(Pattern.compile(proxy.home() + "/block/[0-9a-f]{64}"));

        page.navigate(proxy.home() + "/lab");
        assertThat(page.locator("#odds tr").first()).isVisible();
    }
}
