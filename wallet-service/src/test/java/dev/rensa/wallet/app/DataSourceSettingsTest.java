package dev.rensa.wallet.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.service.database.Sql;
import dev.rensa.wallet.fixture.FakeNetwork;
import io.agroal.api.AgroalDataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class DataSourceSettingsTest {

    @Inject
    AgroalDataSource sqlite;

    @Test
    void shouldFlushTheDiskCacheOnMacOsToo() throws SQLException {
        try (Connection connection = sqlite.getConnection()) {
            assertThat(new Sql(connection).query("PRAGMA fullfsync", row -> row.getBoolean(1)))
                    .containsExactly(true);
        }
    }

    @Test
    void shouldSendNoStartupOptionsBecausePoolersRefuseThem() {
        Config settings = ConfigProvider.getConfig();
        String driver = "quarkus.datasource.postgresql.jdbc.additional-jdbc-properties.";

        assertThat(settings.getOptionalValue(driver + "socketTimeout", String.class))
                .isPresent();
        assertThat(settings.getOptionalValue(driver + "options", String.class)).isEmpty();
    }
}
