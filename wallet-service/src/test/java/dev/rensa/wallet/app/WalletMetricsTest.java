package dev.rensa.wallet.app;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.Rounds;
import dev.rensa.wallet.fixture.WalletSteps;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import java.net.URL;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class WalletMetricsTest {

    private static final String BUCKET = "rensa_wallet_transfers_finality_seconds_bucket";

    FakeChain chain;

    @TestHTTPResource(value = "/metrics", management = true)
    URL metrics;

    @Test
    void shouldCountTheTimeToFinalInTheBucketsThatTheDashboardReads() {
        WalletSteps.awaitNodes();
        double before = value(BUCKET + "{le=\"3600.0\"");

        WalletSteps.pay("faucet", WalletSteps.address(WalletSteps.wallet("timed")), "");

        Rounds.await().untilAsserted(() -> {
            chain.mine();
            assertThat(value(BUCKET + "{le=\"3600.0\"")).isGreaterThan(before);
        });
    }

    private double value(String series) {
        String line = given().get(metrics)
                .asString()
                .lines()
                .filter(each -> each.startsWith(series))
                .findFirst()
                .orElseThrow();
        return Double.parseDouble(line.split(" ", -1)[1]);
    }
}
