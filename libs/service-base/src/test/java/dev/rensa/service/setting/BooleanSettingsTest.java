package dev.rensa.service.setting;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BooleanSettingsTest {

    @Test
    void shouldNameEachMistypedSettingAndReadItAsFalse() {
        Config config = environment(Map.of(
                        "SHOP_OPEN", "ture", "SHOP_TAKES_CARDS", "${CARDS}", "CARDS", "enabled", "SHOP_NAME", "ture"))
                .addDiscoveredConverters()
                .build();

        assertThat(config.getValue("shop.open", boolean.class)).isFalse();
        assertThat(config.getOptionalValue("shop.takes-cards", Boolean.class)).contains(false);
        assertThat(config.getValue("shop.name", String.class)).isEqualTo("ture");
        assertThat(BooleanSettings.mistyped().tailMap("shop."))
                .isEqualTo(Map.of("shop.open", "ture", "shop.takes-cards", "enabled"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TRUE", " true ", "1", "Yes", "y", "on", "oui", "False", "0", "no", "OFF", "", " "})
    void shouldReadKnownWordsAsTheFrameworkDoes(String word) {
        Map<String, String> variables = Map.of("KNOWN", word);

        assertThat(environment(variables).addDiscoveredConverters().build().getOptionalValue("known", Boolean.class))
                .isEqualTo(environment(variables).build().getOptionalValue("known", Boolean.class));
        assertThat(BooleanSettings.mistyped()).doesNotContainKey("known");
    }

    private static SmallRyeConfigBuilder environment(Map<String, String> variables) {
        return new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .addDiscoveredInterceptors()
                .withSources(new EnvConfigSource(variables, EnvConfigSource.ORDINAL));
    }
}
