package dev.rensa.wallet.asset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.Day;
import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValidityTest {

    @ParameterizedTest
    @CsvSource({
        "2026-10-15, 6, 0, false, 2027-04-14",
        "2026-10-15, 6, 0, true, 2027-03-31",
        "2026-10-01, 6, 0, true, 2027-03-31",
        "2026-10-31, 6, 0, true, 2027-04-30",
        "2027-08-30, 6, 0, false, 2028-02-29",
        "2027-01-15, 1, 0, true, 2027-01-31",
        "2026-12-31, 0, 1, false, 2026-12-31",
        "2026-12-31, 0, 0, false, never"
    })
    void shouldCountTheDayOfTheIssueAsTheFirstDay(
            LocalDate issued, int months, int days, boolean monthEnd, String last) {
        assertThat(new Validity(months, days, monthEnd).lastDay(Day.of(issued))).hasToString(last);
    }
}
