package dev.rensa.service.secret;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LiteralSecretsTest {

    private static final String DATA_SOURCE_PASSWORD = "quarkus.datasource.postgresql.password";

    @ParameterizedTest
    @ValueSource(strings = {"k7$$Qm2", "k7${Qm2}x", "${a}${b}", "more $$$", "a\\$b", "a\\\\$$", "${", "$"})
    void shouldTakeASecretAsItIsWritten(String secret) {
        Config config = environment(Map.of(
                "RENSA_ADMIN_KEY", secret,
                "RENSA_EXPLORER_LAB_NODE_ADMIN_KEY", secret,
                "RENSA_WALLET_PASSPHRASE", secret,
                "RENSA_WALLET_POSTGRESQL_PASSWORD", secret));

        assertThat(config.getValue("rensa.admin-key", String.class)).isEqualTo(secret);
        assertThat(config.getValue("rensa.explorer.lab.node-admin-key", String.class))
                .isEqualTo(secret);
        assertThat(config.getValue("rensa.wallet.passphrase", String.class)).isEqualTo(secret);
        assertThat(config.getValue(DATA_SOURCE_PASSWORD, String.class)).isEqualTo(secret);
    }

    @Test
    void shouldFollowAReferenceAndNeverTakeItsTextForTheSecret() {
        Config config = environment(Map.of(
                "SHOP_KEY", "k7$$Qm2",
                "RENSA_ADMIN_KEY", "${SHOP_KEY}",
                "RENSA_WALLET_POSTGRESQL_PASSWORD", "${UNSET:fallback}",
                "RENSA_WALLET_PASSPHRASE", "${UNSET}"));

        assertThat(config.getValue("rensa.admin-key", String.class)).isEqualTo("k7$$Qm2");
        assertThat(config.getValue(DATA_SOURCE_PASSWORD, String.class)).isEqualTo("fallback");
        assertThat(config.getOptionalValue("rensa.wallet.passphrase", String.class))
                .isEmpty();
    }

    @Test
    void shouldComposeASecretOfVariablesThatAreSet() {
        Config config = environment(Map.of("SHOP_KEY", "k7Qm2", "RENSA_ADMIN_KEY", "prod-${SHOP_KEY}"));

        assertThat(config.getValue("rensa.admin-key", String.class)).isEqualTo("prod-k7Qm2");
    }

    @Test
    void shouldExpandOtherSettings() {
        Config config = environment(Map.of("POD", "7", "RENSA_NAME", "node-${POD}"));

        assertThat(config.getValue("rensa.name", String.class)).isEqualTo("node-7");
    }

    private static Config environment(Map<String, String> variables) {
        return new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .addDiscoveredInterceptors()
                .withSources(new EnvConfigSource(variables, EnvConfigSource.ORDINAL))
                .withDefaultValue(DATA_SOURCE_PASSWORD, "${rensa.wallet.postgresql.password:}")
                .build();
    }
}
