package dev.rensa.node.app;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.node.app.settings.CannotStartException;
import dev.rensa.node.app.settings.NodeConfig;
import dev.rensa.node.app.settings.SettingsBounds;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsBoundsTest {
    @Test
    void shouldTakeTheDefaults() {
        assertThatCode(() -> check(Map.of())).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rensa.max-reorg-depth              | 0         | rensa.max-reorg-depth is 0 and must be at least 1
            rensa.peer.port                    | 70000     | rensa.peer.port is 70000 and must be in the range 0 to 65535
            rensa.peer.max                     | 0         | rensa.peer.max is 0 and must be in the range 1 to 10000
            rensa.discovery.interval           | 10ms      | rensa.discovery.interval must be longer than or equal to 1 second
            rensa.mining.max-hashes-per-second | -1        | rensa.mining.max-hashes-per-second is -1 and must be in the range 1 to
            rensa.mining.heartbeat             | 0s        | rensa.mining.heartbeat must be longer than or equal to 1 second
            rensa.mempool.max-bytes            | 1000      | rensa.mempool.max-bytes is 1000 and must be in the range 1048576 to
            rensa.mempool.max-per-sender       | 0         | rensa.mempool.max-per-sender is 0
            rensa.mempool.max-nonce-gap        | -5        | rensa.mempool.max-nonce-gap is -5
            rensa.mempool.expiry               | 400000d   | rensa.mempool.expiry must be shorter than or equal to 365 days
            rensa.history.window               | 30m       | rensa.history.window is only 1800 seconds
            rensa.api.max-transaction-body     | 10        | rensa.api.max-transaction-body is 10
            rensa.api.max-batch                | 0         | rensa.api.max-batch is 0
            rensa.api.max-event-clients        | -1        | rensa.api.max-event-clients is -1
            """)
    void shouldNameTheKeyAndItsBounds(String key, String value, String sentence) {
        assertThatThrownBy(() -> check(Map.of(key, value)))
                .isInstanceOf(CannotStartException.class)
                .hasMessageContaining(sentence);
    }

    @Test
    void shouldTakeAWindowOfADayAndAShorterOneOnRequest() {
        assertThatCode(() -> {
                    check(Map.of("rensa.history.window", "1d"));
                    check(Map.of("rensa.history.window", "30s", "rensa.history.allow-short-window", "true"));
                })
                .doesNotThrowAnyException();
    }

    @Test
    void shouldNameAllThatIsWrongAtOnce() {
        assertThatThrownBy(() -> check(Map.of("rensa.peer.port", "-1", "rensa.api.max-batch", "0")))
                .hasMessageContaining("rensa.peer.port is -1")
                .hasMessageContaining("rensa.api.max-batch is 0");
    }

    private static void check(Map<String, String> settings) {
        SettingsBounds.check(new SmallRyeConfigBuilder()
                .withMapping(NodeConfig.class)
                .withSources(new PropertiesConfigSource(settings, "test", 100))
                .addDiscoveredConverters()
                .build()
                .getConfigMapping(NodeConfig.class));
    }
}
