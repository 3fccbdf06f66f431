package dev.rensa.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which proxy a URL gets. Nothing connects here. */
class ChosenProxyTest {

    private static final String PROXY = "http://127.0.0.1:3128";

    @ParameterizedTest
    @CsvSource({
        "https://wallet.test, https_proxy, true",
        "https://wallet.test, HTTPS_PROXY, true",
        "https://wallet.test, ALL_PROXY, true",
        "https://wallet.test, http_proxy, false",
        "http://wallet.test, http_proxy, true",
        "http://wallet.test, HTTP_PROXY, false",
        "http://127.0.0.1:8090, http_proxy, false",
        "http://localhost:8090, all_proxy, false",
        "http://[::1]:8090, http_proxy, false"
    })
    void shouldReadTheVariablesOfCurl(String url, String variable, boolean used) {
        assertThat(choose(url, Map.of(variable, PROXY)).isPresent()).isEqualTo(used);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        wallet.shop.test  | *                    | false
        wallet.shop.test  | a.test, SHOP.test    | false
        wallet.shop.test. | .shop.test           | false
        wallet.shop.test  | hop.test             | true
        wallet.shop.test. | ,                    | true
        192.0.2.7         | 192.0.2.0/29         | false
        192.0.2.8         | 192.0.2.0/29,2.8,::/0 | true
        [2001:db8::1]     | 2001:db8::/32        | false
        [2001:db8::1]     | 2001:db8:0::1        | false
        """)
    void shouldLeaveOutTheHostsOfNoProxy(String host, String exceptions, boolean used) {
        assertThat(choose("https://" + host, Map.of("https_proxy", PROXY, "NO_PROXY", exceptions))
                        .isPresent())
                .isEqualTo(used);
    }

    @Test
    void shouldReadAProxyAsCurlDoes() {
        ChosenProxy proxy = choose("https://wallet.test", Map.of("https_proxy", "a:b%40+@127.0.0.1/"))
                .orElseThrow();

        assertThat(proxy.address().getPort()).isEqualTo(1080);
        assertThat(proxy.authorization()).contains("Basic YTpiQCs=");
    }

    @Test
    void shouldNotGoAroundAProxyThatItCannotUse() {
        assertThatThrownBy(() -> choose("https://wallet.test", Map.of("all_proxy", "socks5://a:hidden@127.0.0.1")))
                .hasMessageContainingAll("all_proxy", "no_proxy")
                .hasMessageNotContaining("hidden");
    }

    @ParameterizedTest
    @CsvSource({
        "10.1.2.3, true",
        "100.64.0.1, true",
        "100.128.0.1, false",
        "192.0.2.7, false",
        "fd12::1, true",
        "2001:db8::1, false"
    })
    void shouldKnowTheAddressesOfPrivateNetworks(String address, boolean isPrivate) {
        assertThat(HostUrl.isPrivate(HostUrl.literal(address).orElseThrow())).isEqualTo(isPrivate);
    }

    private static Optional<ChosenProxy> choose(String url, Map<String, String> environment) {
        return ChosenProxy.of(HostUrl.parse(url), RouteVariables.of(environment));
    }
}
