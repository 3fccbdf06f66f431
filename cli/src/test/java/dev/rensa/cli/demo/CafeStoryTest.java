package dev.rensa.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class CafeStoryTest {

    @Test
    void shouldFindAPermittedOffsetForEveryMinuteOfADay() {
        for (int minute = 0; minute < 24 * 60; minute++) {
            Instant time = Instant.parse("2026-12-26T00:00:00Z").plusSeconds(minute * 60L);

            ZoneOffset offset = CafeStory.offsetWithMidnightAt(time);

            assertThat(time.atOffset(offset).toLocalTime().toSecondOfDay()).isZero();
            assertThat(offset.getTotalSeconds() / 60).isBetween(-720, 840);
        }
    }
}
