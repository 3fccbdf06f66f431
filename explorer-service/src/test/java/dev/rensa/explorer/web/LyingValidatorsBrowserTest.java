package dev.rensa.explorer.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.rensa.explorer.fixture.VotingNetwork;
import io.quarkus.test.common.TestResourceScope;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lab's page of a network with validators, in a real browser. */
@QuarkusTest
@WithTestResource(value = VotingNetwork.class, scope = TestResourceScope.MATCHING_RESOURCES)
@Tag("long")
class LyingValidatorsBrowserTest extends BrowserStories {

    @Test
    void shouldLetValidatorsLieByKeyboardAndSayWhatFollows() {
        Page page = browser.desk();
        page.navigate("/lab");
        assertThat(page.locator("#liars .outcome")).hasText("All validators are honest.");
        Locator commanded = page.locator("#liars tbody tr:has(button)");
        assertThat(commanded).hasCount(VotingNetwork.NODES - 1);

        commanded.first().locator("[data-behaviour=two-faced]").focus();
        page.keyboard().press("Enter");

        assertThat(page.locator("#report")).hasText("Done by all nodes (1)");
        assertThat(commanded.first().locator("[aria-pressed=true]")).hasText("two-faced");
        assertThat(page.locator("#liars .outcome")).containsText("Blocks stay final");
        commanded.last().locator("[data-behaviour=two-faced]").click();
        assertThat(page.locator("#liars .outcome")).containsText("More validators lie than this network tolerates");
        Browser.picture(page, "lab-quorum-en-light", true);

        commanded.first().locator("[data-behaviour=honest]").click();
        commanded.last().locator("[data-behaviour=honest]").click();
        assertThat(page.locator("#liars .outcome")).hasText("All validators are honest.");
    }

    @Test
    void shouldLetEverybodyReadAnAssetAndAStatement() {
        Page page = browser.phone();
        page.navigate("/asset/POINT");
        assertThat(page.locator("#asset .sum")).isVisible();
        assertThat(page.locator(".chart canvas")).isVisible();
        page.locator("#statement [name=from]").fill("2026-01-01");
        page.locator("#statement [name=to]").fill("2026-01-31");
        page.locator("#statement button").first().click();
        assertThat(page.locator("#figures .chip")).hasText("closed");
        assertThat(page.locator("html")).hasJSProperty("scrollWidth", page.viewportSize().width);
        Browser.mustBeOpenToAll(page);

        page.locator(".holders a").first().click();
        page.locator("#filters summary").click();
        Browser.mustBeOpenToAll(page);
        page.locator("#holdings a[href*=statement]").click();
        assertThat(page.locator(".ledger tbody tr").last()).containsText("expiry");
        Browser.mustBeOpenToAll(page);
    }
}
