package dev.rensa.service.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BooleanSettingsTest {

    @Test
    void shouldRefuseAMistypedSettingByItsName() {
        Config config = environment(Map.of(
                        "SHOP_OPEN", "ture", "SHOP_TAKES_CARDS", "${CARDS}", "CARDS", "enabled", "SHOP_NAME", "ture"))
                .addDiscoveredConverters()
                .build();

        assertThatThrownBy(() -> config.getValue("shop.open", boolean.class))
                .hasMessageContainingAll("shop.open", "ture", "true or false");
        assertThatThrownBy(() -> config.getOptionalValue("shop.takes-cards", Boolean.class))
                .hasMessageContainingAll("shop.takes-cards", "enabled");
        assertThat(config.getValue("shop.name", String.class)).isEqualTo("ture");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TRUE", " true ", "1", "Yes", "y", "on", "oui", "False", "0", "no", "OFF", "", " "})
    void shouldReadKnownWordsAsTheFrameworkDoes(String word) {
        Map<String, String> variables = Map.of("KNOWN", word);

        assertThat(environment(variables).addDiscoveredConverters().build().getOptionalValue("known", Boolean.class))
                .isEqualTo(environment(variables).build().getOptionalValue("known", Boolean.class));
    }

    private static SmallRyeConfigBuilder environment(Map<String, String> variables) {
        return new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .addDiscoveredInterceptors()
                .withSources(new EnvConfigSource(variables, EnvConfigSource.ORDINAL));
    }
}
