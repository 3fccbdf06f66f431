package dev.rensa.wallet.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.store.WalletDatabase;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class DataSourceSettingsTest {

    @Inject
    WalletDatabase database;

    @Inject
    Storage storage;

    /** Only fullfsync flushes the disk's cache on macOS. */
    @ParameterizedTest
    @CsvSource({
        "fullfsync, 1",
        "synchronous, 2",
        "foreign_keys, 1",
        "cache_size, 4096",
        "page_size, 1024",
        "journal_size_limit, 41943040",
        "wal_autocheckpoint, 32000"
    })
    void shouldWriteWithTheseSettings(String setting, long value) {
        long found = database.writeAndGet(sql -> sql.number("PRAGMA " + setting));

        assertThat(found).isEqualTo(value);
    }

    @Test
    void shouldFindRoomForTheConfiguredLog() {
        assertThat(storage.trouble()).isEmpty();
    }

    /** SaleCostTest counts the other round trips, but has a pool of its own. */
    @Test
    void shouldCheckOnlyRestedConnectionsToPostgreSql() {
        Config settings = ConfigProvider.getConfig();
        String pool = "quarkus.datasource.postgresql.jdbc.";

        assertThat(settings.getOptionalValue(pool + "validate-on-borrow", Boolean.class)
                        .orElse(false))
                .isFalse();
        assertThat(settings.getOptionalValue(pool + "foreground-validation-interval", String.class))
                .isPresent();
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
