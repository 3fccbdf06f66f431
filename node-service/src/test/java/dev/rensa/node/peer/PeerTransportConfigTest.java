package dev.rensa.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerTransportConfigTest {

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, , 192.0.2.7, false",
        "127.0.0.1, , 127.0.0.1, true",
        "127.0.0.1, proxy.example, 192.0.2.7, true",
        "0.0.0.0, , 192.0.2.7, true"
    })
    void shouldHideAPortOnLoopbackFromOtherMachines(
            String bound, @Nullable String advertised, String peer, boolean isReachable) {
        PeerTransportConfig config = new PeerTransportConfig(
                PeerNode.NETWORK,
                Optional.empty(),
                bound,
                7400,
                Optional.ofNullable(advertised),
                "node",
                "test",
                Set.of(),
                PeerNode.MAX_BLOCK_BYTES,
                Optional.empty(),
                PeerNode.LIMITS);

        assertThat(config.isReachableFrom(peer)).isEqualTo(isReachable);
    }
}
