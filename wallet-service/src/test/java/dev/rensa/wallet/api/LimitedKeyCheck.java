package dev.rensa.wallet.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.wallet.fixture.OpenApiRequests.Request;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Repeats a valid request of every operation with keys that are limited to a wallet that none of them concerns. */
final class LimitedKeyCheck {

    /** The secret of the link in its body permits it, whatever the key. */
    private static final String BY_LINK = "POST /cards/view";

    private static final ObjectMapper JSON = new ObjectMapper();

    private LimitedKeyCheck() {}

    static void assertNothingLeaks(GoodRequests.Client client, GoodRequests good)
            throws IOException, InterruptedException {
        String own =
                create(client, "/wallets", "{\"label\":\"own\"}").path("id").asText();
        List<String> foreign = new ArrayList<>(List.of("\"faucet\""));
        good.ids().stream().filter(id -> id.matches("[0-9a-f-]{32,36}")).forEach(foreign::add);
        String address = create(client, "/wallets", "{\"label\":\"other\",\"reference\":\"other-1\"}")
                .path("address")
                .asText();
        Request names = new Request(
                "GET /names", "GET", "/names?names=own%0Aother%0Aother-1&addresses=" + address, Map.of(), null);
        for (String role : List.of("spender", "approver")) {
            String key = create(
                            client,
                            "/keys",
                            "{\"name\":\"till\",\"role\":\"%s\",\"wallets\":[\"%s\"]}".formatted(role, own))
                    .path("secret")
                    .asText();
            assertThat(JSON.readTree(client.send(names, key).body()).findValuesAsText("id"))
                    .containsExactly(own);
            for (Request request : good.served().values()) {
                GoodRequests.Answer answer = client.send(request, key);
                if (ScopeGuard.PERMITTED.contains(request.operation())
                        && !request.operation().contains("{paymentId}")) {
                    assertThat(answer.body()).as("%s as %s", request, role).doesNotContain(foreign);
                } else if (!request.operation().equals(BY_LINK)) {
                    assertThat(answer.status()).as("%s as %s", request, role).isIn(403, 404);
                }
            }
        }
    }

    static JsonNode create(GoodRequests.Client client, String path, String body)
            throws IOException, InterruptedException {
        Request request = new Request("POST " + path, "POST", path, Map.of("Content-Type", "application/json"), body);
        GoodRequests.Answer answer = client.send(request, null);
        assertThat(answer.status()).as(answer.body()).isEqualTo(201);
        return JSON.readTree(answer.body());
    }
}
