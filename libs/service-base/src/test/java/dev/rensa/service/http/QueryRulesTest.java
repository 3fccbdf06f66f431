package dev.rensa.service.http;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.MultiMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueryRulesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | limit=1         |
            true  | limit=1&_=5     | `_`, but this call takes only `limit`
            true  | Limit=1         | write `limit`
            true  | limit=1&limit=2 | `limit` is given 2 times
            false | Limit=1         |
            false | Limit=          | `limit` is empty
            false | orderId=2       | `orderId`, but this call takes only `limit`
            """)
    void shouldRefuseWhatIsAmbiguous(boolean exact, String query, @Nullable String fault) {
        QueryRules rules = new QueryRules(
                exact, (_, value) -> value.isEmpty(), HttpProblem.MALFORMED_REQUEST, HttpProblem.MALFORMED_REQUEST);
        MultiMap given = MultiMap.caseInsensitiveMultiMap();
        new QueryStringDecoder(query, false).parameters().forEach(given::add);

        var outcome = assertThatCode(() -> rules.check(Set.of("limit"), given));

        if (fault == null) {
            outcome.doesNotThrowAnyException();
        } else {
            outcome.hasMessageContaining(fault);
        }
    }
}
