package dev.rensa.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings that all services share. */
class SharedSettingsTest {

    private static final Path ROOT = Path.of(System.getProperty("rensa.root"));
    private static final Pattern INLINING = Pattern.compile("-XX:[+-]?\\w*Inlin\\w*(=\\w+)?");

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

    /** The benchmarks start the services as {@code up} does. Their figures hold for the images only while all agree. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "node-service/src/main/resources/application.properties",
                "wallet-service/src/main/resources/application.properties",
                "explorer-service/src/main/resources/application.properties"
            })
    void shouldLimitInliningAsTheLocalNetworkDoes(String file) throws IOException {
        assertThat(inliningOptions(file))
                .isNotEmpty()
                .isEqualTo(inliningOptions("cli/src/main/java/dev/rensa/cli/local/ServiceCommand.java"));
    }

    private static List<String> inliningOptions(String file) throws IOException {
        return INLINING.matcher(Files.readString(ROOT.resolve(file)))
                .results()
                .map(MatchResult::group)
                .sorted()
                .toList();
    }
}
