package dev.rensa.client.error;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.client.json.JsonObject;
import org.junit.jupiter.api.Test;

class RefusalExceptionTest {

    @Test
    void shouldShowTheTraceIdIfTheWalletNamesOne() {
        RefusalException traced = new RefusalException(
                422, JsonObject.parse("{\"code\":\"day-limit\",\"detail\":\"no\",\"traceId\":\"4bf9\"}"));
        RefusalException plain = new RefusalException(422, "day-limit", "no", -1);

        assertThat(traced).hasMessage("no (day-limit, trace 4bf9)");
        assertThat(traced.traceId()).contains("4bf9");
        assertThat(plain).hasMessage("no (day-limit)");
        assertThat(plain.traceId()).isEmpty();
    }
}
