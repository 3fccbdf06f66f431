package dev.rensa.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.service.origin.RequestOrigin;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Who is an administrator, and which I/O errors are the client's, and so are not logged. */
class NodeHttpTest {

    private static final RequestOrigin LOCAL = new RequestOrigin("127.0.0.1", "localhost", Optional.empty(), false);
    private static final RequestOrigin PROXY = new RequestOrigin("127.0.0.1", "localhost", Optional.empty(), true);

    private final NodeHttp rules = withoutKey(DevelopmentGenesis.get());

    private static NodeHttp withoutKey(Genesis genesis) {
        return new NodeHttp(
                () -> new ApiSettings(Optional.empty(), Optional.of("hold"), 1_000, 10, Set.of()), () -> genesis);
    }

    @Test
    void shouldTakeALocalCallerForTheAdministratorOnlyOnATestNetwork() {
        rules.requireAdmin(LOCAL, null);

        assertThatThrownBy(() -> rules.requireAdmin(PROXY, null)).hasMessageContaining("not through a proxy");
        assertThatThrownBy(() -> withoutKey(TestNetwork.GENESIS).requireAdmin(LOCAL, "any key"))
                .hasMessageContaining("set rensa.admin-key");
    }

    @Test
    void shouldPermitOnlyTheHoldWithItsKey() {
        assertThat(rules.permitsHold(HttpMethod.PUT, "/history/backup/7", "hold"))
                .isTrue();
        assertThat(rules.permitsHold(HttpMethod.PUT, "/history/backup/7", "other"))
                .isFalse();
        assertThat(rules.permitsHold(HttpMethod.PUT, "/history/backup/7", null)).isFalse();
        assertThat(rules.permitsHold(HttpMethod.DELETE, "/history/backup", "hold"))
                .isFalse();
        assertThat(rules.permitsHold(HttpMethod.PUT, "/validators/rules/3", "hold"))
                .isFalse();
    }

    @Test
    void shouldExpectThatAClientGoesAway() {
        assertThat(List.of(
                        new IOException("Connection reset by peer"),
                        new UncheckedIOException(new IOException("Broken pipe")),
                        new IllegalStateException(new IOException("stream was reset"))))
                .allSatisfy(e -> assertThat(rules.refusal(e)).hasMessage("the request cannot be read"));
    }

    @Test
    void shouldNotBlameTheClientForTheDisk() {
        StorageException failure = new StorageException("a defect of the disk", new IOException("bad sector"));

        assertThat(rules.refusal(failure)).isNull();
        assertThat(rules.failure(failure)).hasMessageContaining("storage");
    }
}
