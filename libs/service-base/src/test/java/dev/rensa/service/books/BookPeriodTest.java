package dev.rensa.service.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.service.http.ProblemException;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BookPeriodTest {

    @ParameterizedTest
    @CsvSource({
        "2027-03-01, 2027-03-31, , 2027-03-01T00:00:00Z, 2027-04-01T00:00:00Z",
        "2027-03, 2027-03, Asia/Tokyo, 2027-02-28T15:00:00Z, 2027-03-31T15:00:00Z",
        "2027-03-28, 2027-03-28, Europe/Berlin, 2027-03-27T23:00:00Z, 2027-03-28T22:00:00Z",
        "2027-03-01T09:00, 2027-03-01T12:00:00 02:00, ' 09:00', 2027-03-01T00:00:00Z, 2027-03-01T10:00:00Z",
        "2027-03-01T00:00:00.0001Z, 2027-03-02t00:00:00z, UTC, 2027-03-01T00:00:00.001Z, 2027-03-02T00:00:00Z"
    })
    void shouldIncludeWholeDaysOfTheZone(String from, String to, String zone, Instant start, Instant end) {
        BookPeriod period = BookPeriod.parse(from, to, zone);

        assertThat(Instant.ofEpochMilli(period.fromMillis())).isEqualTo(start);
        assertThat(Instant.ofEpochMilli(period.untilMillis())).isEqualTo(end);
        assertThat(BookPeriod.parseAt(to, period.zone())).isEqualTo(period.untilMillis());
        assertThat(period.contains(period.fromMillis())).isTrue();
        assertThat(period.contains(period.untilMillis())).isFalse();
    }

    @Test
    void shouldBeOpenWithoutEnds() {
        assertThat(BookPeriod.parse(null, null, null)).isEqualTo(BookPeriod.ALWAYS);
    }

    @ParameterizedTest
    @CsvSource({
        "2027-02-30, , , `from` must be a date",
        ", +999999999-12-31, , `to` must be a date",
        "'', , , `from` must be a date",
        ", , Tokyo, `zone` must be",
        "2027-03-02, 2027-03-01, , must not be after"
    })
    void shouldNameTheInvalidParameter(String from, String to, String zone, String message) {
        assertThatThrownBy(() -> BookPeriod.parse(from, to, zone))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining(message);
    }
}
