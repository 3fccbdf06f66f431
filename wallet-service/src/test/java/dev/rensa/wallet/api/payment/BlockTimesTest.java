package dev.rensa.wallet.api.payment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.service.books.BookPeriod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlockTimesTest {

    @ParameterizedTest
    @CsvSource({
        "2027-01-31T23:59:59Z, 2027-02-01T00:00:01Z, PT1H, 2027-02",
        "2027-02-01T00:00:01Z, 2027-01-31T23:59:59Z, PT1H, 2027-01",
        "2027-01-10T12:00:00Z, 2027-02-10T12:00:00Z, P32D, 2027-02",
        "2027-01-10T12:00:00Z, 2027-02-10T12:00:00Z, PT1H, 2027-01",
        "2027-01-31T23:59:59Z, , PT1H, 2027-01"
    })
    void shouldFindATransferInExactlyOneMonth(Instant accepted, @Nullable Instant block, Duration reach, String month) {
        long millis = accepted.toEpochMilli();

        assertThat(List.of("2027-01", "2027-02"))
                .filteredOn(each -> {
                    BlockTimes.Span span = new BlockTimes.Span(BookPeriod.parse(each, each, null), reach.toMillis());
                    return millis >= span.accepted().fromMillis()
                            && millis < span.accepted().untilMillis()
                            && span.contains(millis, block == null ? null : block.toEpochMilli(), () -> false);
                })
                .containsExactly(month);
    }

    @Test
    void shouldCountADelayedTransferByItsBlock() {
        long accepted = Instant.parse("2027-01-10T12:00:00Z").toEpochMilli();
        long block = Instant.parse("2027-02-10T12:00:00Z").toEpochMilli();

        assertThat(List.of("2027-01", "2027-02"))
                .filteredOn(each -> new BlockTimes.Span(BookPeriod.parse(each, each, null), 1)
                        .contains(accepted, block, () -> true))
                .containsExactly("2027-02");
    }
}
