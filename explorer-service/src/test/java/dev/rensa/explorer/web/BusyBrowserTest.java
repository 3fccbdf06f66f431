package dev.rensa.explorer.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import dev.rensa.explorer.fixture.BusyNetwork;
import io.quarkus.test.common.TestResourceScope;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first page at 100 blocks per second. A slow machine makes fewer, and the page must be readable there too. */
@QuarkusTest
@WithTestResource(value = BusyNetwork.class, scope = TestResourceScope.MATCHING_RESOURCES)
@Tag("long")
class BusyBrowserTest extends BrowserStories {

    /** Notes what is wrong with each state of the page. */
    private static final String WATCH = """
        () => {
          const all = (selector) => [...document.querySelectorAll(selector)];
          const panelHeight = () => document.querySelector(".chain svg").getAttribute("height");
          const firstHeight = panelHeight();
          window.faults = new Set();
          document.addEventListener("refreshed", () => {
            const numbers = all(".mined .number").map((number) => Number(number.textContent.replaceAll(",", "")));
            // A node that lags folds the picture, and an overloaded machine can make one lag.
            const agree = all("#verdict.one").length > 0;
            const facts = {
              "a fork": all(".mined:not(.branch-0), #verdict.split").length > 0,
              "too few blocks": agree && numbers.length < 12,
              "a gap between blocks": agree && numbers[0] - numbers.at(-1) >= numbers.length,
              "no next block": all(".upcoming").length === 0,
              "no payments": all("#latest li").length === 0,
              "a panel that jumps": panelHeight() !== firstHeight,
              "rings that cover the map": all("#map .pulse, #map .traveller").length > 24,
            };
            Object.keys(facts).filter((name) => facts[name]).forEach((name) => faults.add(name));
          });
        }
        """;

    @Test
    void shouldStayReadableAndEndAtTheNewestBlock() {
        watchARun(browser.desk(), "busy-desk");
        watchARun(browser.phone(), "busy-phone");
    }

    private void watchARun(Page page, String name) {
        long last = height() + BusyNetwork.BLOCKS_PER_RUN;
        page.navigate("/");
        page.evaluate(WATCH);

        CompletableFuture<Void> run = CompletableFuture.runAsync(() -> ask(0, "/test/run"));
        page.waitForFunction(
                "half => document.querySelector('.mined .number').textContent.replaceAll(',', '') >= half",
                (int) last - BusyNetwork.BLOCKS_PER_RUN / 2);
        Browser.picture(page, name, false);
        run.join();

        assertThat(page.locator(".mined .number").first()).hasText(Formats.grouped(last));
        assertThat(page.locator("#figures dd").first()).hasText(Formats.grouped(last));
        assertThat((List<?>) page.evaluate("[...faults]")).isEmpty();
        page.close();
    }
}
