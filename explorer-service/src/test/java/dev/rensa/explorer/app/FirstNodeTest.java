package dev.rensa.explorer.app;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import dev.rensa.explorer.fixture.JoinedNetwork;
import dev.rensa.explorer.fixture.TestNetwork;
import dev.rensa.fixture.Patience;
import io.quarkus.test.common.TestResourceScope;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.net.URL;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first minutes of an explorer that was started before its network. */
@QuarkusTest
@WithTestResource(value = JoinedNetwork.class, scope = TestResourceScope.RESTRICTED_TO_CLASS)
@Tag("slow")
class FirstNodeTest {

    private static final String WHOLE_NODE = "find { it.report?.name == 'node-2' }";

    @Inject
    ExplorerConfig config;

    @TestHTTPResource(value = "/health/ready", management = true)
    URL ready;

    @TestHTTPResource(value = "/health/live", management = true)
    URL live;

    @Test
    void shouldSayWhatItWaitsForAndThenFollowTheChain() {
        helpsWithoutANode();
        waitsForOldBlocks();
        followsAWholeNode();
    }

    private void helpsWithoutANode() {
        get(live).then().statusCode(200);
        get(ready).then().statusCode(503);
        get("/api/blocks").then().statusCode(503);
        assertThat(get("/").then().statusCode(200).extract().asString()).contains("./rensa up");
    }

    private void waitsForOldBlocks() {
        node(0, "/test/start");
        Patience.until(
                "the index has met the node",
                () -> get("/api/index").jsonPath().getInt("targetHeight") == JoinedNetwork.CHAIN.height());
        get("/api/index")
                .then()
                .body("state", equalTo("waiting"))
                .body("height", equalTo(0))
                .body("code", equalTo("history-missing"))
                .body("detail", allOf(containsString("node-1"), containsString("has every block")));
        assertThat(get("/").asString()).contains("lacks the latest payments").containsOnlyOnce("/api/index/rebuild");
        String account = "/address/" + TestNetwork.address(TestNetwork.ALICE);
        for (String figures : List.of("", "/balance", "/statement")) {
            get("/api" + account + figures).then().statusCode(503).body("code", equalTo("history-missing"));
        }
        assertThat(get(account + "?lang=ja").asString()).contains("最近の送金が反映されていません");
        get("/api/tx/" + "00".repeat(32)).then().statusCode(404).body("detail", containsString("block 0 of 30"));
    }

    private void followsAWholeNode() {
        node(1, "/test/start");
        Patience.until(
                "the index is current",
                () -> get("/api/index").jsonPath().getString("state").equals("current"));
        Patience.until(
                "the node's chain is indexed",
                () -> get("/api/blocks/tip/hash")
                        .asString()
                        .equals(JoinedNetwork.CHAIN.tip().hash().toHex()));
        get(ready).then().statusCode(200);

        Patience.until(
                "its events are followed",
                () -> "events".equals(get("/api/nodes").jsonPath().getString(WHOLE_NODE + ".followedBy")));
        node(1, "/test/mine");
        Patience.until(
                "the new block is indexed",
                () -> get("/api/blocks/tip/height").asString().equals(Long.toString(JoinedNetwork.CHAIN.height() + 1)));
        Patience.until(
                "the tree says who had it first",
                () -> get("/api/nodes")
                        .jsonPath()
                        .getString(WHOLE_NODE + ".nodeKey")
                        .equals(get("/api/tree").jsonPath().getString("blocks[0].firstSeenBy")));
    }

    private void node(int index, String path) {
        given().baseUri(config.nodes().orElseThrow().get(index).toString())
                .get(path)
                .then()
                .statusCode(200);
    }
}
