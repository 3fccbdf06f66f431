package dev.rensa.service.origin;

import dev.rensa.service.setting.SettingChecks;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The oauth2-proxy at which people sign in to a service. See docs/operate/sign-in.md.
 *
 * <p>A client can send any Host header, so a call to this host gets no further rights.
 *
 * @param host the Host header of calls through the proxy; empty without sign-in
 * @param providerSignOutUrl the page at which the provider ends its own session
 */
public record SignInProxy(Optional<String> host, Optional<String> providerSignOutUrl) {

    private static final String SIGN_OUT = "/oauth2/sign_out";

    /** Checks the settings below {@code sign-in}. */
    public void check(SettingChecks checks) {
        checks.require(
                "sign-in.host",
                host.stream().allMatch(name -> name.matches("[\\w.-]+(:(?!443$)[0-9]+)?")),
                "must be a host such as wallet.example, with its port unless that is 443");
        checks.require(
                "sign-in.sign-out-url",
                host.isPresent()
                        == providerSignOutUrl
                                .filter(url -> url.matches("https?://\\S+"))
                                .isPresent(),
                "must be the provider's end_session_endpoint, and needs sign-in.host");
    }

    /** Whether a call is addressed to the proxy's host. */
    public boolean serves(RequestOrigin origin) {
        return host.filter(origin.host()::equalsIgnoreCase).isPresent();
    }

    /** The link that ends the proxy's session and then the provider's. It is empty for a page at another host. */
    public String signOutLink(RequestOrigin origin) {
        return providerSignOutUrl
                .filter(_ -> serves(origin))
                .map(url -> SIGN_OUT + "?rd=" + URLEncoder.encode(url, StandardCharsets.UTF_8))
                .orElse("");
    }
}
