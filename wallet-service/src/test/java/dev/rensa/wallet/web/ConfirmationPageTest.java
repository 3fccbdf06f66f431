package dev.rensa.wallet.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.when;
import static org.hamcrest.Matchers.hasSize;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import dev.rensa.fixture.Patience;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.mnemonic.AccountPath;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.wallet.fixture.AssetSteps;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.Rounds;
import dev.rensa.wallet.fixture.WalletSteps;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.received.ReceivedStore;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import jakarta.inject.Inject;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The page names a limit, an approval or a doubt before it asks for a confirmation. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class ConfirmationPageTest extends PageTestBase {

    private static final long COIN = 100_000_000;
    private static final String RECIPIENT = new Address("rns", PublicKey.fromHex("22".repeat(32))).toString();

    @Inject
    ReceivedStore received;

    @Test
    void shouldPromiseNoApprovalForAPaymentAboveTheLimit() {
        Page page = visit(limited("Thrifty", Map.of("maxTransfer", 2 * COIN, "approvalAbove", 5 * COIN)), "send");

        part(page, "recipient").fill(RECIPIENT);
        part(page, "amount").fill("6");
        part(page, "amount").press("Enter");

        assertThat(page.locator("main form")).containsText("more than the wallet's limit of 2 RNS");
        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);
    }

    @Test
    void shouldAnnounceTheApprovalOfAHold() {
        Page page = visit(limited("Careful guest", Map.of("approvalAbove", COIN)), "holds/reserve");

        part(page, "recipient").fill(RECIPIENT);
        part(page, "amount").fill("3");
        part(page, "amount").press("Enter");

        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("until another person approves");
        assertThat(button(page, "Request approval")).isVisible();
    }

    @Test
    void shouldMarkTheLinesOfAPayoutThatNeedAnApprovalOrTheUnitOfTheirFee() {
        Page page = visit(limited("Careful payroll", Map.of("approvalAbove", 2 * COIN)), "payouts");

        part(page, "text").fill("recipient;coins;fee\n%s;1;\n%1$s;3;\n%1$s;1;5".formatted(RECIPIENT));

        assertThat(part(page, "lines").locator(".wrong"))
                .containsText(
                        new String[] {"More than 2 RNS needs another person's", "the fee 5 can count coins or mon"});
    }

    @Test
    void shouldAskForTheUnitOfAColumnNamedAmount() {
        String wallet = limited("Unit payroll", Map.of());
        Page page = visit(wallet, "payouts");

        part(page, "text").fill("recipient,amount\n" + RECIPIENT + ",5");

        assertThat(part(page, "lines").locator(".wrong")).containsText("5 can count coins or mon");
        button(page, "Review").click();
        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);
    }

    @Test
    void shouldListThePaymentsOfImportedWordsThatAnotherServiceHasMade() {
        String words = Mnemonic.generate(new SecureRandom(), 12).words();
        PrivateKey key = AccountPath.derive(Mnemonic.parse(words).toSeed(""), 0);
        String gift = given().contentType(ContentType.JSON)
                .body(Map.of("address", new Address("rns", key.publicKey()).toString(), "coins", "10"))
                .post("/faucet")
                .path("id");
        AssetSteps.mineUntil(chain, "/transfers/" + gift, "state", "final");
        chain.mineExactly(List.of(TransferBody.of(
                        Genesis.networkId(chain.network()),
                        key.publicKey(),
                        0,
                        Address.parse(RECIPIENT, "rns").key(),
                        Amount.ofCoins(3))
                .withMemo("paid elsewhere")
                .sign(key, chain.network(), new byte[32])));
        chain.mine(FakeNetwork.CONFIRMATIONS);
        WalletSteps.awaitBooks("faucet", chain);
        String wallet = given().contentType(ContentType.JSON)
                .body(Map.of("label", "Former words", "mnemonic", words))
                .post("/wallets")
                .path("id");
        WalletSteps.awaitBooks(wallet, chain);

        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        page.navigate("/#/wallets/" + wallet);

        assertThat(part(page, "history").locator("li").filter(new Locator.FilterOptions().setHasText("paid elsewhere")))
                .containsText("−3 RNS");
    }

    @Test
    void shouldNameTheLineOfAMistypedAllowedRecipient() {
        Page page = visit(WalletSteps.wallet("Mistyped supplier"), "settings");

        page.locator("#policy-recipients").fill(RECIPIENT + "\n" + RECIPIENT.replaceFirst("rns1p", "rns1P"));
        button(page, "Save").last().click();

        assertThat(part(page, "policyError")).containsText("line 2: The address is not valid");
    }

    @Test
    void shouldLeadToTheHoldOfASecondAccount() {
        String wallet = WalletSteps.wallet("Two purses");
        String second = when().post("/wallets/" + wallet + "/accounts").path("address");
        chain.fund(Address.parse(second, "rns").key(), COIN);
        AssetSteps.mineUntil(chain, "/wallets/" + wallet, "balance", (int) COIN);
        String hold = given().contentType(ContentType.JSON)
                .header("Idempotency-Key", "deposit")
                .body(Map.of("account", 1, "recipient", RECIPIENT, "coins", "0.5", "seconds", 3600))
                .post("/wallets/" + wallet + "/holds")
                .path("id");
        AssetSteps.mineUntil(chain, "/transfers/" + hold, "state", "final");
        WalletSteps.awaitBooks(wallet, chain);
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        page.navigate("/#/wallets/" + wallet);

        part(page, "held").click();

        assertThat(part(page, "list")).containsText("0.5");
    }

    @Test
    void shouldSayThatAnUnansweredAttemptHasCreatedTheWallet() {
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        page.route("**/wallets", route -> {
            route.fetch();
            route.abort();
        });
        page.navigate("/#/new");
        part(page, "label").fill("Unanswered");
        part(page, "submit").click();
        assertThat(part(page, "error")).containsText("did not respond");
        expectConsoleError("ERR_FAILED");
        page.unroute("**/wallets");

        part(page, "submit").click();

        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("recovery words were lost");
        WalletSteps.awaitBooks(when().get("/wallets?label=Unanswered").path("wallets[0].id"), chain);
        button(page, "Open the wallet").click();
        assertThat(heading(page)).containsText("Unanswered");
        when().get("/wallets?label=Unanswered").then().body("wallets", hasSize(1));
    }

    @Test
    void shouldShowANoticeUntilTheAccountsOfImportedWordsAreFound() {
        String wallet = WalletSteps.wallet("Restored words");
        WalletSteps.awaitBooks(wallet, chain);
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        page.navigate("/#/wallets/" + wallet);

        // The search can end before the page has asked.
        Patience.until("the notice is shown", () -> {
            received.requestAccountSearch(new WalletId(wallet));
            page.reload();
            assertThat(heading(page)).containsText("Restored words");
            return part(page, "accountSearch").isVisible();
        });

        Rounds.await().until(() -> received.unsearchedWallets().isEmpty());
        assertThat(part(page, "accountSearch")).isHidden();
    }

    private String limited(String label, Map<String, Long> policy) {
        String wallet = WalletSteps.wallet(label);
        WalletSteps.fund(wallet, chain);
        given().contentType(ContentType.JSON)
                .body(policy)
                .put("/wallets/" + wallet + "/policy")
                .then()
                .statusCode(200);
        return wallet;
    }

    private static Page visit(String wallet, String view) {
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        page.navigate("/#/wallets/" + wallet + "/" + view);
        return page;
    }

    private static Locator part(Page page, String name) {
        return page.locator("main [data-part=" + name + "]");
    }
}
