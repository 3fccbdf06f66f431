package dev.rensa.service.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.service.http.StrictJson.Tolerance;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StrictJsonTest {

    record Body(
            @Nullable Long amount,
            @Nullable Integer count,
            @Nullable Boolean cut,
            @Nullable String memo) {}

    /** The last column is the only tolerance that accepts the body. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        {"gas":1}                       | `gas` is unknown; valid are `amount`, | UNKNOWN_FIELDS
        {"count":"7"}                   | `count` must be an integer            | CONVERTIBLE_SCALARS
        {"cut":1}                       | `cut` must be `true` or `false`       | CONVERTIBLE_SCALARS
        {"memo":5}                      | `memo` must be a text                 | SCALARS_AS_TEXT
        {"count":" "}                   | `count` must be an integer            | BLANK_AS_NULL
        {"count":""}                    | `count` must be an integer            |
        {"count":true}                  | `count` must be an integer            |
        {"amount":1.0}                  | `amount` must be an integer of mon    |
        {"amount":9223372036854775808}  | `amount` exceeds 2^63 - 1 mon         |
        {"count":4294967297}            | `count` is too large                  |
        {"count":1,"count":2}           | given twice                           |
        {"count":1} {}                  | one JSON object                       |
        []                              | one JSON object                       |
        {"memo": sausage}               | not valid JSON (line 1, column        |
        """)
    void shouldRefuseWhatIsNotExact(String body, String detail, @Nullable Tolerance accepting) {
        assertThat(refusal(body, Set.of())).get().asString().contains(detail).doesNotContain("sausage");

        for (Tolerance tolerance : Tolerance.values()) {
            assertThat(refusal(body, Set.of(tolerance)).isEmpty())
                    .as("accepted with %s", tolerance)
                    .isEqualTo(tolerance == accepting);
        }
    }

    private static Optional<ProblemException> refusal(String body, Set<Tolerance> tolerated) {
        ObjectMapper json = new ObjectMapper();
        StrictJson.configure(json, tolerated);
        try {
            json.readValue(body, Body.class);
            return Optional.empty();
        } catch (JsonProcessingException e) {
            return Optional.of(JsonProblems.of(e));
        }
    }
}
