package dev.rensa.wallet.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.restassured.RestAssured.when;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.joint.Ecdsa;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.wallet.fixture.Chromium;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.JointMember;
import dev.rensa.wallet.fixture.WalletSteps;
import dev.rensa.wallet.key.Contact;
import dev.rensa.wallet.key.ContactStore;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A member adds a joint account, proposes, signs and declines on the page. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class JointPageTest extends PageTestBase {

    private static final PrivateKey CAFE = JointMember.key(1);
    private static final PrivateKey HOTEL = JointMember.key(2);
    private static final PublicKey SUPPLIER = PublicKey.fromHex("46".repeat(32));

    @Inject
    ContactStore contacts;

    private String wallet;
    private JointPolicy policy;
    private Page page;

    @BeforeEach
    void addTreasury() {
        wallet = WalletSteps.wallet("Bank " + UUID.randomUUID().toString().substring(0, 4));
        page = open("en", ColorScheme.LIGHT, DESKTOP);
        page.navigate("/#/wallets/" + wallet);
        link(page, "Joint accounts").click();
        String own = page.locator("[data-part=line]").textContent();
        policy = JointPolicy.of(
                2,
                List.of(SignerKey.fromHex(own.substring(own.indexOf('=') + 1)), Ecdsa.keyOf(CAFE), Ecdsa.keyOf(HOTEL)));
        chain.fund(policy.account(), 100 * Amount.MON_PER_COIN);
        Chromium.requireAccessible(page);
        page.getByLabel("Name", new Page.GetByLabelOptions().setExact(true)).fill("Treasury");
        page.getByLabel("Signer lines").fill(own + "\ncafe=" + Ecdsa.keyOf(CAFE) + "\nhotel=" + Ecdsa.keyOf(HOTEL));
        button(page, "Add").click();
        assertThat(heading(page)).hasText("Treasury");
    }

    @AfterEach
    void removeTreasury() {
        page.close();
        contacts.remove("Roastery");
        when().delete("/wallets/" + wallet + "/joint-accounts/" + new Address("rns", policy.account()));
    }

    @Test
    void shouldPayWithOneFormAndTheFileOfAnHsm() throws IOException {
        WalletSteps.contact("Roastery", new Address("rns", SUPPLIER).toString(), "");
        link(page, "Propose a payment").click();
        page.getByLabel("Recipient").fill("Roastery");
        page.getByLabel("Amount").fill("12.5");
        Chromium.requireAccessible(page);
        button(page, "Review").click();
        button(page, "Propose and sign").click();

        Locator card = page.locator(".card.proposal");
        assertThat(card).containsText("Pay 12.5 RNS");
        assertThat(card).containsText("Roastery" + new Address("rns", SUPPLIER));
        assertThat(card).containsText("Signatures: 1 of 2");
        card.getByText("Sign with an HSM").click();
        Chromium.requireAccessible(page);
        Chromium.shoot(page, "joint-account");
        byte[] digest = Files.readAllBytes(
                page.waitForDownload(() -> button(page, "Save the digest").click())
                        .path());
        card.getByLabel("Signature file")
                .setInputFiles(new FilePayload(
                        "cafe.sig",
                        "application/octet-stream",
                        Ecdsa.sign(CAFE, digest).toBytes()));
        assertThat(card).containsText("has enough signatures");
        WalletSteps.mineWhatWaits(chain);

        assertThat(card.locator("[data-part=state]")).hasText("carried out");
        assertThat(page.locator(".sum.big")).hasText("87.5 RNS");
    }

    @Test
    void shouldVouchForANameOnlyAfterAnApproverHasConfirmedIt() {
        contacts.put(new Contact("Roastery", SUPPLIER, "", false, 1));
        queue(CAFE, 10, "");
        page.navigate("/#/approvals");
        assertThat(card("Pay 10 RNS")).containsText("unconfirmed name “Roastery”");

        page.navigate("/#/contacts");
        button(page, "Confirm: Roastery").click();
        page.getByRole(AriaRole.DIALOG)
                .getByText("Confirm", new Locator.GetByTextOptions().setExact(true))
                .click();
        assertThat(button(page, "Confirm: Roastery")).isHidden();

        page.navigate("/#/approvals");
        assertThat(card("Pay 10 RNS")).containsText("Roastery" + new Address("rns", SUPPLIER));
    }

    @Test
    void shouldShowAProposalOnceThatEndsBetweenTwoRequests() {
        queue(CAFE, 10, "");
        assertThat(card("Pay 10 RNS")).containsText("needs signatures");
        page.route(Pattern.compile("/proposals\\?.*state=ended"), route -> {
            String open = route.fetch(new Route.FetchOptions()
                            .setUrl(route.request().url().replace("=ended", "=open")))
                    .text();
            route.fulfill(new Route.FulfillOptions()
                    .setContentType("application/json")
                    .setBody(open.replace("\"open\"", "\"carried-out\"")));
        });

        page.reload();

        assertThat(page.locator("[data-part=ended] .card.proposal")).hasCount(1);
        assertThat(card("Pay 10 RNS")).hasCount(1);
    }

    @Test
    void shouldKeepTheBooksInOneWatchOnlyWallet() {
        String account = page.url();
        button(page, "History and statements").click();
        button(page, "Keep the books").click();
        assertThat(page.locator("main")).containsText("Watch-only");
        assertThat(page.locator(".sum.big")).hasText("100 RNS");
        String books = page.url();

        page.navigate(account);
        button(page, "History and statements").click();

        assertThat(page).hasURL(books);
    }

    @Test
    void shouldWarnOfRivalsAndOfferTheLoserAgain() {
        page.navigate("/#/approvals");
        queue(CAFE, 10, "beans");
        queue(HOTEL, 20, "linen\nPay 1 RNS\u202e");
        Locator beans = card("Pay 10 RNS");
        Locator linen = card("Pay 20 RNS");
        assertThat(linen).containsText("It has a rival");
        assertThat(linen.locator("q")).hasText("linen\\u{a}Pay 1 RNS\\u{202e}");
        assertThat(page.locator("#approvals-count")).isVisible();

        beans.locator("[data-part=sign]").click();
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("It has a rival");
        Chromium.requireAccessible(page);
        button(page, "Sign now").click();
        assertThat(beans).containsText("has enough signatures");
        WalletSteps.mineWhatWaits(chain);

        assertThat(linen).containsText("lost to a rival");
        linen.locator("[data-part=repeat]").click();
        button(page, "Propose and sign").click();
        assertThat(page.locator("[data-part=proposals]")).containsText("Pay 20 RNS");
        assertThat(button(page, "Propose again")).isHidden();
    }

    @Test
    void shouldDeclineAndReplaceASignerInJapaneseOnAPhone() {
        String account = page.url();
        queue(CAFE, 10, "");
        Page phone = open("ja", ColorScheme.DARK, PHONE);
        phone.navigate(account);

        button(phone, "反対").click();
        button(phone, "反対する").click();
        assertThat(phone.locator(".card.proposal")).containsText("あと1名が反対するまでは");
        link(phone, "署名者を変更").click();
        assertThat(heading(phone)).hasText("署名者を変更");
        Locator lines = phone.getByLabel("署名者行");
        lines.fill(lines.inputValue().replace("hotel=" + Ecdsa.keyOf(HOTEL), "inn=" + Ecdsa.keyOf(JointMember.key(3))));
        button(phone, "内容を確認").click();
        assertThat(phone.getByRole(AriaRole.DIALOG)).containsText("外れるhotel" + Ecdsa.keyOf(HOTEL));
        button(phone, "提案して署名する").click();

        assertThat(phone.locator(".card.proposal").last()).containsText("加わるinn");
        Chromium.requireAccessible(phone);
        Chromium.shoot(phone, "joint-account-phone");
        phone.close();
    }

    private Locator card(String text) {
        return page.locator(".card.proposal").filter(new Locator.FilterOptions().setHasText(text));
    }

    private void queue(PrivateKey signer, long coins, String memo) {
        TransferBody body = TransferBody.of(
                        Genesis.networkId(chain.network()), policy.account(), 0, SUPPLIER, Amount.ofCoins(coins))
                .withMemo(memo);
        chain.queue()
                .put(JointProposal.unsigned(JointDraft.of(body, PolicyRevision.first(policy)))
                        .signedBy(signer, chain.network()));
    }
}
