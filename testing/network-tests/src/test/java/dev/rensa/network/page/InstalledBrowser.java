package dev.rensa.network.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import dev.rensa.fixture.InstalledChromium;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A browser of this machine with one page, which notes whatever a page should not do. */
final class InstalledBrowser implements AutoCloseable {

    private static final double LONGEST_WAIT_MILLIS = 45_000;

    private final InstalledChromium chromium = new InstalledChromium();
    private final Page page;
    private final List<String> troubles = new CopyOnWriteArrayList<>();

    InstalledBrowser(URI home) {
        PlaywrightAssertions.setDefaultAssertionTimeout(LONGEST_WAIT_MILLIS);
        this.page = chromium.browser()
                .newPage(
                        new Browser.NewPageOptions().setBaseURL(home.toString()).setLocale("en"));
        page.setDefaultTimeout(LONGEST_WAIT_MILLIS);
        watch(page);
    }

    /** The page of another reader, with cookies and storage of its own. */
    Page newPage(Browser.NewPageOptions options) {
        Page other = chromium.browser().newPage(options);
        watch(other);
        return other;
    }

    private void watch(Page watched) {
        watched.onPageError(error -> troubles.add("uncaught: " + error));
        watched.onConsoleMessage(message -> {
            if (message.type().equals("error")) {
                troubles.add(message.text());
            }
        });
    }

    Page page() {
        return page;
    }

    void requireQuiet() {
        assertThat(troubles).isEmpty();
    }

    @Override
    public void close() {
        chromium.close();
    }
}
