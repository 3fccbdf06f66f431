package dev.rensa.explorer.api;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.explorer.fixture.SplitNetwork;
import dev.rensa.explorer.fixture.TestNetwork;
import dev.rensa.protocol.api.Problem;
import io.quarkus.test.common.TestResourceScope;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URL;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What cannot be understood exactly is refused, with the name of the parameter or field. */
@QuarkusTest
@WithTestResource(value = SplitNetwork.class, scope = TestResourceScope.MATCHING_RESOURCES)
class ExactInputTest {

    private static final Set<String> NUMBERS = Set.of("integer", "number");

    @TestHTTPResource("/api/events")
    URL events;

    @BeforeEach
    void waitForTheNetwork() {
        SplitNetwork.untilSeen();
    }

    /** Every parameter of the API that is a number, found in its own description, so that a new one is tested too. */
    @Test
    void shouldNameTheParameterWhoseNumberCannotBeRead() throws IOException {
        JsonNode paths = new ObjectMapper()
                .readTree(get("/q/openapi?format=json").asByteArray())
                .path("paths");
        Set<String> tested = new TreeSet<>();
        for (var path : paths.properties()) {
            for (JsonNode parameter : path.getValue().path("get").path("parameters")) {
                String name = parameter.path("name").asText();
                boolean number = NUMBERS.contains(parameter.at("/schema/type").asText());
                if (number && parameter.path("in").asText().equals("query")) {
                    String url = path.getKey()
                            .replace("{address}", TestNetwork.address(TestNetwork.ALICE))
                            .replace("{asset}", "POINT");
                    refuseNumbers(url, name);
                    tested.add(path.getKey() + " " + name);
                }
            }
        }
        assertThat(tested).hasSizeGreaterThanOrEqualTo(9).contains("/api/stats blocks", "/api/lab/odds share");
    }

    private static void refuseNumbers(String path, String name) {
        for (String value : List.of("abc", "1.5", "-1", "9223372036854775808", "0x10", "%201", "NaN")) {
            given().urlEncodingEnabled(false)
                    .get(path + "?" + name + "=" + value)
                    .then()
                    .statusCode(400)
                    .contentType(Problem.MEDIA_TYPE)
                    .body("code", equalTo("out-of-range"))
                    .body("detail", containsString("`" + name + "` must be a "));
        }
        given().urlEncodingEnabled(false)
                .get(path + "?" + name + "=")
                .then()
                .statusCode(400)
                .body("code", equalTo("empty-parameter"))
                .body("detail", containsString("`" + name + "` is empty"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /api/stats?blocks=5&blocks=6                | repeated-parameter | blocks
        /api/search?q=1&q=2                         | repeated-parameter | `q` is
        /api/events?types=                          | empty-parameter    | types
        /api/events?types=block,blok                | invalid-types      | types
        /api/reorganisations?after=                 | empty-parameter    | after
        /api/replay?after=5                         | invalid-cursor     | after
        /api/replay?from=9&to=8                     | out-of-range       | from must be between 0
        /api/lab/odds?share=x&attackers=y           | out-of-range       | `share` must be
        """)
    void shouldRefuseParametersThatWouldHaveToBeGuessed(String path, String code, String words) {
        get(path)
                .then()
                .statusCode(400)
                .contentType(Problem.MEDIA_TYPE)
                .body("code", equalTo(code))
                .body("detail", containsString(words));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /miners?blocks=abc                          | blocks must be a whole number
        /charts?blocks=                             | `blocks` is empty
        /charts?blocks=120&blocks=1000              | `blocks` is given 2 times
        /blocks?from=                               | `from` is empty
        /blocks?from=x                              | not a height
        /block/1?start=x                            | not a position
        /tree?after=x                               | after must be
        /?lang=fr                                   | lang must be `en` or `ja`
        /preferences?theme=purple&to=/              | theme must be `light`
        /preferences?lang=fr                        | lang must be `en` or `ja`
        """)
    void shouldShowAPageThatNamesTheParameter(String path, String words) {
        String page = given().redirects()
                .follow(false)
                .get(path)
                .then()
                .statusCode(400)
                .contentType("text/html")
                .extract()
                .asString();

        assertThat(page).contains(words);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"nodes\":[\"KEY\"],\"action\":\"mine\",\"blocks\":1.9}",
                "{\"nodes\":[\"KEY\"],\"action\":\"mine\",\"blocks\":\"1\"}",
                "{\"nodes\":[\"KEY\"],\"action\":\"mine\",\"blocks\":true}",
                "{\"nodes\":[\"KEY\"],\"action\":\"mine\",\"blocks\":1,\"blocks\":2}",
                "{\"nodes\":[\"KEY\"],\"action\":\"mine\",\"block\":1}",
                "{\"nodes\":[\"KEY\"],\"action\":\"mine\",\"blocks\":1}{}",
                "{\"nodes\":\"KEY\",\"blocks\":[1]}",
                "no JSON"
            })
    void shouldRefuseAnOrderThatIsNotExact(String body) {
        given().contentType("application/json")
                .body(body)
                .post("/api/lab/mining")
                .then()
                .statusCode(400)
                .contentType(Problem.MEDIA_TYPE)
                .body("code", equalTo("invalid-body"))
                .body("detail", containsString("openapi"));
    }

    @Test
    void shouldRefuseATruthValueThatIsNone() {
        for (String value : List.of("1", "\"yes\"", "\"\"", "\"true\"")) {
            given().contentType("application/json")
                    .body("{\"heal\":" + value + "}")
                    .post("/api/lab/links")
                    .then()
                    .statusCode(400)
                    .body("detail", containsString("`heal`"));
        }
    }

    @Test
    void shouldNameTheMethodsOfAPath() {
        given().post("/api/blocks")
                .then()
                .statusCode(405)
                .contentType(Problem.MEDIA_TYPE)
                .header("Allow", "GET, HEAD, OPTIONS")
                .body("detail", containsString("GET"));
        given().get("/api/lab/heal").then().statusCode(405).header("Allow", "OPTIONS, POST");
        given().delete("/api/tx").then().statusCode(405).header("Allow", "OPTIONS, POST");
        given().put("/miners").then().statusCode(405).header("Allow", "GET, HEAD, OPTIONS");
        given().options("/api/lab/story").then().statusCode(200).header("Allow", "DELETE, GET, HEAD, OPTIONS, POST");
        given().post("/api/nothing").then().statusCode(404);
    }

    @Test
    void shouldKeepProxiesFromHoldingEventsBack() throws IOException {
        var connection = (HttpURLConnection) events.openConnection();
        try (var _ = connection.getInputStream()) {
            assertThat(connection.getHeaderField("X-Accel-Buffering")).isEqualTo("no");
            assertThat(connection.getHeaderField("Cache-Control")).isEqualTo("no-store");
        } finally {
            connection.disconnect();
        }
    }

    @Test
    void shouldNameTheTypesThatAPathTakesAndGives() {
        given().contentType("application/json")
                .body("{}")
                .post("/api/tx")
                .then()
                .statusCode(415)
                .header("Accept", "text/plain")
                .body("detail", containsString("text/plain"));
        given().contentType("text/plain")
                .body("{}")
                .post("/api/lab/split")
                .then()
                .statusCode(415)
                .body("detail", containsString("application/json"));
        given().accept("image/png").get("/api/status").then().statusCode(406).body("detail", containsString("json"));
    }
}
