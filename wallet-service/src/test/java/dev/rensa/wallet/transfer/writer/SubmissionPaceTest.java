package dev.rensa.wallet.transfer.writer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.wallet.fixture.Crowd;
import dev.rensa.wallet.transfer.RequestLoad;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubmissionPaceTest {

    @ParameterizedTest(name = "a submission of {0} transfers is followed by a pause of {1} ms")
    @CsvSource({"1, 2", "8, 16", "13, 25"})
    void shouldPauseLessAfterASmallSubmission(int lastTransfers, long pauseMillis) {
        SubmissionPace pace = new SubmissionPace(new RequestLoad());

        assertThat(pace.pause(1, lastTransfers, Duration.ZERO, Duration.ZERO)).hasMillis(pauseMillis);
    }

    @ParameterizedTest(name = "{0} transfers after {1} pause for {3} ms when the first has waited {2} ms")
    @CsvSource({"1, 1, 0, 0", "7, 8, 14, 1", "7, 8, 15, 0", "8, 8, 0, 0", "128, 256, 0, 0"})
    void shouldWaitBrieflyForTheClientsOfTheLastSubmission(int transfers, int last, long waitedMillis, long millis) {
        SubmissionPace pace = new SubmissionPace(new RequestLoad());

        assertThat(pace.pause(transfers, last, Duration.ofSeconds(1), Duration.ofMillis(waitedMillis)))
                .hasMillis(millis);
    }

    @ParameterizedTest(name = "{0} requests and {1} transfers pause for {3} ms after {2} ms")
    @CsvSource({
        "0, 1, 10, 15",
        "0, 1, 25, 0",
        "0, 1000, 10, 0",
        "15, 1, 25, 0",
        "16, 1, 25, 5",
        "16, 127, 499, 5",
        "16, 128, 25, 0",
        "16, 1, 500, 0"
    })
    void shouldGatherLongerOnlyWhileRequestsQueue(int requests, int transfers, long sinceMillis, long pauseMillis) {
        RequestLoad load = new RequestLoad();
        SubmissionPace pace = new SubmissionPace(load);

        Crowd.during(
                load,
                requests,
                () -> assertThat(pace.pause(transfers, 30, Duration.ofMillis(sinceMillis), Duration.ofMillis(15)))
                        .hasMillis(pauseMillis));
    }
}
