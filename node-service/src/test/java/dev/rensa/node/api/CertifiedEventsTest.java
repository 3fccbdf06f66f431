package dev.rensa.node.api;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.mnemonic.AccountPath;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import java.io.IOException;
import java.net.URI;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The events of a network's only validator. */
@QuarkusTest
@WithTestResource(OneValidator.class)
class CertifiedEventsTest {

    @TestHTTPResource("/events?types=block")
    URI events;

    @Test
    void shouldPushAFinalBlockOnlyToAClientThatPrefersIt() throws IOException {
        try (EventClient plain = new EventClient(events, Optional.empty());
                EventClient wallet = new EventClient(events, Optional.empty(), "Prefer: blocks=certified")) {
            Patience.until("the node is ready", () -> given().get("/status").path("ready"));
            plain.awaitId();
            wallet.awaitId();

            ApiClient.submit(payment()).statusCode(200);

            JsonPath pushed = JsonPath.from(wallet.next().data());
            assertThat(Base64.getDecoder().decode(pushed.getString("certified")))
                    .isEqualTo(given().get("/chain/certified?limit=1&from=" + pushed.getLong("height"))
                            .asByteArray());
            assertThat(plain.next().data()).contains("\"height\"").doesNotContain("certified");
        }
    }

    private static Transaction payment() {
        BlockHash network = BlockHash.fromHex(given().get("/status").path("networkHash"));
        PrivateKey faucet = AccountPath.derive(
                Mnemonic.parse(DevelopmentGenesis.FAUCET_MNEMONIC).toSeed(""), 0);
        return TransferBody.of(
                        Genesis.networkId(network),
                        faucet.publicKey(),
                        0,
                        TestNetwork.key(1).publicKey(),
                        Amount.ofMon(1))
                .sign(faucet, network, new byte[32]);
    }
}
