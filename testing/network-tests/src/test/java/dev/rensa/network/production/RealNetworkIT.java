package dev.rensa.network.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.cli.rest.JsonClient;
import dev.rensa.cli.rest.RefusedException;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalService;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.TestGenesis;
import dev.rensa.protocol.genesis.Genesis;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The plain programs on a network without the faucet, with default settings. An empty value removes a fixture's. */
class RealNetworkIT {

    private static final String BACKUP = "{\"passphrase\":\"the caller chooses this\"}";

    private final Genesis genesis = TestGenesis.ofValidators("town", 1, 100, 1 << 20, List.of());

    @Test
    void shouldTakeNoLocalCallerForAnAdministrator(@TempDir Path directory) {
        try (LocalNetwork network = LocalNetwork.ofValidators(directory, 1, 1, genesis, Map.of("rensa.admin-key", ""));
                LocalWallet keyless = new LocalWallet(network, "keyless", Map.of(LocalWallet.ADMIN_KEY_SETTING, ""));
                LocalWallet guarded =
                        new LocalWallet(network, "guarded", Map.of("rensa.wallet.access.key-export", ""))) {
            JsonClient stranger = client(keyless, Map.of());
            keyless.start();
            guarded.start();
            keyless.awaitLive();
            assertThat(stranger.get("/status", JsonNode.class).has("nodes")).isTrue();
            assertRefused("no-node", () -> post(stranger, "/backup", BACKUP));

            network.start(1);
            keyless.awaitReady();
            guarded.awaitReady();

            assertRefused("admin-key-required", () -> stranger.get("/wallets", JsonNode.class));
            assertRefused("admin-key-required", () -> post(stranger, "/backup", BACKUP));
            assertRefused(
                    "admin-key-required",
                    () -> post(
                            LocalService.withAdminKey(keyless.url()), "/keys", "{\"name\":\"me\",\"role\":\"admin\"}"));
            assertRefused(
                    "admin-key-required",
                    () -> new JsonClient(network.nodes().getFirst().url())
                            .call("DELETE", "/history/backup", JsonNode.class));
            JsonClient administrator = client(guarded, Map.of("X-Rensa-Api-Key", LocalService.ADMIN_KEY));
            assertThat(post(administrator, "/wallets", "{\"label\":\"shop\"}").has("address"))
                    .isTrue();
            assertRefused("key-export-off", () -> post(administrator, "/backup", BACKUP));
        }
    }

    /** Accepts every media type, because a backup is no JSON. */
    private static JsonClient client(LocalWallet wallet, Map<String, String> credentials) {
        Map<String, String> headers = new HashMap<>(credentials);
        headers.put("Accept", "*/*");
        return new JsonClient(wallet.url().toString(), _ -> Optional.empty(), Duration.ofMinutes(1), headers);
    }

    private static JsonNode post(JsonClient client, String path, String body) {
        return client.postBytes(path, body.getBytes(StandardCharsets.UTF_8), "application/json", JsonNode.class);
    }

    private static void assertRefused(String code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(code));
    }
}
