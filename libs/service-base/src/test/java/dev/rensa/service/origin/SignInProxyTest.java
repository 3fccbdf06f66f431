package dev.rensa.service.origin;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SignInProxyTest {

    private static final String HOST = "explorer.example";

    private final SignInProxy proxy = new SignInProxy(
            Optional.of(HOST),
            Optional.of("wallet.example:8443"),
            Optional.of("https://login.example/out?a=1&id_token_hint={id_token}"));

    @Test
    void shouldSignOutAtBothProxiesAndThenAtTheProvider() {
        String first = proxy.signOutLink(call(HOST, Optional.empty()));
        String second = redirect(first).replace("{id_token}", "a.b.c");

        assertThat(first).startsWith("/oauth2/sign_out?rd=");
        assertThat(second).startsWith("https://wallet.example:8443/oauth2/sign_out?rd=");
        assertThat(redirect(second)).isEqualTo("https://login.example/out?a=1&id_token_hint=a.b.c");
    }

    @Test
    void shouldRefuseAForeignPageOnlyWhereTheBrowserAddsASession() {
        assertThat(proxy.refusal(call(HOST, Optional.of("https://app.example"))))
                .isPresent();
        assertThat(proxy.refusal(call(HOST, Optional.of("https://" + HOST)))).isEmpty();
        assertThat(proxy.refusal(call("api.example", Optional.of("https://app.example"))))
                .isEmpty();
    }

    private static RequestOrigin call(String host, Optional<String> page) {
        return new RequestOrigin("10.0.0.1", host, page, true);
    }

    private static String redirect(String link) {
        return URLDecoder.decode(link.substring(link.indexOf("?rd=") + 4), StandardCharsets.UTF_8);
    }
}
