package dev.rensa.service.origin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** DNS rebinding against a port that is published by Docker, or is open in a company's network. */
class BrowserAtAnyAddressTest {

    private final BrowserGuard guard = new BrowserGuard(Set.of("node.example"), "allowed-hosts", true);

    @ParameterizedTest
    @CsvSource({
        "evil.example, Accept-Language, true",
        "evil.example, Accept-Language Sec-Fetch-Mode, false",
        "rensa-node-0.rensa, Accept, false",
        "node.example, Accept-Language, false",
        "localhost, Accept-Language, false",
        "192.0.2.10, Accept-Language, false",
        "[2001:db8::1], Accept-Language, false"
    })
    void shouldRefuseOnlyABrowserThatUsesPlainHttpAndAnUnknownName(String host, String headers, boolean isRefused) {
        RequestOrigin origin = new RequestOrigin("192.0.2.1", host, Optional.empty(), false);

        assertThat(guard.refusalOfBrowser(origin, List.of(headers.split(" "))::contains)
                        .isPresent())
                .isEqualTo(isRefused);
    }
}
