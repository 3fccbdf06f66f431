package dev.rensa.explorer.web;

import static dev.rensa.explorer.fixture.TestNetwork.ALICE;
import static dev.rensa.explorer.fixture.TestNetwork.address;
import static dev.rensa.explorer.fixture.VotingNetwork.CHAIN;
import static dev.rensa.explorer.fixture.VotingNetwork.EVIDENCE_SLOT;
import static dev.rensa.explorer.fixture.VotingNetwork.GENESIS;
import static dev.rensa.explorer.fixture.VotingNetwork.PAYMENT;
import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.is;

import dev.rensa.explorer.fixture.Cafe;
import dev.rensa.explorer.fixture.FakeVotes;
import dev.rensa.explorer.fixture.Market;
import dev.rensa.explorer.fixture.TestNetwork;
import dev.rensa.explorer.fixture.VotingNetwork;
import dev.rensa.fixture.Patience;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.joint.Ecdsa;
import dev.rensa.protocol.receipt.Receipt;
import io.quarkus.test.common.TestResourceScope;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import io.restassured.response.ValidatableResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The pages of a network whose validators make blocks final. */
@QuarkusTest
@WithTestResource(value = VotingNetwork.class, scope = TestResourceScope.MATCHING_RESOURCES)
class QuorumPagesTest {

    private static final List<String> PATHS = List.of(
            "/",
            "/tree",
            "/blocks",
            "/block/2",
            "/tx/" + PAYMENT.id(),
            "/address/" + address(ALICE),
            "/mempool",
            "/validators",
            "/lab",
            "/charts",
            "/assets",
            "/asset/POINT",
            "/hold/" + Market.OPEN.id(),
            "/address/" + address(ALICE) + "/statement");

    @ConfigProperty(name = "rensa.explorer.nodes")
    List<String> nodes;

    @BeforeEach
    void waitUntilEveryNodeIsSeen() {
        nodes.forEach(node -> get(node + "/test/progress"));
        Patience.until("the network is seen and indexed, and no node complains", () -> {
            var status = get("/api/status").jsonPath();
            return status.getInt("index.height") == CHAIN.height()
                    && status.getInt("reachableNodes") == VotingNetwork.NODES
                    && status.getString("agreement").equals("one")
                    && get("/api/validators").statusCode() == 200
                    && get("/api/validators").jsonPath().getList("problems").isEmpty()
                    && get("/api/validators").jsonPath().getInt("validators[0].askedNodes") == VotingNetwork.NODES;
        });
    }

    @Test
    void shouldSpeakOfFinalBlocksAndNotOfMining() {
        for (String path : PATHS) {
            assertThat(words(path, "en"))
                    .as(path)
                    .doesNotContainPattern("(?i)\\b(mined|miners?|mining|hash"
                            + " rate|hashes|H/s|work|forks?|difficulty|confirmations?|branch(es)?"
                            + "|abandoned|reorganisations?)\\b");
            assertThat(words(path, "ja")).as(path).doesNotContainPattern("マイナー|マイニング|承認数|ブランチ|ハッシュ数|放棄|再編成|ツリー|仕事量");
        }
        assertThat(words("/", "en")).contains("4 nodes agree; blocks are final", "Final after", "validator");
        assertThat(words("/", "ja")).contains("4 台のノードが一致し、ブロックは確定しています");
        assertThat(words("/verify", "en")).contains("Enable JavaScript");
        given().redirects()
                .follow(false)
                .get("/miners")
                .then()
                .statusCode(303)
                .header("Location", endsWith("/validators"));
    }

    @Test
    void shouldShowWhoProposedABlockAndWhoVoted() {
        String page = words("/block/2", "en");

        assertThat(page).contains("Block 2 final").containsPattern("Proposed by node-\\d");
        assertThat(page).containsPattern("Votes node-\\d, node-\\d, node-\\d Skipped before it node-\\d");
        assertThat(words("/block/0", "en")).contains("Block 0 final").doesNotContain("Proposed by");
        assertThat(words("/tx/" + PAYMENT.id(), "ja")).contains("トランザクション 確定", "支払い証明をダウンロード");
        get("/api/block/" + CHAIN.at(2).hash() + "/finality")
                .then()
                .statusCode(200)
                .body(containsString("node-"));
    }

    @Test
    void shouldShowTheValidatorsAndTheEvidenceOfAnyNode() {
        String accused = FakeVotes.nodeKey(VotingNetwork.NODES).publicKey().toHex();
        String page = words("/validators", "en");

        assertThat(page)
                .contains("Must agree 3", "May still go offline 1", "May be malicious 1")
                .contains("connected to 1 of 4 nodes", "remove: node-")
                .contains("node-4 Slot " + EVIDENCE_SLOT, "two processes use the same node key")
                .contains("rensa validators remove " + accused, "rensa validators arm", "Reported by node-2")
                .contains("so a count can fall")
                .doesNotContain("/validators/")
                .contains(
                        "Current version 2",
                        "Armed for rules 3 node-",
                        "old-node (unverified name) knows rules 1",
                        "stopped node-2 knows only rules 3, but the network uses rules 4");
    }

    @Test
    void shouldShowAMemberThatItDoesNotAskWithoutAnAlarm() {
        Patience.until("the member is shown", () -> words("/", "en").contains("auditor no direct link"));

        get("/api/peers").then().body("node.name", contains("auditor"));
        assertThat(words("/", "ja")).contains("auditor 直接の接続なし", "4 台のノードが一致");
        assertThat(words("/address/" + address(FakeVotes.nodeKey(8)), "en")).contains("auditor");
        assertThat(get("/lab").asString()).doesNotContain("auditor");
    }

    @Test
    void shouldCommandValidatorsOfTheLab() {
        String commanded = FakeVotes.nodeKey(1).publicKey().toHex();
        String other = FakeVotes.nodeKey(VotingNetwork.NODES).publicKey().toHex();

        assertThat(words("/lab", "en"))
                .contains("3 of 4 must agree on a block", "at most 1 lie", "All validators are honest.")
                .containsPattern("node-4 no lab \\d+ slot " + EVIDENCE_SLOT);
        behave(commanded, "silent").statusCode(200).body("done", is(true)).body("orders.name", contains("node-1"));
        assertThat(words("/lab", "en")).contains("Others skip the turns of the silent validators");
        assertThat(words("/lab", "ja")).contains("沈黙するバリデーターの順番は飛ばされます");
        behave(commanded, "honest").statusCode(200).body("done", is(true));

        behave(commanded, "evil").statusCode(400).body("code", is("invalid-behaviour"));
        behave("00".repeat(32), "silent").statusCode(400).body("code", is("unknown-node"));
        behave(other, "silent").statusCode(409).body("code", is("lab-off"));
    }

    private static ValidatableResponse behave(String node, String behaviour) {
        return given().contentType("application/json")
                .body(Map.of("node", node, "behaviour", behaviour))
                .post("/api/lab/validators")
                .then();
    }

    @Test
    void shouldShowThePolicyOfAJointPaymentAndWhoSigned() {
        String path = "/tx/" + VotingNetwork.JOINT_PAYMENT.id();
        String alice = Ecdsa.keyOf(ALICE).toHex();
        String bob = Ecdsa.keyOf(TestNetwork.BOB).toHex();
        String carol = Ecdsa.keyOf(TestNetwork.CAROL).toHex();

        assertThat(words(path, "en"))
                .contains(
                        "Joint account Signatures required: 2 / 3",
                        "Signed " + alice,
                        "Signed the bank",
                        "No signature recorded " + carol);
        assertThat(words(path, "ja")).contains("共同アカウント", "署名あり " + alice, "署名の記録なし " + carol);
        assertThat(words("/tx/" + VotingNetwork.PAYMENT.id(), "en")).doesNotContain("Joint account");
        JsonPath shown = get("/api" + path).jsonPath();
        assertThat(shown.getInt("joint.required")).isEqualTo(2);
        assertThat(shown.<String>getList("joint.keys")).containsExactlyInAnyOrder(alice, bob, carol);
        assertThat(shown.<String>getList("joint.signers")).containsExactlyInAnyOrder(alice, bob);
    }

    @Test
    void shouldShowOperationsInWordsAndNeverAsCoins() {
        String redemption = CHAIN.at(5).transactions().getFirst().id().toHex();

        assertThat(words("/tx/" + redemption, "en"))
                .contains("120 POINT", "Operations (2)", "100 POINT valid through 2026-01-31 order 4711");
        assertThat(words("/block/5", "ja")).contains("ルール 2", "120 POINT 利用");
        assertThat(words("/block/4", "en")).contains("2,150.5 POINT issue", "+2 more");
        assertThat(words("/address/" + address(ALICE), "en"))
                .contains(
                        "1,980.5 POINT valid through 2026-06-30 1,980.5 History",
                        "−100 POINT sale",
                        "+2,000.5 POINT issue",
                        "−10 POINT expiry");
        assertThat(words("/address/" + address(TestNetwork.CAROL), "en")).contains("points frozen 0 POINT");
        assertThat(words("/address/" + address(ALICE) + "?asset=&memo=welcome&from=&to=", "en"))
                .contains("+2,000.5 POINT")
                .doesNotContain("−100");
        get("/api/tx/" + redemption)
                .then()
                .body("amount", is(0))
                .body("recipient", is(address(ALICE)))
                .body("operations.quantity", contains("100", "20"));
        get("/api/address/" + address(ALICE) + "?at=2026-01-01").then().statusCode(400);
    }

    @Test
    void shouldShowAHoldFromItsBeginningToItsEnd() {
        String exchange = "/hold/" + Market.EXCHANGED.id();
        String partner = "/address/" + address(Market.PARTNER);
        List<String> ids =
                CHAIN.tip().transactions().stream().map(it -> it.id().toHex()).toList();

        assertThat(words(exchange, "en"))
                .contains("Hold exchanged", "5 POINT ⇄ 2 RNS", "Price 2 RNS", "&lt;b&gt;points");
        assertThat(words(exchange, "ja")).contains("仮押さえ 交換済み", "対価 2 RNS");
        assertThat(words("/hold/" + Market.TAKEN.id(), "en")).contains("Hold taken", "Taken 2.4 RNS Returned 0.6 RNS");
        assertThat(words("/hold/" + Market.OPEN.id(), "en")).contains("Hold open", "reserved, not paid");
        assertThat(get(exchange).asString()).contains("/tx/" + ids.get(1), "/tx/" + ids.get(3));
        assertThat(get("/tx/" + ids.get(3)).asString()).contains(exchange).doesNotContain("/asset/0000");
        assertThat(words("/tx/" + ids.get(0), "en")).contains("3 RNS Reserved, not paid.");
        assertThat(words("/tx/" + ids.get(2), "en")).contains("2.4 RNS Returned 0.6 RNS");
        assertThat(words("/tx/" + ids.get(3), "en")).contains("5 POINT ⇄ 2 RNS", "Price paid 2 RNS");
        assertThat(words(partner, "en"))
                .contains("In holds 5 POINT", "Holds placed by this account", "+5 POINT take", "−2 RNS price");
        assertThat(words("/address/" + address(TestNetwork.BOB), "en"))
                .contains(
                        "−2.4 RNS In holds −2.4 RNS paid from hold",
                        "In holds −0.6 RNS release",
                        "In holds +3 RNS hold",
                        "These sums count coins on hold as sent")
                .doesNotContain("+0.6");
        assertThat(words("/address/" + address(TestNetwork.BOB) + "/statement?from=2026-01-01", "ja"))
                .contains("仮押さえ分の支払い −2.4 −2.4");
        assertThat(words("/address/" + address(TestNetwork.BOB) + "/holds?direction=incoming", "en"))
                .contains("5 POINT ⇄ 2.5 RNS open");
        assertThat(words(partner + "/statement?from=2026-01-01", "en"))
                .contains("take +2.4", "price −2", "Hold 5 POINT ⇄ 2 RNS");
        assertThat(words("/asset/POINT", "en")).contains("In holds 5");
        get("/api" + exchange).then().body("state", is("exchanged")).body("steps.kind", contains("hold", "take"));
        get("/api/tx/" + ids.get(2)).then().body("amount", is(0)).body("operations.taken", contains(240_000_000));
        get("/api" + partner + "/holds").then().body("holds.terms.price.quantity", contains("2.5"));
        get("/api/search?q=" + Market.EXCHANGED.id()).then().body("results.path", contains(exchange));
        get("/api/hold/" + "0".repeat(64)).then().statusCode(404).body("code", is("unknown-hold"));
        get("/api/hold/xyz").then().statusCode(400);
        get("/api" + partner + "/holds?direction=sideways").then().statusCode(400);
        get("/api" + partner + "/holds?after=zz").then().statusCode(400);
    }

    @Test
    void shouldSayWhoPaidWhomAndWhetherAnOfferIsOpen() {
        String bob = address(TestNetwork.BOB);
        String partner = address(Market.PARTNER);
        List<String> pages = CHAIN.tip().transactions().stream()
                .map(it -> words("/tx/" + it.id(), "en"))
                .toList();

        assertThat(pages.get(2))
                .contains("Paid 2.4 RNS From " + bob + " To " + partner, "Signed by " + partner)
                .doesNotContain("From " + partner);
        assertThat(pages.get(3))
                .contains(
                        "5 POINT ⇄ 2 RNS exchanged",
                        "Paid 5 POINT From " + bob + " To " + partner,
                        "Price paid 2 RNS From " + partner + " To " + bob);
        assertThat(pages.get(4))
                .contains("5 POINT ⇄ 2.5 RNS offer open", "Reserved, not paid.")
                .doesNotContain("Paid", "exchanged");
        assertThat(pages.get(0)).contains("3 RNS hold taken");
    }

    @Test
    void shouldShowTheSumOfOneShop() {
        String shop = "shop=" + address(TestNetwork.CAROL);

        assertThat(words("/asset/POINT?month=2026-01&" + shop, "en")).contains("may be incomplete 77.7");
        get("/asset/POINT?from=2026-01-01&to=2026-01-31&shop=").then().statusCode(200);
        get("/api/asset/POINT/shops?from=2026-01-01&to=2026-01-31&" + shop)
                .then()
                .body("shops.redeemed", contains(777));
        get("/api/asset/POINT/shops?shop=nobody").then().statusCode(400);
    }

    @Test
    void shouldShowRefundsPerShopAndTheGuardian() {
        assertThat(words("/asset/POINT?month=2026-03", "en"))
                .contains("+ Issued (less 1.5 revoked) −1.5 − Redeemed (less 20 refunded) −20")
                .contains("Given per shop", "(less 0.7 revoked) 4.3")
                .contains("Refunded After refunds", "19.5 −19.5 Other shops 0.5 −0.5", "Guardian " + address(ALICE));
        assertThat(words("/asset/POINT?month=2026-03", "ja")).contains("利用取消 20 を差し引き済み", "ガーディアン");
        get("/api/asset/POINT").then().body("guardian", is(address(ALICE)));
    }

    @Test
    void shouldShowAnAssetAndFindIt() {
        assertThat(words("/asset/point?month=2026-01", "en"))
                .contains(
                        "&lt;i&gt;喫茶&lt;/i&gt; points POINT 1,980.5 POINT",
                        "Holders 1",
                        "2026-01-31 0 0 50 1,980.5",
                        "What expires when 2026-06-30 1,980.5 100.0 % Largest")
                .contains(
                        "closed",
                        "+ Issued 2,150.5 − Redeemed 120 − Expired 50 Outstanding at the end 1,980.5",
                        "UTC+09:00",
                        "--month 2026-01");
        assertThat(get("/api/asset/POINT/statement.csv?month=2026-01").asString())
                .contains("2150.5");
        get("/api/asset/GOLD").then().statusCode(404).body("code", is("unknown-asset"));
        given().queryParam("q", "喫茶").get("/api/search").then().body("results.path", contains("/asset/POINT"));
        get("/api/search?q=poi").then().body("results.path", contains("/asset/POINT"));
        get("/api/search?q=" + Cafe.POINT.id()).then().body("results.kind", contains("asset"));
        given().queryParam("q", VotingNetwork.MEMO)
                .get("/api/search")
                .then()
                .body("results.id", contains(PAYMENT.id().toHex()));
        given().queryParam("q", "order 47").get("/api/search").then().body("results.label", contains("order 4711"));
    }

    @Test
    void shouldNotOpenThePaymentOfALongerOrderNumber() {
        get("/api/search?q={q}", "order 471")
                .then()
                .body("onlySimilar", is(true))
                .body("more", is(false));
        get("/api/search?q={q}", "order 4711").then().body("onlySimilar", is(false));

        given().redirects()
                .follow(false)
                .get("/search?q={q}", "order 471")
                .then()
                .statusCode(200)
                .body(containsString("No payment has exactly this memo"), containsString("order 4711"));
    }

    @Test
    void shouldMoveTheClockAndCountAgesFromThere() {
        long later =
                CHAIN.tip().header().timestampMillis() + Duration.ofDays(20_000).toMillis();
        moveClock(Map.of("timeMillis", 1)).statusCode(400).body("code", is("out-of-range"));
        moveClock(Map.of("days", 1, "months", 1)).statusCode(400);
        try {
            moveClock(Map.of("timeMillis", later + 60_000)).statusCode(200).body("done", is(true));
            // The fourth node has no lab, and fake nodes do not tell each other.
            given().body(Map.of("timeMillis", later + 60_000)).put(nodes.getLast() + "/lab/clock");

            Patience.until("the page says it", () -> words("/blocks", "en").contains("20000d ago"));
        } finally {
            nodes.forEach(node -> given().body("{}").put(node + "/lab/clock"));
            // An open page of a later test would reload when the notice goes.
            Patience.until("the clock is back", () -> !get("/blocks").asString().contains("moved-clock"));
        }
    }

    private static ValidatableResponse moveClock(Map<String, ?> body) {
        return given().contentType("application/json")
                .body(body)
                .post("/api/lab/clock")
                .then();
    }

    @Test
    void shouldSayWhyNoBlockBecomesFinal() {
        nodes.forEach(node -> get(node + "/test/standstill"));

        Patience.until("the page says it", () -> words("/", "en").contains("No block becomes final"));

        assertThat(words("/", "en"))
                .contains("The first start is waiting.", "first-start", "This node reaches 2 of 4 validators.")
                .containsPattern("Command: +rensa validators resume");
        assertThat(get("/api/validators").<String>path("problems[0].standstill.code"))
                .isEqualTo("first-start");
        assertThat(words("/validators", "ja")).contains("ブロックが確定しない状態です", "ノードからの報告", "初回の起動を待っています");
    }

    @Test
    void shouldHandOutReceiptsInTheirOneForm() throws Exception {
        var answer = get("/api/tx/" + PAYMENT.id() + "/receipt");

        assertThat(Receipt.parse(answer.asString()).verify(GENESIS).height()).isEqualTo(2);
        assertThat(answer.header("Content-Disposition")).contains("receipt-" + PAYMENT.id() + ".json");
        assertThat(GenesisDocument.parse(get("/api/genesis").asString()).networkHash())
                .isEqualTo(GENESIS.networkHash());
        get("/api/tx/" + "0".repeat(64) + "/receipt").then().statusCode(404).body(containsString("no-receipt"));
    }

    /** What a reader sees of a page, with single spaces. */
    private static String words(String path, String language) {
        return given().cookie("rensa-lang", language)
                .get(path)
                .then()
                .statusCode(200)
                .extract()
                .asString()
                .replaceAll("(?s)<head>.*</head>", "")
                .replaceAll("<[^>]*>", " ")
                .replaceAll("&#39;", "'")
                .replaceAll("\\s+", " ")
                .replaceAll(" ([,:.])", "$1");
    }
}
