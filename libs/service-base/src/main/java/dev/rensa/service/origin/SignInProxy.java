package dev.rensa.service.origin;

import dev.rensa.service.http.HttpProblem;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.setting.SettingChecks;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/**
 * The oauth2-proxy at which people sign in to a service. See docs/operate/sign-in.md.
 *
 * <p>A client can send any Host header, so a call to this host gets no further rights.
 *
 * @param host the Host header of calls through the proxy; empty without sign-in
 * @param otherHost the host of the other page's proxy; empty if only this page has one
 * @param providerSignOutUrl the page at which the provider ends its own session
 */
public record SignInProxy(Optional<String> host, Optional<String> otherHost, Optional<String> providerSignOutUrl) {

    /** The proxy checks a session only when a call begins. So a stream ends after this time, and its client reconnects. */
    public static final Duration STREAM_LIFETIME = Duration.ofMinutes(2);

    private static final String SIGN_OUT = "/oauth2/sign_out?rd=";
    private static final String HOST = "[\\w.-]+(:(?!443$)[0-9]+)?";

    /** The proxy replaces this text in a link by the session's ID token. */
    private static final String ID_TOKEN = "{id_token}";

    /** Checks the settings below {@code sign-in}. */
    public void check(SettingChecks checks) {
        checks.require(
                "sign-in.host",
                host.stream().allMatch(name -> name.matches(HOST)),
                "must be a host such as wallet.example, with its port unless that is 443");
        checks.require(
                "sign-in.other-host",
                otherHost.stream().allMatch(name -> name.matches(HOST) && host.isPresent()),
                "must be the sign-in.host of the other service, and needs sign-in.host");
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

    /** The problem of a call in which a foreign page uses a person's session. CORS settings cannot permit that. */
    public Optional<ProblemException> refusal(RequestOrigin origin) {
        return serves(origin) && origin.isOfForeignPage()
                ? Optional.of(new ProblemException(
                        HttpProblem.FOREIGN_ORIGIN,
                        "a web page of another origin cannot use a person's session: call the host for programs"))
                : Optional.empty();
    }

    /**
     * Lets no cache keep the answer to a person. The browser may keep the pages' public files, but a shared cache may
     * not, because the proxy can add the session's cookie to any answer.
     */
    public void keepFromCaches(RequestOrigin origin, RoutingContext call) {
        if (serves(origin)) {
            call.addHeadersEndHandler(_ -> {
                MultiMap headers = call.response().headers();
                String given = headers.get(HttpHeaders.CACHE_CONTROL);
                boolean isFile = given != null && given.contains("public");
                headers.set(HttpHeaders.CACHE_CONTROL, isFile ? "private, max-age=300" : "no-store");
            });
        }
    }

    /**
     * The link that ends the sessions of this proxy, the other page's proxy and the provider, in this order. Each proxy
     * deletes its own cookie, because many providers keep renewing tokens after a sign-out. The link is empty for a
     * page at another host.
     */
    public String signOutLink(RequestOrigin origin) {
        return providerSignOutUrl
                .filter(_ -> serves(origin))
                .map(url -> SIGN_OUT + encode(throughOtherProxy(url)))
                .orElse("");
    }

    /** The first proxy must fill in the token, because the other one may have no session. */
    private String throughOtherProxy(String url) {
        return otherHost
                .map(other -> "https://" + other + SIGN_OUT + encode(url).replace(encode(ID_TOKEN), ID_TOKEN))
                .orElse(url);
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
