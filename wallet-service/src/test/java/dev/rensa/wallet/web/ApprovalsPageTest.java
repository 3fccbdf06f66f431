package dev.rensa.wallet.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.fixture.Chromium;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.WalletSteps;
import dev.rensa.wallet.key.Contact;
import dev.rensa.wallet.key.ContactStore;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.policy.ApprovalStore;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A request stays in sight while it can be paid, and then says how it has ended. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class ApprovalsPageTest extends PageTestBase {

    private static final String LANDLORD = new Address("rns", PublicKey.fromHex("22".repeat(32))).toString();

    @Inject
    ApprovalStore approvals;

    @Inject
    ContactStore contacts;

    @Test
    void shouldKeepAnApprovedRequestThatLacksCoinsUntilItIsRefused() {
        String wallet = WalletSteps.wallet("Tenant");
        request(wallet, "rent of May", Duration.ZERO);
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        page.navigate("/#/approvals");
        Locator card = page.locator(".card").filter(new Locator.FilterOptions().setHasText("rent of May"));
        decide(card, "approve", "Approve");
        assertThat(card.getByText("could not be sent")).isVisible();
        assertThat(page.locator("main [data-part=error]")).not().isEmpty();
        expectConsoleError("422");

        page.navigate("/#/wallets/" + wallet);
        assertThat(page.locator("[data-part=waiting] li")).containsText("approved, but not sent");

        page.navigate("/#/approvals");
        decide(card, "refuse", "Refuse");
        assertThat(card).isHidden();
        assertThat(ended(page, "rent of May")).containsText("refused by");
        Chromium.requireAccessible(page);
    }

    @Test
    void shouldSayWhoHasApprovedARequestWhenTheAnswerIsLost() {
        String id = request(WalletSteps.wallet("Lodger"), "rent of June", Duration.ZERO);
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        page.route("**/approve", route -> {
            approvals.approve(id, "key:owner", System.currentTimeMillis());
            approvals.linkTransfer(id, id.replace("-", ""));
            route.abort();
        });
        page.navigate("/#/approvals");

        decide(page.locator(".card").filter(new Locator.FilterOptions().setHasText("of June")), "approve", "Approve");

        assertThat(page.locator("main [data-part=error]")).containsText("owner has approved this request");
        assertThat(page.locator("[data-part=approved] li").first()).containsText("rent of June");
        assertThat(page.locator("[data-part=approved] li").first()).containsText("approved by owner");
        expectConsoleError("ERR_FAILED");
    }

    @Test
    void shouldNotVouchForANameThatTheRequesterCanHaveGiven() {
        contacts.put(
                new Contact("Landlord\u202e", Address.parse(LANDLORD, "rns").key(), "", false, 1));
        String id = request(WalletSteps.wallet("Renter"), "rent of July", Duration.ZERO);
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        page.navigate("/#/approvals");
        Locator card = page.locator(".card").filter(new Locator.FilterOptions().setHasText("rent of July"));

        assertThat(card).containsText("unconfirmed name “Landlord\\u{202e}”");
        card.locator("[data-part=approve]").click();
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("unconfirmed name “Landlord\\u{202e}”");
        approvals.refuse(id, "key:other", 0);
        contacts.remove("Landlord\u202e");
    }

    @Test
    void shouldCallARequestOfEightDaysExpired() {
        String wallet = WalletSteps.wallet("Forgetful");
        request(wallet, "rent of April", Duration.ofDays(8));
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);

        page.navigate("/#/approvals");
        assertThat(ended(page, "rent of April")).containsText("expired");

        page.navigate("/#/wallets/" + wallet);
        assertThat(heading(page)).containsText("Forgetful");
        assertThat(page.locator("[data-part=waitingSection]")).isHidden();
    }

    @Test
    void shouldShowAnEndedRequestBehindAHundredPaidOnes() {
        String wallet = WalletSteps.wallet("Busy");
        approvals.approve(request(wallet, "rent of March", Duration.ofDays(30)), "key:other", 0);
        for (int number = 0; number < 100; number++) {
            String paid = request(wallet, "paid", Duration.ofDays(20));
            approvals.approve(paid, "key:other", 0);
            approvals.linkTransfer(paid, paid.replace("-", ""));
        }
        for (int number = 0; number < 20; number++) {
            approvals.refuse(request(wallet, "refused", Duration.ofDays(20)), "key:other", 0);
        }
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        page.navigate("/#/approvals");

        button(page, "Show older").click();

        assertThat(ended(page, "rent of March")).containsText("expired");
    }

    private static void decide(Locator card, String part, String confirmation) {
        card.locator("[data-part=" + part + "]").click();
        card.page()
                .getByRole(AriaRole.DIALOG)
                .getByText(confirmation, new Locator.GetByTextOptions().setExact(true))
                .click();
    }

    private static Locator ended(Page page, String memo) {
        return page.locator("[data-part=ended] li").filter(new Locator.FilterOptions().setHasText(memo));
    }

    private String request(String wallet, String memo, Duration age) {
        String id = UUID.randomUUID().toString();
        approvals.add(
                new Approval(
                        id,
                        FakeChain.development().network().toHex(),
                        wallet,
                        "{\"recipient\":\"" + LANDLORD + "\",\"coins\":\"5\",\"memo\":\"" + memo + "\"}",
                        null,
                        "00".repeat(32),
                        Approval.WAITING,
                        "key:somebody",
                        System.currentTimeMillis() - age.toMillis(),
                        null,
                        null,
                        null,
                        false,
                        null),
                0);
        return id;
    }
}
