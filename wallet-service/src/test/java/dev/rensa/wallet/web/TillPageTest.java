package dev.rensa.wallet.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.rensa.wallet.fixture.AssetSteps.carryOut;
import static dev.rensa.wallet.fixture.AssetSteps.move;
import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.when;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.notNullValue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import dev.rensa.fixture.WalletAnswer;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.fixture.AssetSteps;
import dev.rensa.wallet.fixture.Chromium;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.GuardedSettings;
import dev.rensa.wallet.fixture.Rounds;
import dev.rensa.wallet.fixture.WalletSteps;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import io.restassured.http.ContentType;
import io.restassured.response.ValidatableResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A shop's day at the till, with the connection cut at each step of a sale. */
@QuarkusTest
@WithTestResource(FakeNetwork.class)
@WithTestResource(GuardedSettings.class)
class TillPageTest extends PageTestBase {

    /** Shows an image to the page in place of its camera. */
    private static final String CAMERA = """
            async (source) => {
              const image = Object.assign(new Image(), { src: source });
              await image.decode();
              const canvas = Object.assign(document.createElement("canvas"), { width: 640, height: 480 });
              setInterval(() => canvas.getContext("2d").drawImage(image, 150, 90, 300, 300), 50);
              navigator.mediaDevices.getUserMedia = async () => canvas.captureStream();
            }""";

    /** Complains of a sale that is sent before it is on the disk. */
    private static final String WATCH_STORAGE = """
            const stored = new Set();
            const put = IDBObjectStore.prototype.put;
            IDBObjectStore.prototype.put = function (request) {
              const { transaction } = this;
              transaction.addEventListener("complete", () => transaction.durability === "strict" && stored.add(request.id));
              const result = put.call(this, request);
              if (window.diskFull) transaction.abort();
              return result;
            };
            const send = fetch;
            window.fetch = (address, options) => {
              if (options?.method === "POST" && `${address}`.endsWith("/sales") && !stored.has(JSON.parse(options.body).order)) {
                console.error("a sale was sent before it was stored");
              }
              return send(address, options);
            };""";

    /** What happens to the till's calls. */
    private enum Line {
        OPEN,
        DOWN,
        /** The next order arrives, but its answer does not. The line is then down. */
        LOSES_ANSWER,
        /** The wallet answers at once, without waiting for finality. */
        IMPATIENT,
        /** The wallet refuses orders, because the network makes no blocks. */
        STANDSTILL,
        /** The wallet refuses orders, because the ledger already has them. */
        ORDER_PAID,
        /** The wallet knows no sale, and does not say that it is unpaid. */
        RESTORED,
        /** Orders get the answer in {@code refusal}. */
        REFUSES
    }

    private final String points = AssetSteps.freshSymbol();
    private final ScheduledExecutorService miner = Executors.newSingleThreadScheduledExecutor();
    private volatile boolean mining;
    private Line line = Line.OPEN;
    private WalletAnswer refusal = WalletAnswer.LOCKED;
    private long lostUntilMillis;
    private int viewsOfTheTill;
    private Page office;
    private Page till;
    private String bakery;
    private String hanako;
    private String link;
    private String qr;
    private String key;
    private int scans = 1;

    /** Two cards of one wallet. A scan of the other one ends an answer without a wait for its button. */
    private final List<String> cards = new ArrayList<>();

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
    void stopMining() {
        miner.close();
        // The tests share a browser, in which a till keeps its key.
        if (till != null && !till.isClosed()) {
            till.evaluate("localStorage.clear()");
        }
        RestAssured.replaceFiltersWith(List.of());
    }

    @Test
    void shouldChargeEachSaleOnceWhereverTheConnectionIsCut() {
        openTheShop();
        giveOutCards();
        proposesExpiryAtAMonthsEnd();
        setUpTheTill();
        letsNoScanTouchAnAmount();
        readsACardByCameraAndByHand();
        chargesOnceForADoubleTap();
        repeatsALostRequest();
        findsASaleAfterALostAnswerAndAReload();
        showsNoSuccessBeforeFinality();
        doesNotChargeACustomerWhoHasLeft();
        warnsOnlyOfASaleThatARestoreMayHaveLost();
        namesTheCauseOfARefusal();
        resumesARequestOfTheLastRelease();
        refundsAPartOnceAfterALostAnswer();
        namesTheRefundInTheWallet();
        closesTheDay();
        showsTheCardUntilItIsLost();
        cancelsAWaitingSale();
        cancelsASaleWithoutAConnection();
        showsWhatAnotherTabHasCancelled();
        movesThePointsOfALostKey();
        letsAnEnrollerReplaceALostCard();
        expectConsoleError("Failed to load resource");
    }

    @Test
    @Tag("long")
    void shouldChargeAndRefundOnceWhateverAnswersARepetition() {
        openTheShop();
        giveOutCards();
        setUpTheTill();

        survivesEachAnswer(() -> charge("100", Line.DOWN));
        assertThat(answer()).containsText("Paid 100 ");
        sales().body("sales", hasSize(1));

        button(till, "Next customer").click();
        newestSale().getByRole(AriaRole.BUTTON).click();
        till.getByLabel("Refund").fill("30");
        survivesEachAnswer(() -> {
            line = Line.LOSES_ANSWER;
            button(till, "Undo the sale").click();
        });
        assertThat(answer()).containsText("Refunded 30 ");
        sales().body("totals.refunds", equalTo(1));
        button(till, "Next customer").click();
        expectConsoleError("Failed to load resource");
    }

    @Test
    @Tag("long")
    void shouldEndARefundWhoseRepetitionTheWalletHasLookedUpAndRefused() {
        openTheShop();
        giveOutCards();
        setUpTheTill();
        charge("100", Line.OPEN);
        assertThat(answer()).containsText("Paid 100 ");
        button(till, "Next customer").click();
        newestSale().getByRole(AriaRole.BUTTON).click();
        till.getByLabel("Refund").fill("30");
        line = Line.DOWN;
        button(till, "Undo the sale").click();
        assertThat(title()).hasText("No answer yet");

        refusal = WalletAnswer.ABOVE_SALE;
        line = Line.REFUSES;

        assertThat(answer()).hasAttribute("data-state", "refused");
        line = Line.OPEN;
        button(till, "Next customer").click();
        expectConsoleError("Failed to load resource");
    }

    /** The till repeats a request by itself after each reload. A refused key leads to the form for the key. */
    private void survivesEachAnswer(Runnable loseAnswer) {
        loseAnswer.run();
        assertThat(title()).hasText("No answer yet");
        for (WalletAnswer second : WalletAnswer.values()) {
            if (second.endsDoubt()) {
                continue;
            }
            refusal = second;
            line = Line.REFUSES;
            till.waitForResponse(response -> isOrder(response.request()), till::reload);
            line = Line.DOWN;
            if (second.status() == 401) {
                enterKey(till, key);
            }
            assertThat(answer()).hasAttribute("data-state", "unknown");
        }
        line = Line.OPEN;
    }

    private static boolean isOrder(Request request) {
        return request.method().equals("POST") && request.url().contains("/sales");
    }

    private void openTheShop() {
        String cafe = WalletSteps.wallet("Café of " + points);
        bakery = WalletSteps.wallet(points + " bakery");
        hanako = WalletSteps.wallet("Hanako");
        chain.fund(
                Address.parse(WalletSteps.address(cafe), "rns").key(),
                Amount.ofCoins(5).mon());
        AssetSteps.mineUntil(chain, "/wallets/" + cafe, "balance", 500_000_000);
        carryOut(
                cafe,
                chain,
                "{'kind':'define','definition':{'symbol':'%s','controllable':true},'validity':{'days':90}}"
                        .formatted(points),
                move("issue", "1000", points, WalletSteps.address(hanako)));
        mining = true;
        Runnable mine = () -> {
            if (mining && chain.mempoolSize() > 0) {
                chain.mine(FakeNetwork.CONFIRMATIONS);
            }
        };
        var _ = miner.scheduleWithFixedDelay(mine, 0, 20, TimeUnit.MILLISECONDS);
    }

    private void giveOutCards() {
        office = open("en", ColorScheme.LIGHT, DESKTOP);
        office.navigate("/#/wallets/" + hanako + "/cards");
        enterKey(office, GuardedSettings.ADMIN_KEY);
        button(office, "New card").click();
        cards.add(office.locator(".new-card code").innerText());
        link = link(office, "Open").getAttribute("href");
        qr = office.locator(".new-card img").getAttribute("src");
        Chromium.shoot(office, "new-card-en");
        button(office, "Done").click();
        cards.add(when().post("/wallets/" + hanako + "/cards").path("code"));
    }

    private void proposesExpiryAtAMonthsEnd() {
        office.navigate("/#/assets/new");
        assertThat(office.locator("#validity-unit")).hasValue("monthEnd");
    }

    private void setUpTheTill() {
        office.navigate("/#/keys");
        office.getByLabel("Key name").fill("till 1");
        office.getByLabel("Role").selectOption("till");
        office.locator("[data-part=shop] input").evaluate("(field) => (field.hidden = false)");
        office.locator("[data-part=shop] input").fill(points);
        button(office, points + " bakery").click();
        office.locator("select[data-part=asset]").selectOption(points);
        office.getByLabel("Give per day").fill("50");
        Chromium.requireAccessible(office);
        Chromium.shoot(office, "till-key-en");
        button(office, "Create key").click();
        key = office.locator("code.secret").innerText();
        button(office, "I have saved it").click();

        till = open("en", ColorScheme.LIGHT, DESKTOP);
        till.route(Pattern.compile("/(sales|cards/balance)"), this::carry);
        // The page's clock stands still, so that a slow machine does not end its time for repetitions.
        till.addInitScript("Date.now = () => 1_800_000_000_000 + (window.later ?? 0)");
        till.addInitScript(WATCH_STORAGE);
        till.navigate("/till/");
        enterKey(till, GuardedSettings.ADMIN_KEY);
        assertThat(till.getByRole(AriaRole.ALERT)).containsText("not a till's key");
        Assertions.assertThat(till.evaluate("localStorage.length")).isEqualTo(0);
        enterKey(till, key);
        assertThat(heading(till)).hasText(points + " bakery till 1");
    }

    private void letsNoScanTouchAnAmount() {
        try (Page page = open("en-GB", ColorScheme.LIGHT, DESKTOP)) {
            page.navigate("/till");
            enterKey(page, key);
            TillScans scanners = new TillScans(page, cards.getFirst(), cards.getLast());
            scanners.saysThatAnOldCardMustBeReplaced();
            scanners.readsACardUnderEachLayout();
            scanners.keepsADigitAfterACorrectedCode();
            scanners.keepsTheAmountWhateverIsScanned();
            scanners.confirmsOnlyWithAnEnterThatComesAlone();
        }
    }

    private void readsACardByCameraAndByHand() {
        till.evaluate(CAMERA, qr);
        button(till, "Use the camera").click();
        assertThat(till.locator(".entry .sum")).hasText("1,000 " + points);
        till.reload();

        line = Line.DOWN;
        till.getByLabel("Card code").fill(cards.getFirst().replace('-', ' '));
        button(till, "Continue").click();
        assertThat(till.getByRole(AriaRole.ALERT)).containsText("did not respond");
        line = Line.OPEN;
        button(till, "Continue").click();
        assertThat(till.locator(".entry .sum")).hasText("1,000 " + points);
    }

    private void chargesOnceForADoubleTap() {
        scan();
        List.of("1", "2", "0").forEach(digit -> button(till, digit).click());
        till.getByLabel("Earn").fill("8");
        Chromium.requireAccessible(till);
        till.evaluate("window.diskFull = true");
        button(till, "Charge 120 " + points).click();
        assertThat(till.locator("#said")).containsText("Nothing was sent");
        till.locator("#said").evaluate("(toast) => { toast.click(); window.diskFull = false; }");
        button(till, "Charge 120 " + points).dblclick();

        assertThat(answer()).containsText("Paid 120 %1$s 8 %1$s earned Balance: 888 %1$s".formatted(points));
        Chromium.requireAccessible(till);
        sales().body("sales", hasSize(1));
    }

    private void repeatsALostRequest() {
        charge("10", Line.DOWN);
        assertThat(title()).hasText("No answer yet");
        assertThat(button(till, "Next customer")).isHidden();
        // The first attempt could still arrive, so the refusal of another one does not end the sale.
        line = Line.STANDSTILL;
        assertThat(answer()).containsText("confirms no payments");
        assertThat(title()).hasText("No answer yet");

        line = Line.OPEN;

        assertThat(answer()).containsText("Paid 10 ");
        sales().body("sales", hasSize(2));
    }

    private void findsASaleAfterALostAnswerAndAReload() {
        charge("20", Line.LOSES_ANSWER);
        assertThat(title()).hasText("No answer yet");
        till.reload();
        assertThat(answer()).containsText("No answer yet 20 ");

        line = Line.OPEN;

        assertThat(answer()).containsText("Earlier sale: Paid 20 ");
        Chromium.shoot(till, "till-earlier-en");
        sales().body("sales", hasSize(3));
    }

    private void showsNoSuccessBeforeFinality() {
        mining = false;
        charge("30", Line.IMPATIENT);
        assertThat(title()).hasText("Not final yet");
        line = Line.DOWN;
        assertThat(title()).hasText("No answer yet");

        mining = true;
        line = Line.OPEN;

        assertThat(answer()).containsText("Paid 30 ");
        sales().body("sales", hasSize(4));
    }

    private void doesNotChargeACustomerWhoHasLeft() {
        charge("40", Line.DOWN);
        assertThat(title()).hasText("No answer yet");

        till.evaluate("window.later = 40_000");
        line = Line.OPEN;
        // The second answer comes after the page has shown the first.
        for (int i = 0; i < 2; i++) {
            till.waitForResponse(response -> response.status() == 404, () -> {});
        }
        assertThat(title()).hasText("No answer yet");
        till.evaluate("window.later = 60_000");

        assertThat(title()).hasText("Not charged");
        button(till, "Cancel the sale").click();
        assertThat(title()).hasText("Cancelled");
        // An hour later the till stops watching for that sale.
        till.evaluate("window.later = 4_000_000");
        assertThat(answer()).hasAttribute("data-state", "cancelled");
        assertThat(title()).hasText("Earlier sale: Cancelled");
        sales().body("sales", hasSize(4));
    }

    private void warnsOnlyOfASaleThatARestoreMayHaveLost() {
        till.route("**/tills/current", route -> {
            viewsOfTheTill++;
            String view = lostUntilMillis == 0 ? "{}" : "{\"lostUntilMillis\":" + lostUntilMillis + "}";
            route.fulfill(new Route.FulfillOptions().setBody(view));
        });
        lostUntilMillis = 1_800_005_000_000L;
        cancelUnknownSaleAndWaitUntil(8_000_000);
        assertThat(answer()).containsText("cannot tell whether this sale was paid");
        answer().locator("[data-part=next]").click();

        // Without a loss, only the wallet's `unpaid` ends the sale. A second question shows that the page goes on.
        lostUntilMillis = 0;
        viewsOfTheTill = 0;
        cancelUnknownSaleAndWaitUntil(12_000_000);
        till.waitForCondition(() -> viewsOfTheTill > 0);
        lostUntilMillis = 1_790_000_000_000L;
        till.waitForCondition(() -> viewsOfTheTill > 1);
        assertThat(answer()).hasAttribute("data-state", "cancelled");
        till.unroute("**/tills/current");
        line = Line.OPEN;
    }

    private void cancelUnknownSaleAndWaitUntil(long laterMillis) {
        charge("41", Line.DOWN);
        assertThat(title()).hasText("No answer yet");
        button(till, "Cancel the sale").click();
        line = Line.RESTORED;
        assertThat(answer()).hasAttribute("data-state", "absent");
        till.evaluate("window.later = " + laterMillis);
    }

    private void namesTheCauseOfARefusal() {
        scan();
        till.getByLabel("Earn").fill("43");
        button(till, "Give 43 " + points).click();

        assertThat(title()).hasText("No points given");
        assertThat(answer().locator(".cause")).containsText("50");

        charge("5", Line.STANDSTILL);
        assertThat(answer()).containsText("Not charged 5 " + points + " The network makes no blocks.");
        line = Line.OPEN;

        charge("6", Line.ORDER_PAID);
        assertThat(title()).hasText("Already recorded");
        assertThat(button(till, "Change the amount")).isHidden();
        line = Line.OPEN;
    }

    private void resumesARequestOfTheLastRelease() {
        String request = """
                {"id":"%1$s","order":"%1$s","till":"%2$s till 1","sentAt":1800000000000,"asset":{"symbol":"%3$s"},
                 "sale":{"order":"%1$s","card":"%4$s","quantity":"30"}}""".formatted(
                        sales().extract().<String>path("sales[0].order"),
                        WalletSteps.address(bakery),
                        points,
                        cards.getFirst());
        till.evaluate("(request) => localStorage.setItem('rensa.till-request.1', request)", request);
        till.reload();

        assertThat(answer()).containsText("Earlier sale: Paid 30 ");
    }

    private void cancelsAWaitingSale() {
        mining = false;
        line = Line.IMPATIENT;
        enter("50");
        assertThat(title()).hasText("Not final yet");
        Chromium.shoot(till, "till-pending-en");
        button(till, "Check later in the list").click();

        assertThat(newestSale()).containsText("50");
        newestSale().getByRole(AriaRole.BUTTON).click();
        button(till, "Cancel the sale").click();

        assertThat(answer()).containsText("Cancelled 50 ");
        assertThat(newestSale()).containsText("being cancelled");
        Chromium.requireAccessible(till);
        Chromium.shoot(till, "till-cancelled-en");
        mining = true;
        // On this chain a cancellation needs further blocks after the wallet has seen it.
        Rounds.await().until(() -> {
            chain.mine();
            return "failed".equals(sales().extract().<String>path("sales[0].state"));
        });
    }

    private void cancelsASaleWithoutAConnection() {
        charge("60", Line.LOSES_ANSWER);
        assertThat(title()).hasText("No answer yet");
        button(till, "Cancel the sale").click();
        assertThat(title()).hasText("Cancellation saved");
        Chromium.shoot(till, "till-cancelling-en");
        till.reload();
        Locator undelivered = till.locator("[data-part=undelivered]");
        assertThat(undelivered).containsText("1 cancellation");
        assertThat(till.locator(".waiting")).isVisible();
        button(till, "Sign out").click();
        assertThat(till.getByRole(AriaRole.DIALOG)).containsText("1 cancellation is not confirmed yet");
        till.keyboard().press("Escape");

        line = Line.OPEN;

        assertThat(undelivered).isHidden();
        sales().body("sales.find { it.spent.amount == 60 }.refunded.amount", equalTo(60));
    }

    private void showsWhatAnotherTabHasCancelled() {
        charge("70", Line.OPEN);
        assertThat(title()).hasText("Paid");
        try (Page other = open("en", ColorScheme.LIGHT, DESKTOP)) {
            other.route(Pattern.compile("/sales"), Route::abort);
            other.navigate("/till");
            button(other, "Cancel the sale").click();

            assertThat(answer()).containsText("Cancelled 70 ");
        }
    }

    private void refundsAPartOnceAfterALostAnswer() {
        till.locator(".sales li").last().getByRole(AriaRole.BUTTON).click();
        till.getByLabel("Refund").fill("30");
        line = Line.LOSES_ANSWER;
        button(till, "Undo the sale").click();
        assertThat(title()).hasText("No answer yet");

        line = Line.OPEN;

        assertThat(answer()).containsText("Refunded 30 %1$s 2 %1$s taken back".formatted(points));
        sales().body("totals.refunds", equalTo(1));
    }

    private void namesTheRefundInTheWallet() {
        office.navigate("/#/wallets/" + hanako);
        Locator history = office.locator(".rows[data-part=history]");

        assertThat(history).containsText("refund of a sale at " + points + " bakery");
        assertThat(history).containsText("Earning · Café");
        assertThat(history).not().containsText(Pattern.compile("shop:|[0-9a-f]{32}"));

        office.getByText("Received", new Page.GetByTextOptions().setExact(true)).click();
        assertThat(history).containsText("earning at " + points + " bakery (by Café");
        assertThat(history).not().containsText(Pattern.compile("shop:|[0-9a-f]{32}|1 more"));

        history.getByText("refund of a sale").first().click();
        assertThat(office.locator("main")).containsText(Pattern.compile("Full memo.* shop:"));
    }

    private void closesTheDay() {
        assertThat(till.locator(".day .net .sum")).hasText("150 " + points);
        assertThat(till.locator(".totals dd")).hasText(new String[] {"180", "30", "8", "2"});
        Locator hour = till.getByLabel("Hour at which the day begins");
        hour.selectOption("from 5:00");
        Assertions.assertThat(till.waitForResponse(Pattern.compile("dayBegins=5"), till::reload)
                        .status())
                .isEqualTo(200);
        assertThat(hour).hasValue("5");
        // The wallet's clock is far from this ledger's, so a waiting sale is listed at the end of the asset's day.
        hour.selectOption("from 9:00");
        narrow(till);
        Chromium.requireAccessible(till);
    }

    private void showsTheCardUntilItIsLost() {
        Page phone = open("ja", ColorScheme.DARK, PHONE);
        List<String> sent = new ArrayList<>();
        phone.onRequest(request -> sent.add(request.url() + request.headers()));
        // The browser does not trust the certificate of the public address.
        Assertions.assertThat(link).startsWith("https://");
        phone.navigate(link.substring(link.indexOf("/card#")));
        assertThat(phone.locator(".pass .sum")).hasText("856 " + points);
        assertThat(phone.locator(".pass code")).hasText(cards.getFirst());
        assertThat(phone.locator(".visits")).containsText("返還 · " + points + " bakery");
        assertThat(phone.locator(".visits")).containsText("ポイント付与 · " + points + " bakery");
        Chromium.requireAccessible(phone);
        Chromium.shoot(phone, "card-ja-phone");
        String secret = link.substring(link.indexOf('#') + 1);
        Assertions.assertThat(sent).isNotEmpty().noneMatch(request -> request.contains(secret));

        office.navigate("/#/wallets/" + hanako + "/cards");
        button(office, "Replace a lost card").click();
        office.getByRole(AriaRole.DIALOG).getByText("Replace a lost card").click();
        String fresh = office.locator(".new-card code").innerText();

        link(phone, "English").click();
        assertThat(phone.getByRole(AriaRole.ALERT)).containsText("no longer valid");
        cards.replaceAll(_ -> fresh);
        scan();
        assertThat(till.locator(".entry .sum")).hasText("856 " + points);
    }

    private void movesThePointsOfALostKey() {
        button(office, "Done").click();
        office.navigate("/#/assets/" + points + "/reclaim");
        office.getByLabel("From account").fill(WalletSteps.address(hanako));
        office.getByLabel("To account").fill(WalletSteps.address(bakery));
        office.getByLabel("The key is lost").check();
        button(office, "Review").click();
        button(office, "Confirm").click();

        assertThat(office.locator("#said")).hasText("The account is frozen, and 856 " + points + " have moved.");
    }

    private void letsAnEnrollerReplaceALostCard() {
        button(office, "Sign out").click();
        enterKey(
                office,
                given().contentType(ContentType.JSON)
                        .body(Map.of("name", "desk", "role", "enroller"))
                        .post("/keys")
                        .path("secret"));
        Map<String, String> taro = Map.of("label", "Taro", "reference", "at the desk");
        String wallet = "/wallets/"
                + given().contentType(ContentType.JSON)
                        .body(taro)
                        .post("/wallets?customer=true")
                        .path("id");
        given().post(wallet + "/cards").then().statusCode(201);
        given().post(wallet + "/enrollers").then().statusCode(204);
        office.locator("#customer-label").fill("Taro");
        office.locator("#customer-reference").fill("at the desk");
        office.getByLabel("has lost a card").check();
        button(office, "Create the card").click();

        till.keyboard().type(office.locator(".new-card code").innerText() + "\n");
        given().get(wallet + "/cards").then().body("cards[1].revokedAtMillis", notNullValue());
        assertThat(till.locator(".entry .sum")).hasText("0 " + points);
    }

    private void charge(String quantity, Line then) {
        scan();
        line = then;
        enter(quantity);
    }

    private void enter(String quantity) {
        till.getByLabel("Spend").fill(quantity);
        button(till, "Charge " + quantity + " " + points).click();
    }

    private void scan() {
        String card = cards.get(scans++ % 2);
        till.keyboard().type(card + "\n");
        assertThat(till.locator(".entry .hint")).containsText(card.substring(card.length() - 4));
    }

    private void carry(Route route) {
        boolean orders = isOrder(route.request());
        if (line == Line.DOWN) {
            route.abort();
        } else if (line == Line.LOSES_ANSWER && orders) {
            Assertions.assertThat(route.fetch().status()).isEqualTo(202);
            line = Line.DOWN;
            route.abort();
        } else if (line == Line.STANDSTILL && orders) {
            route.fulfill(new Route.FulfillOptions()
                    .setStatus(503)
                    .setBody("{\"code\":\"standstill\",\"detail\":\"the network makes no blocks\"}"));
        } else if (line == Line.ORDER_PAID && orders) {
            route.fulfill(new Route.FulfillOptions()
                    .setStatus(409)
                    .setBody("{\"code\":\"order-paid\",\"detail\":\"do not charge this sale again\"}"));
        } else if (line == Line.RESTORED && route.request().url().endsWith("/refunds")) {
            route.fulfill(new Route.FulfillOptions().setStatus(404).setBody("{\"code\":\"unknown-order\"}"));
        } else if (line == Line.REFUSES && orders) {
            LostAnswerPageTest.answering(refusal).accept(route);
        } else if (line == Line.IMPATIENT) {
            Map<String, String> headers = new HashMap<>(route.request().headers());
            headers.remove("prefer");
            route.resume(new Route.ResumeOptions().setHeaders(headers));
        } else {
            route.resume();
        }
    }

    private static void enterKey(Page page, String key) {
        page.getByLabel("API key", new Page.GetByLabelOptions().setExact(true)).fill(key);
        page.keyboard().press("Enter");
    }

    private ValidatableResponse sales() {
        return when().get("/sales?shop=" + bakery + "&asset=" + points).then();
    }

    private Locator newestSale() {
        return till.locator(".sales li").first();
    }

    private Locator answer() {
        return till.locator(".answer");
    }

    private Locator title() {
        return answer().locator("h2");
    }
}
