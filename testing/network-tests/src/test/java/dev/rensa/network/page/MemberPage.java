package dev.rensa.network.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.TreasuryDesk;
import dev.rensa.client.request.NewWallet;
import dev.rensa.network.cluster.LocalService;
import dev.rensa.network.cluster.LocalWallet;
import java.io.IOException;
import java.nio.file.Path;

/** A person at the page of one member's wallet. */
final class MemberPage {

    private final Page page;
    private final RensaWallet wallet;

    MemberPage(InstalledBrowser browser, LocalWallet service, String label) {
        this.wallet = service.client().wallets().create(NewWallet.labelled(label));
        this.page = browser.newPage(new Browser.NewPageOptions()
                .setBaseURL(service.url().toString())
                .setLocale("en"));
        page.addInitScript("sessionStorage.setItem('rensa.api-key', '" + LocalService.ADMIN_KEY + "')");
    }

    TreasuryDesk desk() {
        return wallet.treasuries();
    }

    String signerLine() {
        page.navigate("/#/wallets/" + wallet.id() + "/joint");
        return page.locator("[data-part=line]").textContent();
    }

    /** Adds the treasury by its signer lines or its address. */
    void add(String lines) {
        page.navigate("/#/wallets/" + wallet.id() + "/joint");
        page.getByLabel("Name", new Page.GetByLabelOptions().setExact(true)).fill("Treasury");
        page.getByLabel("Signer lines").fill(lines);
        click("Add");
        assertThat(page.locator("main h1")).hasText("Treasury");
    }

    void proposePayment(long coins, String recipient) {
        openTreasury();
        page.getByText("Propose a payment").click();
        page.getByLabel("Recipient").fill(recipient);
        page.getByLabel("Amount").fill(Long.toString(coins));
        confirmProposal();
    }

    void proposeSigners(String lines) {
        openTreasury();
        page.getByText("Replace signers").click();
        page.getByLabel("Signer lines").fill(lines);
        confirmProposal();
    }

    /** The card with a text among the approvals. */
    Locator card(String text) {
        if (!page.url().endsWith("#/approvals")) {
            page.navigate("/#/approvals");
            assertThat(page.locator("main h1")).hasText("Approvals");
        }
        return page.locator(".card.proposal")
                .filter(new Locator.FilterOptions().setHasText(text))
                .filter(new Locator.FilterOptions().setHasText("Treasury · " + wallet.label()));
    }

    void sign(String text) {
        card(text).locator("[data-part=sign]").click();
        click("Sign now");
        assertThat(page.locator("#said")).hasText("It is signed.");
    }

    void signWith(SoftHsm device, String text) throws IOException, InterruptedException {
        Locator card = card(text);
        card.getByText("Sign with an HSM").click();
        Path digest = page.waitForDownload(
                        () -> card.getByText("Save the digest", new Locator.GetByTextOptions().setExact(true))
                                .click())
                .path();
        Path signature = device.sign(digest);
        page.waitForResponse(
                "**/signatures", () -> card.getByLabel("Signature file").setInputFiles(signature));
    }

    /** Opens the page again, like a returning person. */
    void reload() {
        page.reload();
    }

    private void openTreasury() {
        page.navigate("/#/wallets/" + wallet.id() + "/joint/"
                + desk().list().getFirst().address());
    }

    private void confirmProposal() {
        click("Review");
        page.locator("dialog [data-part=yes]").click();
        assertThat(page.locator("main h1")).hasText("Treasury");
    }

    private void click(String button) {
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(button).setExact(true))
                .click();
    }
}
