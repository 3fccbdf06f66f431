package dev.rensa.node.api;

import static io.restassured.RestAssured.given;

import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that mines by itself, and therefore needs its own application. */
@QuarkusTest
@WithTestResource(MiningApiTest.OnDemand.class)
@Tag("slow")
class MiningApiTest {

    private static final String KEY = "the miner's key";

    public static final class OnDemand implements QuarkusTestResourceLifecycleManager {

        @Override
        public Map<String, String> start() {
            return Map.of("rensa.admin-key", KEY, "rensa.mining.mode", "on-demand");
        }

        /** Its settings replace those of {@link TestNetwork}. */
        @Override
        public int order() {
            return 1;
        }

        @Override
        public void stop() {
            // It has started nothing.
        }
    }

    @Test
    void shouldObeyWithTheKey() {
        for (String path : List.of("/mining/stop", "/mining/start", "/mine")) {
            given().header("X-Rensa-Admin-Key", KEY)
                    .contentType("application/json")
                    .post(path)
                    .then()
                    .statusCode(200);
        }
    }
}
