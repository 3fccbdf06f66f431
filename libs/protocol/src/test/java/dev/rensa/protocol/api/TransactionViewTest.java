package dev.rensa.protocol.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;

class TransactionViewTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    private static final TransactionView WAITING = new TransactionView(
            "1d",
            "9761e22f",
            "rns1a",
            7,
            "rns1b",
            5,
            1,
            0,
            "memo",
            "5e",
            171,
            "queued",
            null,
            null,
            null,
            0,
            6L,
            false,
            null,
            null,
            null,
            null);

    @Test
    void shouldShowTheNetworkAsStatusDoes() throws JsonProcessingException {
        assertThat(JSON.readTree(JSON.writeValueAsString(WAITING)).get("networkId"))
                .hasToString("\"9761e22f\"");
    }

    @Test
    void shouldBeARequestToo() throws JsonProcessingException {
        TransactionRequest request = JSON.readValue(JSON.writeValueAsString(WAITING), TransactionRequest.class);

        assertThat(request)
                .isEqualTo(
                        new TransactionRequest(null, "9761e22f", "rns1a", 7L, "rns1b", 5L, 1L, 0L, "memo", "5e", null));
    }
}
