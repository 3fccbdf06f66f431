package dev.rensa.protocol.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultToleranceTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1|With 1 validator, 0 may be down and 0 may be malicious. A network needs 4 validators to tolerate a malicious one.
            3|With 3 validators, 1 may be down and 0 may be malicious. A network needs 4 validators to tolerate a malicious one.
            4|With 4 validators, 1 may be down and 1 may be malicious.
            6|With 6 validators, 2 may be down and 1 may be malicious.
            """)
    void shouldSayHowManyMayFail(int validators, String words) {
        assertThat(new FaultTolerance(validators).inWords()).isEqualTo(words);
    }
}
