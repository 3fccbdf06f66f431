package dev.rensa.node.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.protocol.api.SubmissionView;
import dev.rensa.protocol.api.TransactionRequest;
import dev.rensa.service.http.StrictJson;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Jackson is the reference, in its strictest configuration. */
class PlainSubmissionTest {

    private static final String ALL_FIELDS = """
            {"raw":"a", "networkId" : "b",\r
            \t"sender":"c","nonce":0,"recipient":"d","amount":999999999999999999,"fee":30,"validUntil":4,
            "memo":"e f","signature":"g"}
            """;

    private final ObjectMapper json = new ObjectMapper();

    PlainSubmissionTest() {
        StrictJson.configure(json, Set.of());
    }

    @Test
    void shouldReadPlainJson() throws IOException {
        for (String body : List.of(ALL_FIELDS, json.writeValueAsString(TransactionRequest.ofRaw("00")))) {
            assertThat(PlainSubmission.read(body.getBytes(UTF_8)))
                    .contains(json.readValue(body, TransactionRequest.class));
        }
    }

    @Test
    void shouldLeaveOtherJsonToJackson() {
        assertThat(List.of(
                        "{\"fee\":1,\"fee\":2}",
                        "{\"fee\":null,\"fee\":2}",
                        "{\"fee\":9223372036854775808}",
                        "{\"fee\":\"1\"}",
                        "{\"memo\":1}",
                        "{\"memo\":\"円\"}",
                        "{\"fee\":1,}"))
                .allSatisfy(body ->
                        assertThat(PlainSubmission.read(body.getBytes(UTF_8))).isEmpty());
    }

    @Test
    void shouldNeverDisagreeWithJacksonAboutAChangedByte() throws IOException {
        byte[] original = ALL_FIELDS.replace("30", "null").replace(":4", ":40").getBytes(UTF_8);
        for (int position = 0; position < original.length; position++) {
            assertAgreement(Arrays.copyOf(original, position));
            for (int value = 0; value < 256; value++) {
                byte[] changed = original.clone();
                changed[position] = (byte) value;
                assertAgreement(changed);
            }
        }
    }

    @Test
    void shouldWriteAsJacksonDoes() throws IOException {
        for (SubmissionView view : List.of(
                new SubmissionView("0a", "pending", null, null), new SubmissionView("0a", "queued", 0L, null))) {
            assertThat(PlainSubmission.write(view)).isEqualTo(json.writeValueAsBytes(view));
        }
    }

    private void assertAgreement(byte[] body) throws IOException {
        Optional<TransactionRequest> plain = PlainSubmission.read(body);
        if (plain.isPresent()) {
            assertThat(plain).contains(json.readValue(body, TransactionRequest.class));
        }
    }
}
