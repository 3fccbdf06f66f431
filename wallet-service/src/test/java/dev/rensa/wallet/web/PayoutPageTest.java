package dev.rensa.wallet.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.fixture.AssetSteps;
import dev.rensa.wallet.fixture.Chromium;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.TestWorkbook;
import dev.rensa.wallet.fixture.WalletSteps;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many payments from one file, and payments that come in, on the page. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
@Tag("long")
class PayoutPageTest extends PageTestBase {

    private static final String AIKO = address("44");
    private static final String REN = address("55");

    @Test
    void shouldPayManyFromAFileOnceAndReportEachLine() {
        String wallet = WalletSteps.wallet("Payroll");
        WalletSteps.fund(wallet, chain);
        WalletSteps.contact("Aiko", AIKO, "");
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        page.navigate("/#/wallets/" + wallet);
        link(page, "Pay many").click();
        page.getByLabel("File (CSV or Excel)")
                .setInputFiles(
                        file("recipient,coins,memo\n" + AIKO + ",1.25,\"November, all of it\"\n" + REN + ",2,\n"));
        assertThat(page.locator(".total dd")).hasText("3.25 RNS");
        Chromium.requireAccessible(page);
        Chromium.shoot(page, "payout-en-light");
        button(page, "Review").click();
        page.getByRole(AriaRole.DIALOG).getByText("Pay all").last().click();

        assertThat(heading(page)).containsText("Payouts");
        Locator lines = page.locator("ol[data-part=lines] li");
        assertThat(lines).hasCount(2);
        assertThat(lines.first()).containsText("Aiko");
        assertThat(page.locator("[data-part=states]").first()).containsText("submitted 2");
        // The two lines may reach the nodes one after the other.
        AssetSteps.mineUntil(chain, URI.create(page.url()).getFragment(), "payout.states.final", 2);
        assertThat(page.locator("[data-part=states]").first()).containsText("final 2");
        Chromium.requireAccessible(page);
        Chromium.shoot(page, "payout-report-en-light");
        Assertions.assertThat(WalletSteps.payments(wallet)).hasSize(2);
        link(page, "Payouts").click();
        assertThat(page.locator(".payouts > li")).containsText("2 payments");
        link(page, "Payroll").click();
        Locator rows = page.locator("[data-part=history] li");
        assertThat(rows).hasCount(3);
        assertThat(rows.filter(new Locator.FilterOptions().setHasText("to Aiko")))
                .containsText("final");
    }

    @Test
    void shouldSayWhichLineIsWrongAndPayNothing() {
        String wallet = WalletSteps.wallet("Typos");
        WalletSteps.fund(wallet, chain);
        Page page = open("ja", ColorScheme.DARK, PHONE);
        look(page, "/wallets/" + wallet + "/payouts", "一括送金", null);

        page.getByLabel("または表を貼り付け").fill("recipient,coins\n" + AIKO + ",１２\n" + REN + ",x\n");
        assertThat(page.locator(".preview .wrong")).containsText("3 行目の「x」を金額として読めません");
        page.getByLabel("または表を貼り付け").fill("recipient,coins,coins\n" + AIKO + ",1,100\n");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("同じ列名が 2 回");
        page.getByLabel("または表を貼り付け").fill("recipient,coins\n" + AIKO + ",1\nrns1pwrong,2\nだれか,3\n");
        button(page, "内容を確認").click();

        assertThat(page.getByRole(AriaRole.ALERT)).containsText("2 行にエラー");
        assertThat(page.locator(".preview .wrong")).containsText(new String[] {"アドレスが正しくありません", "この名前の連絡先"});
        assertThat(page.locator(".total dd")).hasText("1 RNS");
        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);
        Chromium.requireAccessible(page);
        Chromium.shoot(page, "payout-ja-phone");
        Assertions.assertThat(WalletSteps.payments(wallet)).isEmpty();
    }

    @Test
    void shouldPayNamesFromATableWithoutHeading() {
        String wallet = WalletSteps.wallet("No heading");
        WalletSteps.fund(wallet, chain);
        WalletSteps.contact("Mori, Hana", address("66"), "");
        WalletSteps.wallet("Sum");
        WalletSteps.wallet("Twin");
        WalletSteps.wallet("Twin");
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        page.navigate("/#/wallets/" + wallet + "/payouts");
        Locator table = page.getByLabel("Or paste a table");

        table.fill("Twin\t1");
        assertThat(page.locator(".preview .wrong")).containsText("Several addresses have this name");
        table.fill("Mori, Hana\t1\nrecipient\tcoins\n" + REN + "\t2");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("Line 1 is a payment above");
        table.fill("Mori, Hana\t1\n" + REN + "\t1\n" + address("66") + "\t1");
        assertThat(page.locator("[data-part=remarks]")).containsText("each is paid: 1 = 3");
        table.fill("Mori, Hana\t1\nSum\t1");
        assertThat(page.locator("[data-part=count]")).hasText("2 payments");
        table.fill("Mori, Hana\t11");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("more than the account has");
        table.fill("mori, hana\t1,5\tJuly\n" + REN + "\t2");
        button(page, "Review").click();
        button(page, "Pay all").click();

        assertThat(heading(page)).containsText("Payouts");
        Assertions.assertThat(WalletSteps.payments(wallet))
                .extracting("recipient", "coins")
                .containsExactlyInAnyOrder(Assertions.tuple(address("66"), "1.5"), Assertions.tuple(REN, "2"));
    }

    @Test
    void shouldPayATableThatWasCopiedFromASpreadsheet() {
        String wallet = WalletSteps.wallet("Copied table");
        WalletSteps.fund(wallet, chain);
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        page.navigate("/#/wallets/" + wallet + "/payouts");

        page.getByLabel("Or paste a table")
                .fill("Payroll\t\t\nRecipient\tCoins\tMemo\tTeam\n" + AIKO + "\t1,5\tsays \"hi\", twice\tA\n\t\t\n"
                        + REN + "\t0\n");
        assertThat(page.locator("[data-part=remarks]"))
                .containsText("ignored: Team These lines are skipped, because their amount is 0: 5");
        assertThat(page.locator("[data-part=count]")).hasText("1 payment");
        button(page, "Review").click();
        page.getByRole(AriaRole.DIALOG).getByText("Pay all").last().click();

        assertThat(heading(page)).containsText("Payouts");
        Assertions.assertThat(WalletSteps.payments(wallet))
                .extracting("coins", "memo")
                .containsExactly(Assertions.tuple("1.5", "says \"hi\", twice"));
    }

    @Test
    void shouldShowThePaymentsOfAWorkbookOrWhyItCannotBeRead() {
        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        page.navigate("/#/wallets/" + WalletSteps.wallet("Workbook") + "/payouts");
        Locator file = page.getByLabel("File (CSV or Excel)");
        TestWorkbook workbook = new TestWorkbook().row("宛先", "金額").row(AIKO, 1.125);

        file.setInputFiles(new FilePayload("payroll.xlsx", TestWorkbook.MEDIA_TYPE, workbook.bytes()));
        assertThat(page.locator("[data-part=sum]")).hasText("1.125 RNS");

        byte[] filtered = workbook.hiddenRow(REN, 2).bytes();
        file.setInputFiles(new FilePayload("filtered.xlsx", TestWorkbook.MEDIA_TYPE, filtered));
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("Row 3 is hidden");
        expectConsoleError("400");
    }

    @Test
    void shouldAskForTheEncodingOfAFileThatDoesNotTellIt() {
        String wallet = WalletSteps.wallet("Old spreadsheet");
        Page page = open("ja", ColorScheme.LIGHT, PHONE);
        page.navigate("/#/wallets/" + wallet + "/payouts");
        byte[] file = ("recipient,coins,memo\n" + AIKO + ",1,給与\n").getBytes(Charset.forName("windows-31j"));

        page.getByLabel("ファイル（CSV または Excel）").setInputFiles(new FilePayload("payroll.csv", "text/csv", file));
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("文字コードが UTF-8 ではありません");
        Chromium.requireAccessible(page);
        page.getByLabel("ファイルの文字コード").selectOption("shift_jis");

        assertThat(page.locator("[data-part=lines] .memo")).hasText("給与");
    }

    @Test
    void shouldShowWhatCameInUntilItIsFinalAndWhenItLeavesTheChain() {
        String wallet = WalletSteps.wallet("Ticket booth");
        String payer = WalletSteps.wallet("Visitor");
        WalletSteps.fund(payer, chain);
        WalletSteps.pay(payer, WalletSteps.address(wallet), "two tickets");

        Page page = open("en", ColorScheme.LIGHT, DESKTOP);
        page.navigate("/#/wallets/" + wallet);
        Locator rows = page.locator(".rows[data-part=history] li");
        assertThat(rows).containsText("submitted");
        assertThat(rows).containsText("from Visitor");
        assertThat(page.locator(".incoming")).hasText("+1.5 RNS on the way");
        rows.locator("a.main").click();
        assertThat(heading(page)).containsText("submitted");
        chain.mine();
        assertThat(heading(page)).containsText("mined");
        page.goBack();
        assertThat(rows).hasCount(1);
        assertThat(rows.first()).containsText("two tickets");
        assertThat(rows.first()).containsText("+1.5 RNS");
        assertThat(rows.first()).containsText("mined, 1 of 3");

        page.getByText("Sent", new Page.GetByTextOptions().setExact(true)).click();
        assertThat(page.getByText("No payments yet.")).isVisible();
        page.getByText("Received", new Page.GetByTextOptions().setExact(true)).click();
        rows.first().locator("a.main").click();
        assertThat(heading(page)).containsText("mined, 1 of 3");
        assertThat(page.locator(".facts")).containsText("two tickets");
        Chromium.requireAccessible(page);
        Chromium.shoot(page, "received-en-light");
        chain.mine(2);
        assertThat(heading(page)).containsText("final");
        chain.reorganise(3);
        assertThat(heading(page)).containsText("orphaned");
        Chromium.requireAccessible(page);
        chain.mine(7);
        assertThat(heading(page)).containsText("final");
        assertThat(page.locator(".facts > div:has-text('Confirmations') dd")).hasText("7");
        page.goBack();
        assertThat(rows.first()).containsText("final");
        Chromium.shoot(page, "wallet-received-en-light");
    }

    private static FilePayload file(String text) {
        return new FilePayload("payroll.csv", "text/csv", text.getBytes(StandardCharsets.UTF_8));
    }

    private static String address(String byteInHex) {
        return new Address("rns", PublicKey.fromHex(byteInHex.repeat(32))).toString();
    }
}
