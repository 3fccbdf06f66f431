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
            true  | LIST   | limit=1&_=5            |
            true  | CHANGE | limit=1&_=5            | takes only `limit`
            true  | LIST   | Limit=1                | write `limit`
            true  | LIST   | limit=1&limit=2        | `limit` is given 2 times
            false | CHANGE | Limit=1&_=&t&ts&nonce  |
            false | LIST   | Limit=                 | `limit` is empty
            false | CHANGE | dry_run=true           | `dry_run`
            false | CHANGE | dyrRun=true            | `dyrRun`
            false | CHANGE | acount=1               | `acount`
            false | CHANGE | accounts=1             | `accounts`
            false | CHANGE | fee=1                  | `fee`
            false | LIST   | befor=1                | `befor`
            false | READ   | page=2                 | `page`
            false | LIST   | _page=2                | `_page`
            false | CHANGE | _time=2                |
            false | READ   | time=1&colour=red      |
            """)
    void shouldRefuseWhatIsAmbiguous(boolean exact, QueryRules.Call call, String query, @Nullable String fault) {
        QueryRules rules = new QueryRules(
                exact, (_, value) -> value.isEmpty(), HttpProblem.MALFORMED_REQUEST, HttpProblem.MALFORMED_REQUEST);
        MultiMap given = MultiMap.caseInsensitiveMultiMap();
        new QueryStringDecoder(query, false).parameters().forEach(given::add);

        var outcome = assertThatCode(() -> rules.check(Set.of("limit"), given, call));

        if (fault == null) {
            outcome.doesNotThrowAnyException();
        } else {
            outcome.hasMessageContaining(fault);
        }
    }
}
