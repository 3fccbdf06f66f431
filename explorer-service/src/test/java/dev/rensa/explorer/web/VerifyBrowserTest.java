package dev.rensa.explorer.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.rensa.explorer.fixture.TestNetwork.ALICE;
import static dev.rensa.explorer.fixture.TestNetwork.BOB;
import static dev.rensa.explorer.fixture.TestNetwork.address;
import static dev.rensa.explorer.fixture.VotingNetwork.CHAIN;
import static dev.rensa.explorer.fixture.VotingNetwork.GENESIS;
import static dev.rensa.explorer.fixture.VotingNetwork.MEMO;
import static dev.rensa.explorer.fixture.VotingNetwork.PAYMENT;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import dev.rensa.explorer.fixture.FakeVotes;
import dev.rensa.explorer.fixture.Market;
import dev.rensa.explorer.fixture.TestNetwork;
import dev.rensa.explorer.fixture.VotingNetwork;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.receipt.Receipt;
import io.quarkus.test.common.TestResourceScope;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The page that verifies receipts, and its code against the vectors of BIP-340. */
@QuarkusTest
@WithTestResource(value = VotingNetwork.class, scope = TestResourceScope.MATCHING_RESOURCES)
@Tag("long")
class VerifyBrowserTest extends BrowserStories {

    private static final Path VECTORS =
            Path.of("../libs/protocol/src/test/resources/vectors/bip-0340/test-vectors.csv");

    private static final Receipt RECEIPT =
            new FakeVotes(GENESIS).receipt(CHAIN, PAYMENT.id()).orElseThrow();

    private static final String VERDICT = "#outcomes > section:visible";

    /** Which texts the page's code takes for valid receipts of the network. */
    private static final String VALID_ONES = """
        async ([genesis, receipts]) => {
          const { readGenesis } = await import("./assets/genesis.js");
          const { verifyReceipt } = await import("./assets/receipt.js");
          const network = readGenesis(genesis);
          return receipts.filter((receipt) => {
            try {
              return verifyReceipt(new TextEncoder().encode(receipt), network).id !== "";
            } catch (refusal) {
              if (refusal.reason === undefined) {
                throw refusal;
              }
              return false;
            }
          });
        }
        """;

    @Test
    void shouldShowWhatAValidReceiptProves() {
        Page page = browser.desk();
        page.navigate("/verify");
        choose(page, "#receipt", json(RECEIPT) + "\n");

        assertThat(page.locator("#outcomes h2:visible")).hasText("The receipt is valid");
        assertThat(field(page, "amount")).hasText("1,234.5 RNS");
        assertThat(field(page, "sender")).hasText(address(ALICE));
        assertThat(field(page, "recipient")).hasText(address(BOB));
        assertThat(field(page, "memo")).hasText(MEMO);
        assertThat(field(page, "block")).hasText("#2");
        assertThat(field(page, "time")).hasText("2026-01-01 00:00:10 UTC");
        assertThat(field(page, "votes")).hasText("3 / 4");
        Browser.picture(page, "verify-en-light", true);
        Browser.mustBeOpenToAll(page);

        page.locator("#anchor").fill("00".repeat(32));
        assertThat(page.locator("[data-reason='anchor']")).isVisible();
        page.locator("#anchor").fill(RECEIPT.certificate().statement().epoch().toHex());
        assertThat(page.locator("#outcomes h2:visible")).hasText("The receipt is valid");

        // The check of the next file waits for the genesis, which never arrives.
        page.route("**/api/genesis", unanswered -> {});
        setFile(page, "#receipt", "{}");
        assertThat(page.locator(VERDICT)).hasCount(0);
    }

    @Test
    void shouldShowOperationsAndStatementsAndRefuseForgedDefinitions() throws IOException {
        Page page = browser.desk();
        page.navigate("/verify");
        choose(page, "#genesis", sample("genesis"));

        choose(page, "#receipt", sample("statement"));
        assertThat(page.locator("#statements dd")).containsText(new String[] {
            "2026-02-01 – 2026-02-28 UTC+09:00", "500 POINT", "200 POINT", "120 POINT", "380 POINT", "200 POINT"
        });
        assertThat(page.locator("#backing")).isVisible();
        Browser.picture(page, "verify-statement", true);
        Browser.mustBeOpenToAll(page);

        choose(page, "#receipt", sample("all-operations"));
        assertThat(page.locator("#operations h3"))
                .containsText(new String[] {"1,234.5 GIFT", "0.05 GIFT", "150 POINT"});
        assertThat(page.locator("#operations .memo").first()).containsText("<b>");
        Browser.picture(page, "verify-operations", true);

        choose(page, "#receipt", sample("payment").replace("7300021c", "7302021c"));
        assertThat(page.locator("[data-reason='definitions']")).isVisible();
        choose(page, "#receipt", sample("invalid-under-rules-1"));
        assertThat(page.locator("[data-reason='rules']")).isVisible();

        choose(page, "#receipt", sample("reversals"));
        assertThat(page.locator("#operations h3")).containsText(new String[] {"Refund", "Revoke", "Appoint"});
        assertThat(page.locator("#operations [data-value='sale']")).hasText(Pattern.compile("^[0-9a-f]{64}$"));
        assertThat(page.locator("#operations [data-value='guardian']")).containsText("ex1");
        Browser.picture(page, "verify-reversals", true);
        choose(page, "#receipt", sample("invalid-under-rules-2"));
        assertThat(page.locator("[data-reason='rules']")).isVisible();
        choose(page, "#genesis", sample("reversal-genesis"));
        choose(page, "#receipt", sample("reversal-statement"));
        assertThat(page.locator("#statements dd"))
                .containsText(new String[] {"7.5 GIFT", "-1.5 GIFT", "-0.05 GIFT", "6.05 GIFT"});

        choose(page, "#genesis", sample("copy-genesis"));
        choose(page, "#receipt", sample("copy-payment"));
        assertThat(page.locator("#operations h3")).containsText("50 POINT");
        assertThat(page.locator("#backing")).isHidden();
        assertThat(field(page, "recipient")).isHidden();
        assertThat(page.locator("#outcomes dt:visible")).not().containsText(new String[] {"Memo"});
    }

    @Test
    void shouldAgreeWithTheOtherVerifiersOnRestores() throws IOException {
        List<String> rows =
                Files.readAllLines(Path.of("../libs/protocol/src/test/resources/vectors/assets/restores.csv"));
        Page page = browser.desk();
        page.navigate("/verify");
        choose(page, "#genesis", sample("genesis"));
        choose(page, "#receipt", sample("payment"));

        for (String row : rows.subList(1, rows.size())) {
            String[] cells = row.split(",", -1);
            page.locator("#restored").fill(cells[1]);
            if (Boolean.parseBoolean(cells[2])) {
                assertThat(page.locator("#outcomes h2:visible")).hasText("The receipt is valid");
            } else {
                assertThat(page.locator("#outcomes [data-reason]:visible")).containsText("restore");
            }
        }
    }

    @Test
    void shouldAgreeWithTheOtherVerifiersOnJointAccountsAndShowTheSigners() throws IOException {
        Path folder = Path.of("../libs/protocol/src/test/resources/vectors/joint");
        List<String> rows = Files.readAllLines(folder.resolve("verdicts.csv"));
        Page page = browser.desk();
        page.navigate("/verify");
        choose(page, "#genesis", Files.readString(folder.resolve("genesis.json")));

        for (String row : rows.subList(1, rows.size())) {
            String[] cells = row.split(",", -1);
            choose(page, "#receipt", Files.readString(folder.resolve(cells[0] + ".json")));
            assertThat(page.locator(VERDICT).getAttribute("data-outcome"))
                    .as(row)
                    .isEqualTo(Boolean.parseBoolean(cells[1]) ? "valid" : "invalid");
        }

        choose(page, "#receipt", Files.readString(folder.resolve("statement.json")));
        assertThat(page.locator("#statements dd")).containsText(new String[] {"500 POINT", "200 POINT"});
        choose(page, "#receipt", Files.readString(folder.resolve("second-change.json")));
        assertThat(field(page, "nextPolicy")).hasText("1 / 1");
        assertThat(page.locator("#next-signers .chip")).hasText(new String[] {"Signed"});
        choose(page, "#receipt", Files.readString(folder.resolve("payment.json")));
        assertThat(field(page, "nextPolicy")).isHidden();
        assertThat(field(page, "policy")).hasText("2 / 3");
        assertThat(page.locator("#signers .chip")).hasText(new String[] {"Signed", "No signature recorded", "Signed"});
        Browser.picture(page, "verify-joint", true);
        Browser.mustBeOpenToAll(page);

        choose(page, "#genesis", sample("genesis"));
        choose(page, "#receipt", sample("payment"));
        assertThat(field(page, "signer")).isVisible();
        assertThat(field(page, "policy")).isHidden();

        Page japanese = browser.desk("ja", ColorScheme.DARK);
        japanese.navigate("/tx/" + VotingNetwork.JOINT_PAYMENT.id());
        Browser.picture(japanese, "joint-payment-ja", true);
        Browser.mustBeOpenToAll(japanese);
    }

    @Test
    void shouldAgreeWithTheOtherVerifiersOnHoldsAndShowBothLegs() throws IOException {
        Path folder = Path.of("../libs/protocol/src/test/resources/vectors/holds");
        List<String> rows = Files.readAllLines(folder.resolve("verdicts.csv"));
        Page page = browser.desk();
        page.navigate("/verify");
        choose(page, "#genesis", Files.readString(folder.resolve("genesis.json")));

        Map<String, String> shown = new HashMap<>();
        for (String row : rows.subList(1, rows.size())) {
            String[] cells = row.split(",", -1);
            choose(page, "#receipt", Files.readString(folder.resolve(cells[0] + ".json")));
            assertThat(page.locator(VERDICT).getAttribute("data-outcome"))
                    .as(row)
                    .isEqualTo(Boolean.parseBoolean(cells[1]) ? "valid" : "invalid");
            shown.put(cells[0], page.locator(VERDICT).innerText().replaceAll("\\s+", " "));
        }

        assertThat(shown.get("hold")).contains("Hold 300 EXC Reserved, not paid.", "Deadline");
        assertThat(shown.get("offer"))
                .containsSubsequence("Offer", "not paid", "Price asked 5 EXC")
                .doesNotContain("Price paid", "Paid by");
        assertThat(shown.get("partial-take"))
                .containsSubsequence("Take 240 EXC", "Paid by", "Paid to", "Returned 60 EXC", "Signed by")
                .doesNotContain("From");
        assertThat(shown.get("points-exchange"))
                .contains("Exchange 300 POINT", "Price paid 120.5 MILE")
                .containsPattern("Payer \\w+ gave 300 POINT Payee \\w+ gave 120.5 MILE");
        assertThat(shown.get("release"))
                .contains("Release 2 EXC Nothing was paid.")
                .doesNotContain("Price");
        choose(page, "#receipt", Files.readString(folder.resolve("several.json")));
        Browser.picture(page, "verify-holds", true);
        Browser.mustBeOpenToAll(page);
    }

    @Test
    void shouldLeadFromAnAccountToItsHoldAndItsTransaction() {
        for (Page page : List.of(browser.desk("ja", ColorScheme.DARK), browser.phone())) {
            int width = page.viewportSize().width;
            page.navigate("/address/" + TestNetwork.address(Market.PARTNER));
            for (String link : List.of("#holds a.main", "#hold a.main", ".operations a[href*='/hold/']")) {
                assertThat(page.locator(link)).isVisible();
                assertThat(page.evaluate("document.documentElement.scrollWidth"))
                        .isEqualTo(width);
                Browser.picture(page, "hold-" + width + "-" + link.replaceAll("\\W", ""), true);
                Browser.mustBeOpenToAll(page);
                page.locator(link).click();
            }
            assertThat(page.locator("#hold .identity"))
                    .containsText(Market.OPEN.id().toHex());
        }
    }

    private static String sample(String name) throws IOException {
        return Files.readString(Path.of("../libs/protocol/src/test/resources/vectors/assets", name + ".json"));
    }

    @Test
    void shouldRefuseReceiptsThatAreChangedOrOfAnotherNetwork() {
        String receipt = json(RECEIPT);
        Page page = browser.desk("ja", ColorScheme.DARK);
        page.navigate("/verify");

        choose(page, "#receipt", receipt.replace("{", "{\"amount\":5,"));
        assertThat(page.locator("#outcomes h2:visible")).hasText("支払い証明は無効です");
        assertThat(page.locator("#outcomes p:visible")).containsText("ノードが発行した形式ではありません");
        choose(page, "#receipt", "\uFEFF" + receipt.replace(",", ",\r\n  "));
        assertThat(page.locator("#outcomes h2:visible")).hasText("支払い証明は有効です");
        choose(
                page,
                "#genesis",
                GenesisDocument.of(VotingNetwork.genesis("Another")).toJson());
        assertThat(page.locator("#outcomes [data-reason]:visible")).containsText("別のネットワーク");
        choose(page, "#genesis", "{}");
        assertThat(page.locator("#outcomes h2:visible")).hasText("検証できませんでした");
        choose(page, "#genesis", GenesisDocument.of(GENESIS).toJson());
        assertThat(page.locator("#outcomes h2:visible")).hasText("支払い証明は有効です");
        Browser.picture(page, "verify-ja-dark", true);
    }

    @Test
    void shouldVerifyOfflineWithAGenesisFile() {
        // The browser's complaints about the lost connection are expected, so nobody collects those of this page.
        try (Page page = browser.desk().context().browser().newPage()) {
            page.navigate(home.replaceAll("/$", "") + "/verify");
            page.context().setOffline(true);

            choose(page, "#genesis", GenesisDocument.of(GENESIS).toJson());
            choose(page, "#receipt", json(RECEIPT));

            assertThat(page.locator("#outcomes h2:visible")).hasText("The receipt is valid");
        }
    }

    @Test
    void shouldRefuseAnyChangedCharacter() {
        String receipt = json(RECEIPT);
        int step = 13;
        List<String> changed = IntStream.iterate(0, at -> at < receipt.length(), at -> at + step)
                .mapToObj(at ->
                        receipt.substring(0, at) + (receipt.charAt(at) == '0' ? '1' : '0') + receipt.substring(at + 1))
                .toList();
        String network = RECEIPT.networkHash().toHex();
        String capitals = receipt.replace(network, network.toUpperCase(Locale.ROOT));

        assertThat(validOnes(GENESIS, List.of(receipt))).containsExactly(receipt);
        assertThat(validOnes(GENESIS, changed)).isEmpty();
        assertThat(validOnes(GENESIS, List.of(capitals, receipt.replace("{", "{\"path\":[],"))))
                .isEmpty();
    }

    /** A fifth validator comes: the votes of the first four as they were count no more. */
    @Test
    void shouldFollowChangesOfTheValidators() throws InvalidReceiptException {
        FakeVotes votes = new FakeVotes(GENESIS);
        PublicKey added = FakeVotes.nodeKey(5).publicKey();
        Block changing = withBallot(CHAIN.at(1), Hash.of(added.toBytes()));
        Receipt.Change change = new Receipt.Change(changing.header(), votes.certificate(changing));
        Receipt old = new Receipt(
                RECEIPT.networkHash(),
                RECEIPT.transaction(),
                RECEIPT.path(),
                RECEIPT.headers(),
                RECEIPT.certificate(),
                List.of(change));
        Receipt followed = new Receipt(
                old.networkHash(),
                old.transaction(),
                old.path(),
                old.headers(),
                votes.after(added).certificate(CHAIN.at(2)),
                old.changes());

        assertThat(followed.verify(GENESIS).height()).isEqualTo(2);
        assertThat(validOnes(GENESIS, List.of(json(old), json(followed)))).containsExactly(json(followed));
    }

    @Test
    void shouldPassTheVectorsOfBip340() throws IOException {
        List<List<String>> rows = Files.readAllLines(VECTORS, StandardCharsets.UTF_8).stream()
                .skip(1)
                .map(line -> List.of(line.toLowerCase(Locale.ROOT).split(",", -1)))
                .toList();
        Page page = browser.desk();
        page.navigate("/verify");

        Object wrong = page.evaluate("""
            async (rows) => {
              const { fromHex } = await import("./assets/bytes.js");
              const { verify } = await import("./assets/libraries/noble.min.js");
              return rows.filter((row) => verify(...[5, 4, 2].map((at) => fromHex(row[at]))) !== (row[6] === "true"));
            }
            """, rows);

        assertThat(rows).hasSizeGreaterThan(15);
        assertThat((List<?>) wrong).isEmpty();
    }

    @Test
    void shouldFitAPhoneAndKeepNobodyOut() {
        Page phone = browser.phone();
        for (String path : List.of(
                "/",
                "/validators",
                "/verify",
                "/block/2",
                "/tx/" + VotingNetwork.JOINT_PAYMENT.id(),
                "/tx/" + PAYMENT.id())) {
            phone.navigate(path);
            assertThat(phone.evaluate("document.documentElement.scrollWidth"))
                    .as(path)
                    .isEqualTo(360);
            Browser.picture(phone, "phone-quorum-" + (path.equals("/") ? "network" : path.split("/", -1)[1]), false);
        }
        Page page = browser.desk();
        for (String path : List.of("/", "/validators", "/block/2")) {
            page.navigate(path);
            Browser.mustBeOpenToAll(page);
            Browser.picture(page, "quorum-" + (path.equals("/") ? "network" : path.split("/", -1)[1]), true);
        }
    }

    private static Block withBallot(Block block, Hash ballot) {
        BlockHeader header = block.header()
                .withNonce(new Proposal(block.height(), true).toNonce())
                .withStateRoot(ballot);
        return new Block(header, block.transactions());
    }

    private static String json(Receipt receipt) {
        return receipt.toDocument().toJson();
    }

    private List<Object> validOnes(Genesis genesis, List<String> receipts) {
        Page page = browser.desk();
        page.navigate("/verify");
        return List.copyOf((List<?>)
                page.evaluate(VALID_ONES, List.of(GenesisDocument.of(genesis).toJson(), receipts)));
    }

    private static Locator field(Page page, String name) {
        return page.locator("[data-field='" + name + "']");
    }

    /** Waits for the verdict, because some assertions fail at once on the elements of the previous one. */
    private static void choose(Page page, String field, String text) {
        setFile(page, field, text);
        if (!page.locator("#receipt").inputValue().isEmpty()) {
            page.locator(VERDICT).waitFor();
        }
    }

    private static void setFile(Page page, String field, String text) {
        page.locator(field)
                .setInputFiles(new FilePayload("file.json", "application/json", text.getBytes(StandardCharsets.UTF_8)));
    }
}
