package dev.rensa.explorer.app;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExplorerConfigTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        lease           | 1s  | must be at least 2s
        passports       | -1  | is -1 and must be in the range 0 to 1000000
        history         | 61d | must be in the range 60s to 60d
        history-entries | 999 | is 999 and must be in the range 1000 to
        """)
    void shouldNameASettingThatIsOutOfRange(String key, String value, String expectation) {
        SmallRyeConfigBuilder config = new SmallRyeConfigBuilder()
                .withMapping(ExplorerConfig.class)
                .addDiscoveredConverters()
                .addDiscoveredCustomizers()
                .withDefaultValue("rensa.explorer.data-dir", "data")
                .withSources(new PropertiesConfigSource(Map.of("rensa.explorer." + key, value), "test", 100));

        assertThatThrownBy(config::build)
                .isInstanceOf(ConfigValidationException.class)
                .hasMessageContainingAll("rensa.explorer." + key, expectation);
    }
}
