package dev.rensa.wallet.app;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WalletConfigTest {
    @ParameterizedTest
    @CsvSource({
        "rensa.wallet.packing.enabled, rensa.wallet.packing.enabled",
        "rensa.wallet.packing.after, rensa.wallet.packing.after",
        "RENSA_WALLET_PACKING_MAX_DELAY, rensa.wallet.packing.max-delay",
        "rensa.wallet.shared-earnings, rensa.wallet.shared-earnings"
    })
    void shouldNameTheUpgradeStepOfARemovedSetting(String given, String name) {
        Map<String, String> setting = Map.of(given, "true");
        Config config = config(
                        given.equals(name)
                                ? new PropertiesConfigSource(setting, "test", 100)
                                : new EnvConfigSource(setting, 100))
                .build();

        assertThatThrownBy(() -> RemovedSettings.refuse(config))
                .isInstanceOf(ConfigValidationException.class)
                .hasMessageContainingAll(name + " no longer exists", "docs/operate/upgrades.md#upgrade-to-09");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        confirmations              | 0      | is 0 and must be at least 1
        valid-blocks               | 0      | must be at least 1
        lease                      | 1s     | must be at least 2s
        access.requests-per-second | 0.5    | is 0.5 and must be at least 1
        webhooks.timeout           | 61s    | must be in the range 1s to 60s
        valid-for                  | 366d   | must be in the range 1s to 365d
        public-url                 | a?b    | must be a URL
        webhooks.retries           | 5s,-1s | must not be negative
        """)
    void shouldNameASettingThatIsOutOfRange(String key, String value, String expectation) {
        SmallRyeConfigBuilder config =
                config(new PropertiesConfigSource(Map.of("rensa.wallet." + key, value), "test", 100));

        assertThatThrownBy(config::build)
                .isInstanceOf(ConfigValidationException.class)
                .hasMessageContainingAll("rensa.wallet." + key, expectation);
    }

    private static SmallRyeConfigBuilder config(ConfigSource source) {
        return new SmallRyeConfigBuilder()
                .withMapping(WalletConfig.class)
                .addDiscoveredConverters()
                .addDiscoveredCustomizers()
                .withDefaultValue("rensa.wallet.data-dir", "data")
                .withSources(source);
    }
}
