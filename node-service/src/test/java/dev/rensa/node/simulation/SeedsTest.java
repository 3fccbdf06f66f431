package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeedsTest {

    @ParameterizedTest
    @CsvSource({
        "200, '', 1",
        "200, seed=7, 1",
        "200, seed=7 simulation.percent=100, 200",
        "200, seed=7 simulation.percent=15, 30",
        "2, simulation.percent=15, 1",
        "200, seed=7 simulation.percent=15 simulation.seeds=10000, 10000"
    })
    void shouldPlayAsManySeedsAsAsked(int usual, String options, int expected) throws IOException {
        Properties settings = new Properties();
        settings.load(new StringReader(options.replace(' ', '\n')));

        assertThat(Seeds.count(usual, settings)).isEqualTo(expected);
    }
}
