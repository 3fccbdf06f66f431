package dev.rensa.wallet.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.rensa.wallet.fixture.AssetSteps.carryOut;
import static dev.rensa.wallet.fixture.AssetSteps.move;
import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.when;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.notNullValue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import dev.rensa.protocol.address.Address;
import dev.rensa.wallet.fixture.AssetSteps;
import dev.rensa.wallet.fixture.Chromium;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.GuardedSettings;
import dev.rensa.wallet.fixture.Rounds;
import dev.rensa.wallet.fixture.WalletSteps;
import dev.rensa.wallet.shop.customer.Customers;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.transfer.recovery.RestoreReview;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import io.restassured.http.ContentType;
import io.restassured.path.json.JsonPath;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What desk, office, till and card say and store when something unusual happens. The browser is in Tokyo. */
@QuarkusTest
@WithTestResource(FakeNetwork.class)
@WithTestResource(GuardedSettings.class)
class ShopPageTest extends PageTestBase {

    private static final String KEY_HEADER = "X-Rensa-Api-Key";

    private final String points = AssetSteps.freshSymbol();
    private final ScheduledExecutorService miner = Executors.newSingleThreadScheduledExecutor();
    private final List<Page> tills = new ArrayList<>();
    private String shop;
    private String tillKey;
    private JsonPath card;

    @Inject
    WalletDatabase database;

    @Inject
    RestoreReview review;

    @Inject
    Customers customers;

    @Override
    @BeforeEach
    void startBrowser() {
        RestAssured.replaceFiltersWith((request, response, next) -> {
            if (!request.getHeaders().hasHeaderWithName(KEY_HEADER)) {
                request.header(KEY_HEADER, GuardedSettings.ADMIN_KEY);
            }
            return next.next(request, response);
        });
        super.startBrowser();
    }

    @AfterEach
    void stopMining() {
        miner.close();
        // The tests share a browser, in which a till keeps its key.
        tills.stream().filter(till -> !till.isClosed()).forEach(till -> till.evaluate("localStorage.clear()"));
        RestAssured.replaceFiltersWith(List.of());
    }

    @Test
    void shouldStoreNobodyForALostCardWithAMistypedReference() {
        String key = key("enroller");
        String customer = enrolAtTheDesk(key, points + "-3001");
        Page desk = signIn(key, "/new/customer");

        signUp(desk, points + "-3010", true);

        assertThat(desk.locator("form [data-part=error]")).containsText("nothing was changed");
        withReference(points + "-3010").body("wallets", empty());
        signUp(desk, points + "ー３００１", true);
        assertThat(desk.locator("dialog.new-card")).isVisible();
        cardsOf(customer).body("cards[1].revokedAtMillis", notNullValue());
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldTakeAReferenceInEitherWidthForOneCustomer() {
        String wide = customer("４７１１００");
        Page office = signIn(GuardedSettings.ADMIN_KEY, "/new/customer");

        for (String typed : List.of("471100", "４７１１０１", "471101")) {
            signUp(office, typed, false);
            button(office, "Done").click();
            assertThat(office.locator("#customer-label")).isEmpty();
        }

        cardsOf(wide).body("cards", hasSize(1));
        cardsOf(withReference("471101").extract().path("wallets[0].id")).body("cards", hasSize(2));
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldTakeEveryDashForAHyphenAndRefuseAnotherCase() {
        String known = customer("12-AB");
        String withMark = customer("13ーAB");
        Page office = signIn(GuardedSettings.ADMIN_KEY, "/new/customer");

        for (String typed : List.of("１２ーＡＢ", "12―AB", "13-AB")) {
            signUp(office, typed, false);
            button(office, "Done").click();
            assertThat(office.locator("#customer-label")).isEmpty();
        }
        signUp(office, "12-ab", false);

        assertThat(office.locator("form [data-part=error]")).containsText("looks like 12-AB (Mio)");
        withReference("12-ab").body("wallets", empty());
        cardsOf(known).body("cards", hasSize(2));
        cardsOf(withMark).body("cards", hasSize(1));
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldNotChooseBetweenTwoCustomersWhoseReferencesLookAlike() {
        String plain = customer("14-AB");
        String wide = customer("１４－ＡＢ");
        Page office = signIn(GuardedSettings.ADMIN_KEY, "/new/customer");

        signUp(office, "１４ーＡＢ", false);
        assertThat(office.locator("form [data-part=error]")).containsText("looks like 14-AB and １４－ＡＢ");
        signUp(office, "１４－ＡＢ", false);

        assertThat(office.locator("dialog.new-card")).isVisible();
        cardsOf(plain).body("cards", empty());
        cardsOf(wide).body("cards", hasSize(1));
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldCreateNoSecondCustomerForOneWhomTheDeskMayNotServe() {
        customer("４７１１－２００");
        Page desk = signIn(key("enroller"), "/new/customer");

        for (String typed : List.of("４７１１－２００", "4711-200", "４７１１ー２００")) {
            desk.reload();
            signUp(desk, typed, false);

            assertThat(desk.locator("form [data-part=error]")).containsText("no enroller has created");
        }

        withReference("4711-200").body("wallets", empty());
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldBringBackALostCustomerWhoseReferenceIsFullWidth() {
        openTheShop(true);
        String lost = new Address("rns", customers.keyOf("４７１１３００", Customers.Origin.ADMINISTRATOR)).toString();
        carryOut(shop, chain, move("issue", "30", points, lost));
        database.update("INSERT INTO restore_review (id, cause, lost_from, lost_until, compared, confirmed_at)"
                + " VALUES (1, 'restore', 1000, 2000, 1, 3000)");
        try {
            review.refresh();
            Page office = signIn(GuardedSettings.ADMIN_KEY, "/new/customer");

            signUp(office, "4711300", false);
            office.locator("dialog[open] [data-part=yes]").click();

            assertThat(office.locator("dialog.new-card")).isVisible();
            withReference("４７１１３００").body("wallets[0].address", equalTo(lost));
            withReference("4711300").body("wallets", empty());
        } finally {
            database.update("DELETE FROM restore_review");
            review.refresh();
        }
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldNotFindAStoredCustomerInPlaceOfALostOneOfTheOtherWidth() {
        openTheShop(true);
        customer("4711400");
        String lost = new Address("rns", customers.keyOf("４７１１４００", Customers.Origin.ADMINISTRATOR)).toString();
        carryOut(shop, chain, move("issue", "30", points, lost));
        database.update("INSERT INTO restore_review (id, cause, lost_from, lost_until, compared, confirmed_at)"
                + " VALUES (1, 'restore', 1000, 2000, 1, 3000)");
        try {
            review.refresh();

            given().queryParams("reference", "４７１１４００", "anyWidth", true)
                    .get("/wallets")
                    .then()
                    .body("wallets", empty());
        } finally {
            database.update("DELETE FROM restore_review");
            review.refresh();
        }
    }

    @Test
    void shouldFinishOneSignUpWithOneValidCardAfterLostAnswersAndAReload() {
        Page desk = signIn(key("enroller"), "/new/customer");
        loseOneAnswer(desk, "customer=true");
        loseOneAnswer(desk, "/cards");
        desk.locator("#customer-label").fill("Lost " + points);
        button(desk, "Create the card").click();
        assertThat(desk.locator("form [data-part=error]")).not().isEmpty();

        desk.reload();
        assertThat(desk.locator("[data-part=unfinished]")).containsText("The sign-up of Lost " + points);
        button(desk, "Create the card").click();
        assertThat(desk.locator("form [data-part=error]")).not().isEmpty();
        button(desk, "Create the card").click();
        button(desk, "Revoke and replace").click();

        assertThat(desk.locator("dialog.new-card")).isVisible();
        ValidatableResponse named =
                given().queryParam("label", "Lost " + points).get("/wallets").then();
        String customer = named.body("wallets", hasSize(1)).extract().path("wallets[0].id");
        cardsOf(customer).body("cards.findAll { !it.revokedAtMillis }", hasSize(1));
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldKeepOneValidKeyAfterALostAnswer() {
        Page office = signIn(GuardedSettings.ADMIN_KEY, "/keys");
        loseOneAnswer(office, "/keys");
        office.getByLabel("Key name").fill(points);
        office.getByLabel("Key name").press("Enter");
        assertThat(office.getByText("did not respond")).isVisible();

        office.getByLabel("Key name").press("Enter");
        button(office, "Revoke and replace").click();

        assertThat(office.locator("dialog [data-part=secret]")).isVisible();
        String valid = "keys.findAll { it.name == '" + points + "' && !it.revokedAtMillis }";
        when().get("/keys").then().body(valid, hasSize(1));
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldAddOneAccountAfterALostAnswer() {
        String wallet = "/wallets/" + WalletSteps.wallet(points);
        Page office = signIn(GuardedSettings.ADMIN_KEY, wallet + "/settings");
        loseOneAnswer(office, "/accounts");
        button(office, "Add an account").click();
        assertThat(office.locator("[data-part=accountsError]")).not().isEmpty();

        button(office, "Add an account").click();

        assertThat(office.locator("#said")).hasText("Account added.");
        when().get(wallet).then().body("accounts", hasSize(2));
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldLetAnAdministratorReplaceTheCardOfACustomerOfTheDesk() {
        String customer = enrolAtTheDesk(key("enroller"), points);
        Page office = signIn(GuardedSettings.ADMIN_KEY, "/new/customer");

        signUp(office, points, true);

        assertThat(office.locator("dialog.new-card")).isVisible();
        cardsOf(customer).body("cards[1].revokedAtMillis", notNullValue());
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldEraseACustomerAfterAWarningButNoShop() {
        openTheShop(true);
        Page office = signIn(GuardedSettings.ADMIN_KEY, "/wallets/" + card.getString("walletId") + "/settings");

        button(office, "Erase").click();
        Locator dialog = office.getByRole(AriaRole.DIALOG);
        assertThat(dialog).containsText("1 card stops working immediately. The wallet still has 100 " + points);
        dialog.locator("[data-part=yes]").click();

        assertThat(heading(office)).containsText("erased-");
        cardsOf(card.getString("walletId")).body("cards[0].revokedAtMillis", notNullValue());
        trial("import", "{'asset':'%s','withoutWallet':['%1$s'],'lines':[]}".formatted(points))
                .body("erased.reference", equalTo(List.of(points)));

        office.navigate("/#/wallets/" + shop + "/settings");
        assertThat(office.locator("#settings-label")).hasValue("Shop of " + points);
        button(office, "Erase").click();
        dialog.locator("[data-part=yes]").click();

        assertThat(office.locator("[data-part=eraseError]")).containsText("is a shop");
        Chromium.requireAccessible(office);
        when().get("/wallets/" + shop).then().body("label", equalTo("Shop of " + points));
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldPromiseAnErasedCustomerNothingAndWarnBeforeANewCard() {
        String erased = customer(points);
        String link = when().post("/wallets/" + erased + "/cards").path("link");
        when().delete("/wallets/" + erased + "/name").then().statusCode(200);
        Page phone = open("ja", ColorScheme.LIGHT, PHONE);
        phone.navigate("/" + link);
        assertThat(phone.getByRole(AriaRole.ALERT)).hasText("このカードは無効になりました。お店にお問い合わせください。");
        Page office = signIn(GuardedSettings.ADMIN_KEY, "/wallets/" + erased + "/cards");

        button(office, "New card").click();

        assertThat(office.getByRole(AriaRole.DIALOG)).containsText("Create a card for an erased customer?");
        cardsOf(erased).body("cards", hasSize(1));
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldKeepTheAccountOfAnErasedCustomerOnlyInTheImportThatHasPaidIt() {
        openTheShop(true);
        String stays = customer(points + "-1");
        String leaves = customer(points + "-2");
        String line = "{'recipient':'%s','quantity':'7'}";
        String body = "{'asset':'" + points + "',%s,'lines':[" + line + "," + line + "]}";
        json(body.formatted("'kind':'issue'", WalletSteps.address(stays), WalletSteps.address(leaves)))
                .header("Idempotency-Key", "first")
                .post("/wallets/" + shop + "/payouts")
                .then()
                .statusCode(202);
        for (String erased : List.of(leaves, customer(points + "-3"))) {
            when().delete("/wallets/" + erased + "/name").then().statusCode(200);
        }
        String table =
                body.formatted("'withoutWallet':['" + points + "-2','" + points + "-3']", points + "-1", points + "-2");

        trial("second", table)
                .body("erased.reference", equalTo(List.of(points + "-2", points + "-3")))
                .body("erased.findAll { it.address }", empty());
        enrolAtTheDesk(key("enroller"), points + "-2");
        trial("first", table)
                .body("repeated", equalTo(true))
                .body("erased[0].address", equalTo(WalletSteps.address(leaves)));
    }

    @Test
    void shouldStopAnImportAtAnotherSpellingOfAStoredAnErasedOrAListedCustomer() {
        openTheShop(true);
        customer("881001");
        customer("８８１００３");
        for (String erased : List.of(customer("881002"), customer("８８１００５"))) {
            when().delete("/wallets/" + erased + "/name").then().statusCode(200);
        }
        customer("881005");
        String table = "{'asset':'" + points + "','withoutWallet':[%s]}";

        trial("wide", table.formatted("'８８１００１','８８１００２','881003','881004','８８１００４','881006'"))
                .body("ambiguous.other", equalTo(List.of("881001", "881002", "８８１００３", "８８１００４", "881004")));
        trial("both", table.formatted("'８８１００５'"))
                .body("ambiguous", empty())
                .body("erased.reference", equalTo(List.of("８８１００５")));
    }

    @Test
    void shouldPromiseNoTimeInAStandstill() {
        String standstill = "{\"standstill\":{},\"obstacles\":[{\"code\":\"standstill\"}]}";
        Page office = signIn(GuardedSettings.ADMIN_KEY, "/wallets/" + WalletSteps.wallet(points) + "/send");
        assertThat(office.locator("[data-part=costTime]")).containsText("about");

        office.route("**/status", route -> {
            var answer = route.fetch();
            // The later of two equal fields counts.
            String body = answer.text().strip().replaceFirst("}$", "," + standstill.substring(1));
            route.fulfill(new Route.FulfillOptions().setResponse(answer).setBody(body));
        });
        office.reload();

        assertThat(office.locator("[data-obstacle=standstill]")).isVisible();
        assertThat(office.locator("[data-part=costTime]")).hasText("unknown: the network makes no blocks");
        office.unrouteAll();
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldOfferASpenderOnlyWhatItsRoleCanDo() {
        String wallet = WalletSteps.wallet(points);
        Page page = signIn(key("spender"), "/wallets/" + wallet + "/settings");

        assertThat(button(page, "Add an account")).isVisible();
        assertThat(page.locator("[data-part=erase]")).isHidden();
        assertThat(page.locator("#policy-transfer")).not().isEditable();
        assertThat(page.locator("[data-part=policy] button:visible")).hasCount(0);
        assertThat(page.locator("[data-part=policy]")).containsText("Only an administrator can change");
        assertThat(link(page, "Administration")).isHidden();

        page.navigate("/#/keys");
        assertThat(page.locator("main")).containsText("Your role does not allow this.");
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldOfferAReaderNothingThatChangesAnything() {
        openTheShop(true);
        WalletSteps.wantApproval(shop);
        requestApproval("for the reader", GuardedSettings.ADMIN_KEY);
        Page page = signIn(key("reader"), "/");
        String wallet = "/wallets/" + shop;

        Map.of(
                        "/",
                        "Wallets",
                        wallet + "/settings",
                        "Settings",
                        wallet + "/cards",
                        "Cards",
                        "/approvals",
                        "Approvals",
                        "/assets",
                        "Assets",
                        "/contacts",
                        "Address book",
                        "/vault",
                        "Vault")
                .forEach((path, title) -> {
                    page.navigate("/#" + path);
                    assertThat(heading(page)).containsText(title);
                    assertThat(page.locator("main :is(button, a.button):visible")
                                    .filter(new Locator.FilterOptions()
                                            .setHasNotText(Pattern.compile("Next|Show|test coins"))))
                            .hasCount(0);
                });
        page.navigate("/#" + wallet);
        assertThat(link(page, "Receive")).isVisible();
        assertThat(link(page, "Send")).isHidden();
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldShowASpenderWhoHasRefusedOneRequestAndApprovedAnother() {
        openTheShop(true);
        WalletSteps.wantApproval(shop);
        String spender = key("spender");
        String approver = key("approver");
        String refused = requestApproval("too dear", spender);
        String approved = requestApproval("agreed", spender);
        Page page = signIn(spender, "/approvals");
        assertThat(button(page, "Withdraw")).hasCount(2);
        assertThat(link(page, "Add an approver")).hasCount(0);

        given().header(KEY_HEADER, approver).post("/approvals/" + refused + "/refuse");
        String transfer = given().header(KEY_HEADER, approver)
                .post("/approvals/" + approved + "/approve")
                .path("transferId");

        page.navigate("/#/wallets/" + shop);
        assertThat(heading(page)).containsText("Shop of " + points);
        assertThat(page.locator("[data-part=ended] li")).containsText("refused by approver " + points);
        page.navigate("/#/transfers/" + transfer);
        assertThat(page.locator(".facts")).containsText("Requested byspender " + points);
        assertThat(page.locator(".facts")).containsText("Approved byapprover " + points);
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldShowTheDebtOfACardThatNewPointsPay() {
        openTheShop(true);
        sell("earns", "'earnQuantity':'95'");
        sell("spends", "'quantity':'195'");
        undoAsOwner("earns");
        Page till = openTheTill();

        till.keyboard().type(card.getString("code") + "\n");
        assertThat(till.locator(".entry")).containsText("The card owes 95 " + points);
        till.locator("#till-earn").fill("30");
        button(till, "Give 30 " + points).click();

        assertThat(till.locator(".answer")).containsText("The card owed 95 " + points);
        Page phone = open("ja", ColorScheme.LIGHT, PHONE);
        phone.navigate("/" + card.getString("link"));
        assertThat(phone.locator(".pass")).containsText("65 " + points + " の未回収分");
        Chromium.requireAccessible(phone);
        button(till, "Next customer").click();
    }

    @Test
    void shouldNotPromiseToTakeBackPointsNorCallAnEarlierRefundNew() {
        openTheShop(false);
        sell("lunch", "'quantity':'20','earnQuantity':'2'");
        Page till = openTheTill();
        till.locator(".sales li").getByRole(AriaRole.BUTTON).click();
        assertThat(till.locator(".entry")).containsText("The customer keeps them");
        undoAsOwner("lunch");

        button(till, "Undo the sale").click();

        assertThat(till.locator(".answer h2")).hasText("Already refunded");
        button(till, "Next customer").click();
    }

    @Test
    void shouldChargeNothingIfASaleArrivesAfterItsCancellationAndTheTabIsClosed() {
        openTheShop(true);
        Page till = openTheTill();
        CompletableFuture<String> delayed = new CompletableFuture<>();
        till.route("**/sales", route -> {
            delayed.complete(route.request().postData());
            route.abort();
        });
        till.keyboard().type(card.getString("code") + "\n");
        till.getByLabel("Spend").fill("40");
        button(till, "Charge 40 " + points).click();
        assertThat(till.locator(".answer h2")).hasText("No answer yet");
        till.waitForResponse("**/refunds", () -> button(till, "Cancel the sale").click());
        till.evaluate("localStorage.clear()");
        till.close();

        json(delayed.join()).header(KEY_HEADER, tillKey).post("/sales").then().body("code", equalTo("order-cancelled"));
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldWarnOfACancellationOfAnotherTabAndSendIt() {
        openTheShop(true);
        Page first = openTheTill();
        Page second = open("en", ColorScheme.LIGHT, DESKTOP);
        tills.add(second);
        second.navigate("/till");
        assertThat(second.locator(".waiting")).isVisible();
        second.route("**/refunds", Route::abort);
        first.route(Pattern.compile("/sales/"), Route::abort);
        first.route("**/sales", route -> {
            route.fetch();
            route.abort();
        });
        first.keyboard().type(card.getString("code") + "\n");
        first.getByLabel("Spend").fill("40");
        button(first, "Charge 40 " + points).click();
        assertThat(first.locator(".answer h2")).hasText("No answer yet");
        button(first, "Cancel the sale").click();
        assertThat(first.locator("[data-part=undelivered]")).isVisible();
        first.close();

        button(second, "Sign out").click();
        assertThat(second.getByRole(AriaRole.DIALOG)).containsText("1 cancellation is not confirmed yet");
        second.keyboard().press("Escape");
        assertThat(second.locator("[data-part=undelivered]")).isVisible();
        second.unroute("**/refunds");

        assertThat(second.locator("[data-part=undelivered]")).isHidden();
        when().get("/sales?shop=" + shop + "&asset=" + points).then().body("sales[0].refunded.amount", equalTo(40));
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldWarnOfAnUnsentRefundBeforeTheTillSignsOut() {
        openTheShop(true);
        sell("lunch", "'quantity':'20'");
        Page till = openTheTill();
        till.route("**/refunds", Route::abort);
        till.locator(".sales li").getByRole(AriaRole.BUTTON).click();
        button(till, "Undo the sale").click();
        assertThat(till.locator(".answer h2")).hasText("No answer yet");

        button(till, "Sign out").click();

        assertThat(till.getByRole(AriaRole.DIALOG)).containsText("1 sale or refund has no confirmed result");
        till.keyboard().press("Escape");
        till.unroute("**/refunds");
        button(till, "Next customer").click();
        expectConsoleError("Failed to load resource");
    }

    @Test
    void shouldExplainTheDateAndTheTotalsOfADay() {
        openTheShop(true);
        sell("lunch", "'quantity':'20'");
        undoAsOwner("lunch");
        Page till = openTheTill();
        assertThat(till.locator("[data-part=zone]")).containsText(Pattern.compile("12:00.AM.*12:00.AM.*Asia/Tokyo"));
        assertThat(till.locator("[data-part=otherRefunds]")).isHidden();
        assertThat(till.locator("[data-part=recovering]")).isHidden();

        // A later day has the refund in its totals, but does not list the sale.
        changeDays(till, day -> day.replaceFirst("\"sales\":\\[.*]", "\"sales\":[],\"recovering\":true"));

        assertThat(till.locator("[data-part=otherRefunds]")).isVisible();
        assertThat(till.locator("[data-part=recovering]")).isVisible();
        Chromium.requireAccessible(till);
    }

    @Test
    void shouldCountDaysInTheZoneOfTheTill() {
        // The ledger's time is a morning in Tokyo, and still the day before for the asset. Other tests move it by days.
        openTheShop(true, -600);
        sell("night", "'quantity':'20'");
        Page till = openTheTill();
        Locator date = till.locator("input[data-part=day]");
        Locator span = till.locator("[data-part=zone]");

        assertThat(date)
                .hasValue(LocalDate.ofInstant(Instant.ofEpochMilli(chain.timeMillis()), ZoneId.of("Asia/Tokyo"))
                        .toString());
        assertThat(till.locator(".sales li")).containsText("night");

        date.fill("2025-12-30");
        assertThat(span).containsText(Pattern.compile("Dec 30, 2025, 12:00.AM to Dec 31, 2025, 12:00.AM .Asia/Tokyo"));
        assertThat(till.locator(".sales li")).hasCount(0);
        till.locator("[data-part=hour]").selectOption("22");
        assertThat(span).containsText(Pattern.compile("Dec 30, 2025, 10:00.PM to Dec 31, 2025, 10:00.PM"));
    }

    @Test
    void shouldBeginTheDayAtMidnightAlsoInSummerTime() {
        openTheShop(true);
        Page till = openTheTill("Europe/Berlin");
        Locator span = till.locator("[data-part=zone]");

        till.locator("input[data-part=day]").fill("2025-07-01");
        assertThat(span).containsText(Pattern.compile("Jul 1, 2025, 12:00.AM to Jul 2, 2025, 12:00.AM"));
        till.locator("input[data-part=day]").fill("2025-10-26");
        assertThat(span).containsText(Pattern.compile("Oct 26, 2025, 12:00.AM to Oct 27, 2025, 12:00.AM"));
    }

    @Test
    void shouldOfferOnlyHoursAtWhichADayCanBeginInAZoneWithHalfHours() {
        openTheShop(true);
        Page till = openTheTill("Asia/Kolkata");

        till.locator("input[data-part=day]").fill("2025-07-01");

        assertThat(till.locator("[data-part=zone]"))
                .containsText(Pattern.compile("Jul 1, 2025, 12:30.AM to Jul 2, 2025, 12:30.AM"));
        assertThat(till.locator("[data-part=hour] option:checked")).hasText("from 0:30");
    }

    @Test
    void shouldGiveOneInstructionWhileNoNodeAnswers() {
        openTheShop(true);
        Page till = openTheTill();
        till.route(
                "**/sales",
                route -> route.fulfill(new Route.FulfillOptions()
                        .setStatus(503)
                        .setBody("{\"code\":\"no-node\",\"detail\":\"http://node-1 is down: try again\"}")));
        till.keyboard().type(card.getString("code") + "\n");
        till.getByLabel("Spend").fill("5");
        button(till, "Charge 5 " + points).click();

        assertThat(till.locator(".answer")).containsText("Do not enter it again");
        assertThat(till.locator(".answer .cause")).hasText("The wallet cannot reach the network at the moment.");

        till.unroute("**/sales");
        assertThat(till.locator(".answer h2")).hasText("Paid");
        button(till, "Next customer").click();
        expectConsoleError("Failed to load resource");
    }

    /** The next POST to such a URL arrives, but its answer does not. */
    private static void loseOneAnswer(Page page, String end) {
        AtomicBoolean isLost = new AtomicBoolean();
        page.route(url -> url.endsWith(end), route -> {
            if (route.request().method().equals("POST") && !isLost.getAndSet(true)) {
                route.fetch();
                route.abort();
            } else {
                route.resume();
            }
        });
    }

    private static void changeDays(Page till, UnaryOperator<String> change) {
        till.route(Pattern.compile("/sales\\?"), route -> {
            var answer = route.fetch();
            route.fulfill(new Route.FulfillOptions().setResponse(answer).setBody(change.apply(answer.text())));
        });
        till.reload();
    }

    /** A shop that issues its own points, whose days follow UTC, and a card with 100 of them. */
    private void openTheShop(boolean isControllable) {
        openTheShop(isControllable, 0);
    }

    private void openTheShop(boolean isControllable, int utcOffsetMinutes) {
        shop = WalletSteps.wallet("Shop of " + points);
        String customer = customer(points);
        chain.fund(Address.parse(WalletSteps.address(shop), "rns").key(), 500_000_000);
        AssetSteps.mineUntil(chain, "/wallets/" + shop, "balance", 500_000_000);
        carryOut(
                shop,
                chain,
                "{'kind':'define','definition':{'symbol':'%s','controllable':%s,'utcOffsetMinutes':%d},'validity':{'days':90}}"
                        .formatted(points, isControllable, utcOffsetMinutes),
                move("issue", "100", points, WalletSteps.address(customer)));
        card = when().post("/wallets/" + customer + "/cards").jsonPath();
        tillKey =
                json("{'name':'till %s','role':'till','shop':'%s','assets':[{'asset':'%1$s','maxCharge':'999','maxEarn':'999'}]}"
                                .formatted(points, shop))
                        .post("/keys")
                        .path("secret");
        Runnable mine = () -> {
            if (chain.mempoolSize() > 0) {
                chain.mine(FakeNetwork.CONFIRMATIONS);
            }
        };
        var _ = miner.scheduleWithFixedDelay(mine, 0, 20, TimeUnit.MILLISECONDS);
    }

    private Page openTheTill() {
        return openTheTill(Chromium.ZONE);
    }

    private Page openTheTill(String zone) {
        Page till = open("en", ColorScheme.LIGHT, DESKTOP, zone);
        tills.add(till);
        till.navigate("/till");
        enterKey(till, tillKey);
        assertThat(till.locator(".waiting")).isVisible();
        return till;
    }

    private void sell(String order, String amounts) {
        json("{'order':'%s','card':'%s',%s}".formatted(order, card.getString("code"), amounts))
                .header(KEY_HEADER, tillKey)
                .post("/sales")
                .then()
                .statusCode(202);
        Rounds.await().until(() -> {
            JsonPath sale = sale(order);
            return "final".equals(sale.getString("state")) && !"pending".equals(sale.getString("earnState"));
        });
    }

    private void undoAsOwner(String order) {
        json("{}").post("/sales/" + order + "/refunds?shop=" + shop).then().statusCode(202);
        Rounds.await().until(() -> "final".equals(sale(order).getString("refunds[0].state")));
    }

    private JsonPath sale(String order) {
        return when().get("/sales/" + order + "?shop=" + shop).jsonPath();
    }

    private ValidatableResponse trial(String key, String table) {
        return json(table)
                .header("Idempotency-Key", key)
                .post("/wallets/" + shop + "/trials/payouts")
                .then()
                .statusCode(200);
    }

    private String requestApproval(String memo, String key) {
        return json("{'recipient':'%s','coins':'2','memo':'%s'}"
                        .formatted(WalletSteps.address(customer(points + memo.length())), memo))
                .header(KEY_HEADER, key)
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .post("/wallets/" + shop + "/transfers")
                .then()
                .statusCode(202)
                .extract()
                .path("id");
    }

    private String key(String role) {
        return json("{'name':'%s %s','role':'%1$s'}".formatted(role, points))
                .post("/keys")
                .path("secret");
    }

    private static String customer(String reference) {
        return json("{'label':'Mio','reference':'%s'}".formatted(reference))
                .post("/wallets?customer=true")
                .path("id");
    }

    private static String enrolAtTheDesk(String key, String reference) {
        String id = json("{'label':'Mio','reference':'%s'}".formatted(reference))
                .header(KEY_HEADER, key)
                .post("/wallets")
                .path("id");
        when().post("/wallets/" + id + "/cards").then().statusCode(201);
        return id;
    }

    private static void signUp(Page page, String reference, boolean isLost) {
        page.locator("#customer-label").fill("Mio");
        page.locator("#customer-reference").fill(reference);
        page.getByLabel("has lost a card").setChecked(isLost);
        button(page, "Create the card").click();
    }

    private static Page signIn(String key, String path) {
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        page.navigate("/#" + path);
        enterKey(page, key);
        return page;
    }

    private static void enterKey(Page page, String key) {
        page.getByLabel("API key", new Page.GetByLabelOptions().setExact(true)).fill(key);
        page.keyboard().press("Enter");
    }

    private static ValidatableResponse withReference(String reference) {
        return given().queryParam("reference", reference).get("/wallets").then();
    }

    private static ValidatableResponse cardsOf(String wallet) {
        return when().get("/wallets/" + wallet + "/cards").then();
    }

    private static RequestSpecification json(String body) {
        return given().contentType(ContentType.JSON.withCharset(StandardCharsets.UTF_8))
                .body(body.replace('\'', '"'));
    }
}
