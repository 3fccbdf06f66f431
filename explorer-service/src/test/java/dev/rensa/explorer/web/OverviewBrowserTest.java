package dev.rensa.explorer.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.rensa.explorer.fixture.TestNetwork.BOB;
import static dev.rensa.explorer.fixture.TestNetwork.address;
import static io.restassured.RestAssured.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import dev.rensa.explorer.fixture.LivingNetwork;
import io.quarkus.test.common.TestResourceScope;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The headline, the suggestions of the search, and the names from a wallet. */
@QuarkusTest
@WithTestResource(value = LivingNetwork.class, scope = TestResourceScope.MATCHING_RESOURCES)
class OverviewBrowserTest extends BrowserStories {

    @Test
    void shouldNameASilentNodeAndKeepTheChainWhenNoneAnswers() {
        int abandoned = get("/api/stats").jsonPath().getInt("abandonedBlocks");
        Page page = browser.desk();
        page.navigate("/");
        assertThat(page.locator("#verdict.one")).containsText("last block");

        ask(1, "/test/stop");
        assertThat(page.locator("#verdict.lagging")).containsText("2 of 3 nodes agree");
        assertThat(page.locator("#verdict .silent")).containsText("node-2 has not answered since");

        everyNode("/test/stop");
        assertThat(page.locator("#verdict.none")).isVisible();
        assertThat(page.locator(".mined.branch-0")).hasCount(TreeDrawing.COLUMNS);
        assertThat(get("/api/stats").jsonPath().getInt("abandonedBlocks")).isEqualTo(abandoned);
        Browser.picture(page, "network-no-node", false);
        Browser.mustBeOpenToAll(page);

        everyNode("/test/start");
        assertThat(page.locator("#verdict.one")).containsText("3 nodes agree");
        untilSeen();
    }

    @Test
    void shouldKeepRowsFocusAndTheReadersInputWhenAPartIsUpdated() {
        Page page = browser.desk();
        page.navigate("/search?q=nothing");

        Object lost = page.evaluate("""
            async () => {
              const { morph } = await import("./assets/morph.js");
              const part = (keys, button) => new DOMParser().parseFromString(`<div id="part">
                <ul>${keys.map((key) => `<li data-key="${key}"><a href="#">${key}</a></li>`).join(" ")}</ul>
                <p>${button}</p><details></details><input></div>`, "text/html").getElementById("part");
              const shown = document.body.appendChild(part([2, 1], "<button data-keep>script</button>"));
              const find = (selector) => shown.querySelector(selector);
              const link = find("a");
              link.focus();
              find("details").open = true;
              find("input").value = "typed";

              morph(shown, part([3, 2], "<button>server</button>"));

              const facts = {
                rows: find("ul").textContent === "3 2",
                focus: document.activeElement === link && link.textContent === "2",
                fresh: [...shown.querySelectorAll(".fresh")].map((row) => row.textContent).join() === "3",
                buttons: find("[data-keep]").textContent === "script" && find("p").textContent.includes("server"),
                details: find("details").open,
                input: find("input").value === "typed",
              };
              return Object.keys(facts).filter((name) => !facts[name]);
            }
            """);

        assertThat((List<?>) lost).isEmpty();
    }

    @Test
    void shouldListEveryPaymentWithOneMemo() {
        Page page = browser.phone();
        page.navigate("/search?q=dues");

        assertThat(page.locator("main .rows li")).hasCount(20);
        assertThat(page.locator("main .rows .amount").first()).hasText("5.9 RNS");
        assertThat(page.locator("main .rows .way").first()).containsText("the faucet");
        Browser.picture(page, "search-memo", false);
        Browser.mustBeOpenToAll(page);
        page.locator("a[rel=next]").click();

        assertThat(page.locator("main .rows li")).hasCount(10);
        assertThat(page.locator("main .rows .amount").first()).hasText("1.9 RNS");
        assertThat(page.locator("main .rows .amount").last()).hasText("0.1 RNS");
        assertThat(page.locator("a[rel=next]")).hasCount(0);
    }

    @Test
    void shouldShowTheNewestBlocksAtOnceAfterManyHaveArrived() {
        Page page = browser.desk();
        page.navigate("/");
        // A hidden page does not refresh, so all blocks arrive between two refreshes.
        page.evaluate("""
            () => {
              Object.defineProperty(document, "visibilityState", { value: "hidden", configurable: true });
              window.readable = [];
              document.addEventListener("refreshed", () => {
                const panel = document.querySelector(".chain").getBoundingClientRect();
                const newest = document.querySelector(".mined > a");
                const box = newest.getBoundingClientRect();
                const isShown = box.left >= panel.left && box.right <= panel.right;
                readable.push(isShown && getComputedStyle(newest).opacity === "1");
              });
            }
            """);
        for (int i = 0; i < TreeDrawing.COLUMNS + 2; i++) {
            ask(0, "/test/mine");
            everyNode("/test/follow");
        }
        untilSeen();

        page.evaluate("""
            () => {
              readable.length = 0;
              delete document.visibilityState;
              document.dispatchEvent(new Event("visibilitychange"));
            }
            """);

        assertThat(page.locator(".mined .number").first()).hasText(Long.toString(height()));
        assertThat((List<?>) page.evaluate("readable")).isNotEmpty().allMatch(Boolean.TRUE::equals);
    }

    @Test
    void shouldSuggestWhileTyping() {
        Page page = browser.desk();
        page.navigate("/search?q=nothing");

        page.locator(".search input").fill("the fau");
        assertThat(page.locator("#suggestions a")).containsText("the faucet");
        Browser.picture(page, "suggestions", false);
        Browser.mustBeOpenToAll(page);
        page.keyboard().press("ArrowDown");
        page.keyboard().press("Enter");

        assertThat(page.locator("h1")).containsText("the faucet");
    }

    @Test
    void shouldShowTheNamesOfAWalletAsTextAndKeepThemInTheBrowser() {
        String name = "<b>Robert</b>";
        Page page = browser.desk("en", ColorScheme.LIGHT);
        List<String> requests = new CopyOnWriteArrayList<>();
        page.onRequest(request -> requests.add(request.url().split("#", 2)[0]));

        page.navigate("/#names="
                + URLEncoder.encode("{\"%s\":\"%s\"}".formatted(address(BOB), name), StandardCharsets.UTF_8));
        assertThat(page.locator("#latest .own-name").first()).hasText(name);
        assertThat(page).hasURL(home);

        page.navigate("/blocks#names=%7Bdamaged");
        page.locator(".search input").fill(name);
        page.locator("#suggestions a").click();
        assertThat(page.locator("h1 .own-name")).hasText(name);
        assertThat(requests).noneMatch(url -> url.contains("Robert"));

        page.locator("#forget-names").click();
        page.reload();
        assertThat(page.locator(".own-name")).hasCount(0);
    }
}
