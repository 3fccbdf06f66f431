package dev.rensa.network.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Cookie;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.request.NewWallet;
import dev.rensa.fixture.InstalledChromium;
import dev.rensa.fixture.Patience;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** People sign in with a real browser, Keycloak and oauth2-proxy. {@code .ci/sign-in} provides the last two. */
@Tag("cluster")
class SignInIT {

    private static final String SPENDER = "spender";
    private static final String OTHER_SPENDER = "colleague";
    private static final String APPROVER = "承認者";
    private static final Path PICTURES = Path.of("target/sign-in");

    /** Lets the wallet accept the next payment, and drops its answer. */
    private static final String LOSE_ANSWER = """
            () => {
              const real = fetch;
              window.fetch = async (url, options) => {
                const answer = await real(url, options);
                if (options?.method === "POST") throw new TypeError("the answer is lost");
                return answer;
              };
            }""";

    /** Returns once a stream is open. An event of the type then marks the page, which polling could not do. */
    private static final String LISTEN = """
            ([path, type]) => new Promise((opened) => {
              const source = new EventSource(path);
              source.addEventListener("open", () => opened());
              source.addEventListener(type, () => (document.documentElement.dataset.heard = true));
            })""";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path directory;

    private static Company company;
    private static InstalledChromium chromium;

    private final List<String> scriptErrors = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        PlaywrightAssertions.setDefaultAssertionTimeout(Patience.MILLIS);
        chromium = new InstalledChromium();
        company = new Company(directory);
        company.start();
    }

    @AfterEach
    void closeBrowsers() {
        chromium.browser().contexts().forEach(context -> context.close());
        assertThat(scriptErrors).isEmpty();
    }

    @AfterAll
    static void stop() {
        chromium.close();
        company.close();
    }

    @Test
    void shouldShowAStrangerNothing() {
        Page stranger = browser("en");
        Map<String, List<String>> pathsOfScripts = Map.of(
                company.walletUrl, List.of("/wallets", "/audit", "/events", "/assets/wallet/main.js"),
                company.explorerUrl, List.of("/api/blocks", "/api/events"));

        for (String page : List.of(company.walletUrl, company.explorerUrl, company.explorerUrl + "/blocks")) {
            stranger.navigate(page);
            assertThat(stranger.url()).startsWith(company.issuer);
        }
        Map<String, String> forged = Map.of(
                "X-Forwarded-User", SPENDER,
                "X-Forwarded-Groups", "admin",
                "X-Forwarded-Uri", "/ping",
                "X-Forwarded-For", "127.0.0.1",
                "Authorization", "Bearer made.up.token",
                "X-Rensa-Api-Key", Company.ADMIN_KEY);
        pathsOfScripts.forEach((host, paths) -> {
            assertThat(stranger.navigate(host + "/ping").text())
                    .as("the answer to the chart's liveness probe")
                    .isEqualTo("OK");
            for (String path : paths) {
                assertThat(call(stranger, "GET", path, Map.of())).as(path).isEqualTo("401 {}");
                assertThat(call(stranger, "GET", path, forged)).as(path).isEqualTo("401 {}");
            }
        });
        assertThat(stranger.navigate(company.wallet.url() + "/wallets").status())
                .isEqualTo(401);
        stranger.navigate(company.wallet.url().toString());
        assertThat(stranger.locator("main h1")).hasText("Enter your API key");
    }

    @Test
    void shouldShowAColleagueWithoutARoleNothing() {
        Page outsider = browser("en");
        outsider.navigate(company.walletUrl);
        // With this scope, Keycloak lists the realm role admin in the claim groups.
        assertThat(outsider.url()).contains("scope=openid");
        outsider.navigate(outsider.url().replace("scope=openid", "scope=microprofile-jwt+openid"));

        enterPassword(outsider, "outsider");

        assertThat(outsider.locator("body")).containsText("Forbidden");
        assertThat(outsider.navigate(company.explorerUrl).status()).isEqualTo(403);
    }

    @Test
    void shouldLetOnePersonRequestAndAnotherApproveWhileThePagesFollow() throws Exception {
        RensaWallet payer = funded("Treasury");
        RensaWallet payee = newWallet("Supplier");
        company.asProgram("PUT", "/wallets/" + payer.id() + "/policy", "{\"approvalAbove\":1}");
        Page spender = signedIn(SPENDER, "en");
        assertThat(spender.context().cookies(company.walletUrl))
                .filteredOn(cookie -> cookie.name.startsWith("__Host-rensa_"))
                .as("the cookies of a large token")
                .hasSizeGreaterThan(2)
                .allMatch(SignInIT::isProtected);
        Page explorer = spender.context().newPage();
        explorer.navigate(company.explorerUrl + "/address/" + payee.address());
        assertThat(explorer.locator("#person")).hasText(SPENDER);
        // The account's page reloads at its first payment, and would lose a listener.
        Page blocks = spender.context().newPage();
        blocks.navigate(company.explorerUrl + "/ping");
        blocks.evaluate(LISTEN, List.of("/api/events?types=block", "block"));

        review(spender, payer, payee);
        spender.locator("dialog [data-part=yes]").click();
        assertThat(spender.locator("#said")).containsText("needs approval");
        spender.navigate(company.walletUrl + "/#/wallets/" + payee.id());
        spender.evaluate(LISTEN, List.of("/events?types=received", "received"));
        Page approver = signedIn(APPROVER, "ja");
        approver.navigate(company.walletUrl + "/#/approvals");
        assertThat(approver.locator("[data-part=by]")).hasText(SPENDER);
        assertThat(approver.locator("#sign-out")).hasText("サインアウト");
        picture(approver, "wallet-ja");
        approver.locator("[data-part=approve]").click();
        approver.locator("dialog [data-part=yes]").click();

        assertThat(spender.locator("[data-part=history] li")).containsText("+1.5 RNS");
        assertThat(explorer.locator("#account")).containsText("1.5");
        for (Page listener : List.of(spender, blocks)) {
            assertThat(listener.locator("html")).hasAttribute("data-heard", "true");
        }
        picture(spender, "wallet");
        picture(explorer, "explorer");
        String subject = "token:[0-9a-f-]{36} ";
        assertThat(company.asProgram("GET", "/approvals?state=approved", ""))
                .containsPattern("\"requestedBy\":\"" + subject + "\\(spender\\)\"")
                .containsPattern("\"decidedBy\":\"" + subject + "\\(承認者\\)\"");
        assertThat(company.asProgram("GET", "/audit", ""))
                .containsPattern(
                        subject + "\\(承認者\\)\",\"action\":\"transfer-approved\",[^}]*" + subject + "\\(spender\\)");
    }

    @Test
    void shouldGiveASessionOnlyItsOwnRights() {
        RensaWallet payer = newWallet("Petty cash");
        Page spender = signedIn(SPENDER, "en");
        assertThat(call(spender, "GET", "/audit", Map.of())).startsWith("403").contains("role-missing");

        spender.navigate(company.explorerUrl);
        assertThat(call(spender, "POST", "/api/index/rebuild", Map.of())).contains("admin-key-required");

        // Another host of the company, whose page posts a form to the wallet.
        String otherHost = "https://other." + company.walletUrl.substring("https://".length());
        spender.navigate(otherHost + "/ping");
        spender.setContent("<form method=post action='%s/wallets/%s/accounts'><button>Go</button></form>"
                .formatted(company.walletUrl, payer.id()));
        spender.locator("button").click();
        assertThat(spender.locator("body")).containsText("foreign-origin");
    }

    @Test
    void shouldPayOnceIfTheSessionEndsBeforeThePaymentIsSent() throws Exception {
        RensaWallet payer = funded("Rent");
        RensaWallet payee = newWallet("Landlord");
        Page spender = signedIn(SPENDER, "en");
        review(spender, payer, payee);

        endSessionAtProvider(spender);
        assertThat(spender.locator("#notice-session")).isVisible();
        spender.locator("dialog [data-part=yes]").click();
        enterPassword(spender, SPENDER);
        assertThat(transfersOf(payer)).isZero();
        button(spender, "Retry").click();

        assertThat(spender.locator("h1 .chip")).hasText("final");
        assertPaidOnce(payer, payee);
    }

    @Test
    void shouldPayOnceIfTheSessionEndsAfterALostAnswerAndOfferTheRetryToNobodyElse() throws Exception {
        RensaWallet payer = funded("Wages");
        RensaWallet payee = newWallet("Employee");
        Page tab = signedIn(SPENDER, "en");
        review(tab, payer, payee);
        tab.evaluate(LOSE_ANSWER);
        tab.locator("dialog [data-part=yes]").click();
        assertThat(tab.locator("[data-part=unfinished]")).isVisible();
        assertThat(transfersOf(payer)).isOne();
        String form = tab.url();

        endSessionAtProvider(tab);
        enterPassword(tab, OTHER_SPENDER);
        assertThat(tab.locator("#person")).hasText(OTHER_SPENDER);
        assertThat(tab.getByLabel("Amount")).isVisible();
        assertThat(tab.locator("[data-part=unfinished]")).isHidden();

        tab.locator("#sign-out").click();
        confirmSignOut(tab);
        tab.navigate(form);
        enterPassword(tab, SPENDER);
        assertThat(tab.locator("#person")).hasText(SPENDER);
        tab.navigate(form);
        button(tab, "Retry").click();

        assertThat(tab.locator("#said")).containsText("Nothing was paid again");
        assertPaidOnce(payer, payee);
    }

    @Test
    void shouldEndTheSessionsOfBothPagesWithOneSignOut() {
        Page wallet = signedIn(SPENDER, "en");
        Page explorer = wallet.context().newPage();
        explorer.navigate(company.explorerUrl + "/blocks");
        Page leaving = wallet.context().newPage();
        leaving.navigate(company.explorerUrl);

        leaving.locator("#sign-out").click();
        confirmSignOut(leaving);

        assertThat(wallet.locator("#password")).isVisible();
        assertThat(explorer.locator("#password")).isVisible();
    }

    private Page browser(String language) {
        var context = chromium.browser()
                .newContext(new Browser.NewContextOptions()
                        .setIgnoreHTTPSErrors(true)
                        .setLocale(language));
        context.setDefaultTimeout(Patience.MILLIS);
        context.onWebError(error -> scriptErrors.add(error.error()));
        return context.newPage();
    }

    private Page signedIn(String person, String language) {
        Page page = browser(language);
        page.navigate(company.walletUrl);
        enterPassword(page, person);
        assertThat(page.locator("#person")).hasText(person);
        return page;
    }

    private static void enterPassword(Page page, String person) {
        page.locator("#username").fill(person);
        page.locator("#password").fill(Company.PASSWORD);
        page.locator("#kc-login").click();
    }

    /** The proxy cannot tell this from an expiry: in both cases the provider refuses to renew the token. */
    private static void endSessionAtProvider(Page page) {
        try (Page other = page.context().newPage()) {
            other.navigate(company.issuer + "/protocol/openid-connect/logout");
            confirmSignOut(other);
        }
    }

    private static void confirmSignOut(Page page) {
        page.locator("#kc-logout").click();
        assertThat(page.locator("body")).containsText("You are logged out");
    }

    private static boolean isProtected(Cookie cookie) {
        return cookie.secure && cookie.httpOnly && cookie.sameSite.name().equals("LAX");
    }

    /** The status and the body of a call by a script of the page. */
    private static String call(Page page, String method, String path, Map<String, String> headers) {
        return (String) page.evaluate("""
                async ([method, path, headers]) => {
                  const answer = await fetch(path, { method, headers, redirect: "manual" });
                  return `${answer.status} ${await answer.text()}`;
                }""", List.of(method, path, headers));
    }

    private static RensaWallet newWallet(String label) {
        return company.wallet.client().wallets().create(NewWallet.labelled(label));
    }

    private static RensaWallet funded(String label) {
        RensaWallet wallet = newWallet(label);
        company.fund(wallet);
        return wallet;
    }

    private static void review(Page page, RensaWallet payer, RensaWallet payee) {
        page.navigate(company.walletUrl + "/#/wallets/" + payer.id() + "/send");
        page.getByLabel("Recipient").fill(payee.address());
        page.getByLabel("Amount").fill("1.5");
        button(page, "Review").click();
        assertThat(page.locator("dialog")).isVisible();
    }

    private static long transfersOf(RensaWallet payer) throws Exception {
        String transfers = company.asProgram("GET", "/wallets/" + payer.id() + "/transfers", "");
        return Pattern.compile("\"recipient\":").matcher(transfers).results().count();
    }

    private static void assertPaidOnce(RensaWallet payer, RensaWallet payee) throws Exception {
        assertThat(transfersOf(payer)).isOne();
        Patience.until("the payment arrives", () -> payee.coins().equals(Coins.of("1.5")));
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    private static void picture(Page page, String name) {
        page.screenshot(new Page.ScreenshotOptions().setPath(PICTURES.resolve(name + ".png")));
    }
}
