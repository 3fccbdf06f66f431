package dev.rensa.service.origin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which requests a web page may have made. */
class BrowserGuardTest {

    private final BrowserGuard guard = new BrowserGuard(Set.of("node.example"), "allowed-hosts", true);

    @ParameterizedTest
    @CsvSource({
        "localhost:8080, , true",
        "127.0.0.1:8080, , true",
        "127.1.2.3, , true",
        "[::1]:8080, , true",
        "LOCALHOST, , true",
        "node.example:443, , true",
        "localhost:8080, http://localhost:8080, true",
        "10.244.1.7:8080, , true",
        "[fd00::7]:8080, , true",
        "rensa-node-0.rensa:8080, , false",
        "10.0.0.7:8080, http://10.0.0.7:8080, false"
    })
    void shouldLetTheNodesOwnClientsPass(String host, String origin, boolean local) {
        assertThat(guard.refusal(origin(host, origin, local), false)).isEmpty();
        assertThat(guard.refusal(origin(host, null, local), true)).isEmpty();
    }

    /** A forwarded port, a probe, a client of HTTP/1.0: none of them is a page that owns its name. */
    @ParameterizedTest
    @CsvSource({"10.0.0.7:8080", "[2001:db8::7]:8080", "192.168.1.5", "''"})
    void shouldAllowReadsByIpAddressOrWithoutAHost(String host) {
        assertThat(guard.refusal(origin(host, null, true), true)).isEmpty();
        assertThat(new BrowserGuard(Set.of(), "allowed-hosts", false).refusal(origin(host, null, true), true))
                .as("only where addresses are accepted")
                .isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "evil.example:8080",
        "127.0.0.1.evil.example:8080",
        "localhost.evil.example",
        "EVIL.example",
        "[evil.example]:80",
        "localhost.:8080"
    })
    void shouldLetNoPageReadThatMadeItsNamePointHere(String host) {
        assertThat(guard.refusal(origin(host, null, true), true)).isPresent();
        assertThat(guard.refusal(origin(host, null, false), true))
                .as("over the network")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "localhost:8080, https://evil.example, true",
        "localhost:8080, http://localhost:9999, true",
        "localhost:8080, null, true",
        "evil.example:8080, http://evil.example:8080, true",
        "evil.example, , true",
        "127.0.0.1.evil.example:8080, , true",
        "localhost.evil.example, , true",
        "'', , true",
        "10.0.0.7:8080, http://evil.example, true",
        "10.0.0.7:8080, http://evil.example, false"
    })
    void shouldRefuseWhatAForeignPageSends(String host, String origin, boolean local) {
        assertThat(guard.refusal(origin(host, origin, local), false)).isPresent();
    }

    private static RequestOrigin origin(String host, @Nullable String page, boolean local) {
        return new RequestOrigin(local ? "127.0.0.1" : "10.0.0.9", host, Optional.ofNullable(page), false);
    }
}
