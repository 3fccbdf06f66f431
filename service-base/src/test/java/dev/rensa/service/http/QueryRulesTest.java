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
        STRICT        | true  | limit=1&_=5     |
        STRICT        | false | limit=1&_=5     | takes only `limit`
        STRICT        | true  | Limit=1         | write `limit`
        STRICT        | true  | limit=1&limit=2 | `limit` is given 2 times
        ANY_CASE      | false | Limit=1&_=      |
        ANY_CASE      | true  | Limit=          | `limit` is empty
        DECLARED_ONLY | false | Limit=&_=       |
        DECLARED_ONLY | true  | limit=          | `limit` is empty
        """)
    void shouldRefuseWhatIsAmbiguous(QueryRules.Names names, boolean reads, String query, @Nullable String fault) {
        QueryRules rules = new QueryRules(
                names, (_, value) -> value.isEmpty(), HttpProblem.MALFORMED_REQUEST, HttpProblem.MALFORMED_REQUEST);
        MultiMap given = MultiMap.caseInsensitiveMultiMap();
        new QueryStringDecoder(query, false).parameters().forEach(given::add);

        var outcome = assertThatCode(() -> rules.check(Set.of("limit"), given, reads));

        if (fault == null) {
            outcome.doesNotThrowAnyException();
        } else {
            outcome.hasMessageContaining(fault);
        }
    }
}
