package dev.rensa.explorer.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.service.origin.RequestOrigin;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostCheckTest {

    private final HostCheck check = new HostCheck(Set.of("allowed.example", "*.company.example"));

    @ParameterizedTest
    @CsvSource(textBlock = """
        evil.example:8070,       true
        evil.example,            true
        127.0.0.1.evil.example,  true
        evilcompany.example,     true
        localhost:8070,          false
        192.0.2.1:8070,          false
        [::1]:8070,              false
        Allowed.example:8070,    false
        ledger.company.example,  false
        """)
    void shouldRefuseAnUnknownNameFromAnywhere(String host, boolean refused) {
        for (RequestOrigin origin : List.of(
                new RequestOrigin("127.0.0.1", host, Optional.empty(), false),
                new RequestOrigin("127.0.0.1", host, Optional.empty(), true),
                new RequestOrigin("172.16.0.1", host, Optional.empty(), false))) {
            assertThat(check.refusal(origin).isPresent()).as(origin.toString()).isEqualTo(refused);
        }
    }
}
