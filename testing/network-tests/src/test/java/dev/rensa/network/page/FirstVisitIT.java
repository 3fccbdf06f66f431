package dev.rensa.network.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ReducedMotion;
import dev.rensa.client.request.NewWallet;
import dev.rensa.fixture.InstalledChromium;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalExplorer;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.NodeProbe;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The path of a new user through wallet and explorer. Four visitors take it side by side on one network: in English and
 * Japanese, on a desktop and a phone. Each step leaves a picture in {@code target/screenshots}.
 */
@Tag("long")
class FirstVisitIT {
    private static final Duration BOUND = Duration.ofMinutes(3);
    private static final Map<String, String> NODES = Map.of(
            "rensa.lab.enabled",
            "true",
            "rensa.mining.mode",
            "manual",
            "rensa.mining.max-hashes-per-second",
            "10000000",
            "rensa.discovery.interval",
            "1s");

    @TempDir
    Path directory;

    private record Visitor(Page page, String language, int width) {
        String reads(String english, String japanese) {
            return language.equals("en") ? english : japanese;
        }

        Locator part(String name) {
            return page.locator("[data-part=" + name + "]:visible").first();
        }

        void looksAt(String step) {
            page.screenshot(new Page.ScreenshotOptions()
                    .setPath(Path.of("target/screenshots/%s-%s-%d.png".formatted(step, language, width))));
            Assertions.assertThat(page.evaluate("document.documentElement.scrollWidth"))
                    .as(step)
                    .isEqualTo(width);
        }
    }

    @Test
    void shouldLeadFromTestCoinsToAPaymentThatVanishes() {
        InstalledChromium.assumePresent();
        try (LocalNetwork network = new LocalNetwork(directory, 2, DevelopmentGenesis.get(), NODES);
                LocalExplorer explorer = new LocalExplorer(network, "explorer", Map.of());
                LocalWallet wallet = new LocalWallet(
                        network,
                        "wallet",
                        Map.of("rensa.wallet.explorer-url", explorer.url().toString()));
                InstalledBrowser browser = new InstalledBrowser(wallet.url())) {
            network.start(2);
            explorer.linkTo(wallet);
            explorer.start();
            wallet.start();
            explorer.awaitReady();
            wallet.awaitReady();
            wallet.client().wallets().create(NewWallet.labelled("Hanako"));
            NodeProbe node = network.nodes().getFirst().client();
            List<Visitor> visitors = arrive(browser, explorer);

            visitors.forEach(FirstVisitIT::getCoins);
            mine(node, visitors.size());
            visitors.forEach(FirstVisitIT::seeCoins);
            visitors.forEach(FirstVisitIT::payAndFollowTheLink);
            mine(node, visitors.size());
            network.awaitAgreement();
            visitors.forEach(FirstVisitIT::seeTheBlock);
            visitors.forEach(FirstVisitIT::cutTheNetwork);
            visitors.getLast().page().locator("[data-story=play]").click();
            visitors.forEach(FirstVisitIT::seeThePaymentVanish);
            generateTraffic(visitors.getFirst(), node);
            browser.requireQuiet();
        }
    }

    private static List<Visitor> arrive(InstalledBrowser browser, LocalExplorer explorer) {
        Await.until(
                "the explorer follows the events of both nodes",
                BOUND,
                () -> explorer.client().get("/api/nodes").toString(),
                () -> explorer.client()
                                .get("/api/nodes")
                                .findValuesAsText("followedBy")
                                .equals(List.of("events", "events"))
                        && explorer.client().get("/api/index").path("height").asLong() == 0);
        PlaywrightAssertions.setDefaultAssertionTimeout((double) BOUND.toMillis());
        List<Visitor> visitors = new ArrayList<>();
        for (String language : List.of("en", "ja")) {
            for (int width : List.of(1_280, 390)) {
                Page page = browser.newPage(new Browser.NewPageOptions()
                        .setLocale(language)
                        .setViewportSize(width, 900)
                        .setReducedMotion(ReducedMotion.REDUCE));
                page.setDefaultTimeout((double) BOUND.toMillis());
                page.navigate(explorer.url().toString());
                visitors.add(new Visitor(page, language, width));
            }
        }
        return visitors;
    }

    private static void getCoins(Visitor visitor) {
        assertThat(visitor.page().locator("#verdict.lagging"))
                .containsText(visitor.reads("no node is mining", "マイニング停止中"));
        visitor.page().locator("nav a.wallet").click();
        visitor.part("faucet").click();
        assertThat(visitor.part("send")).isVisible();
    }

    /** The two visitors of a language share its test wallet. */
    private static void seeCoins(Visitor visitor) {
        assertThat(visitor.part("balance")).hasText("20 RNS");
        visitor.looksAt("1-coins");
    }

    private static void payAndFollowTheLink(Visitor visitor) {
        Page page = visitor.page();
        visitor.part("send").click();
        page.locator("#send-recipient").fill("Hanako");
        page.locator("#send-amount").fill("1.5");
        visitor.part("review").click();
        visitor.part("yes").click();
        visitor.part("explorer").click();

        assertThat(page.locator("h1 .chip")).hasText(visitor.reads("pending", "処理待ち"));
        assertThat(page.locator(".upcoming .coin")).isVisible();
        assertThat(page.locator(".own-name").last()).hasText("Hanako");
        visitor.looksAt("2-waiting");
    }

    private static void seeTheBlock(Visitor visitor) {
        Page page = visitor.page();
        assertThat(page.locator("h1 .chip")).hasText(visitor.reads("1 confirmation", "承認数 1"));
        assertThat(page.locator(".mined:has(.coin) .by")).hasText("node-0");
        assertThat(page.locator(".journeys .stamp.mined")).hasCount(2);
        visitor.looksAt("3-mined");
    }

    private static void cutTheNetwork(Visitor visitor) {
        Page page = visitor.page();
        page.locator("nav a.lab").click();
        page.locator("#map .handle.whole").click();
        assertThat(page.locator("#map .handle.cut")).isVisible();
        visitor.looksAt("4-cut");
        page.locator("#map .handle.cut").click();
        assertThat(page.locator("#map .handle.whole")).isVisible();
    }

    private static void seeThePaymentVanish(Visitor visitor) {
        Page page = visitor.page();
        String undone = visitor.reads("This payment was undone", "この支払いは取り消されました");
        assertThat(page.locator("#story")).containsText(undone);
        assertThat(page.locator(".mined.branch-none .coin.payment")).isVisible();
        visitor.looksAt("5-vanished");

        page.navigate(URI.create(page.url())
                .resolve(page.locator("#moment-link").getAttribute("href"))
                .toString());
        assertThat(page.locator("#gone h2")).hasText(undone);
        visitor.looksAt("6-undone");
        page.locator("#gone a").click();
        assertThat(page.locator("dd.memo")).hasText("double spend");
    }

    private static void generateTraffic(Visitor visitor, NodeProbe node) {
        Page page = visitor.page();
        page.locator("a.brand").click();
        page.getByText("Generate traffic").click();
        mine(node, 4);
        assertThat(page.locator("#latest")).containsText(Pattern.compile("Faucet[^→]*→\\s*Sample"));
        mine(node, 4);
        assertThat(page.locator("#latest .name").first()).containsText("Sample");
    }

    private static void mine(NodeProbe node, int payments) {
        Await.until(
                payments + " payments wait",
                BOUND,
                () -> node.mempool().toString(),
                () -> node.mempool().pending() >= payments);
        node.mine(1);
    }
}
