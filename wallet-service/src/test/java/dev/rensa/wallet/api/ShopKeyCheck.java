package dev.rensa.wallet.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.wallet.fixture.OpenApiRequests.Request;
import java.io.IOException;
import java.util.Map;
import java.util.Set;

/** Repeats a valid request of every operation with the key of a till and of an enroller. SECURITY.md has these lists. */
final class ShopKeyCheck {

    private static final Set<String> PUBLIC = Set.of("GET /accounts/{address}/qr.svg", "POST /cards/view");

    /** The sale is another shop's. */
    private static final Map<String, String> OF_A_TILL = Map.of(
            "GET /tills/current", "",
            "POST /cards/balance", "",
            "POST /sales", "other-shop",
            "GET /sales", "other-shop",
            "GET /sales/{order}", "other-shop",
            "GET /sales/{order}/receipt", "other-shop",
            "POST /sales/{order}/refunds", "other-shop");

    /** An administrator has created the wallet. */
    private static final Map<String, String> OF_AN_ENROLLER = Map.of(
            "POST /wallets", "reference-taken",
            "POST /wallets/{id}/cards", "unknown-wallet",
            "GET /wallets/{id}/cards", "unknown-wallet",
            "POST /wallets/{id}/cards/lost", "unknown-wallet",
            "DELETE /wallets/{id}/cards/{cardId}", "unknown-wallet");

    private static final ObjectMapper JSON = new ObjectMapper();

    private ShopKeyCheck() {}

    static void assertEachDoesOnlyItsOwn(GoodRequests.Client client, GoodRequests good)
            throws IOException, InterruptedException {
        String shop = LimitedKeyCheck.create(client, "/wallets", "{\"label\":\"florist\"}")
                .path("id")
                .asText();
        check(client, good, "\"till\",\"shop\":\"" + shop + "\",\"assets\":[{\"asset\":\"FUZZ\"}]", OF_A_TILL);
        check(client, good, "\"enroller\"", OF_AN_ENROLLER);
    }

    private static void check(GoodRequests.Client client, GoodRequests good, String role, Map<String, String> own)
            throws IOException, InterruptedException {
        String key = LimitedKeyCheck.create(client, "/keys", "{\"name\":\"stolen\",\"role\":" + role + "}")
                .path("secret")
                .asText();
        for (Request request : good.served().values()) {
            GoodRequests.Answer answer = client.send(request, key);
            assertThat(
                            answer.isGood()
                                    ? ""
                                    : JSON.readTree(answer.body()).path("code").asText("no code"))
                    .as("%s as %s", request, role)
                    .isEqualTo(
                            PUBLIC.contains(request.operation())
                                    ? ""
                                    : own.getOrDefault(request.operation(), "role-missing"));
        }
    }
}
