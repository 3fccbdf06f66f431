package dev.rensa.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings that all services share. */
class SharedSettingsTest {

    private static final Path ROOT = Path.of(System.getProperty("rensa.root"));

    @ParameterizedTest
    @ValueSource(strings = {"node", "wallet", "explorer"})
    void shouldBeginLinesOfTheLogWithDateAndZone(String service) throws IOException {
        Properties settings = new Properties();
        try (Reader file =
                Files.newBufferedReader(ROOT.resolve(service + "-service/src/main/resources/application.properties"))) {
            settings.load(file);
        }

        assertThat(settings.getProperty("quarkus.log.console.format")).startsWith("%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} ");
        assertThat(settings.getProperty("quarkus.log.console.filter")).isEqualTo("printable");
    }
}
