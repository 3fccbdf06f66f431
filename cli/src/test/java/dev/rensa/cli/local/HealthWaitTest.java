package dev.rensa.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HealthWaitTest {

    @Test
    void shouldShortenALongLogLineBetweenWords() {
        String full = "x".repeat(160);

        assertThat(HealthWait.shorten("secret ".repeat(30))).isEqualTo("secret ".repeat(23) + "…");
        assertThat(HealthWait.shorten("owner ".repeat(30))).isEqualTo("owner ".repeat(26) + "…");
        assertThat(HealthWait.shorten(full)).isEqualTo(full);
        assertThat(HealthWait.shorten(full + "x")).isEqualTo(full + " …");
    }
}
