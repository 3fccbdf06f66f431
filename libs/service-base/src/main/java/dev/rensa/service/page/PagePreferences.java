package dev.rensa.service.page;

import io.vertx.core.http.Cookie;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.NewCookie;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The language and theme of a page. Wallet and explorer on one host share the cookies that remember them.
 *
 * @param locale English or Japanese
 * @param theme {@code light}, {@code dark}, or {@code system} for the theme of the reader's system
 * @param languageInUrl whether the URL names the language; the response then remembers it
 */
public record PagePreferences(Locale locale, String theme, boolean languageInUrl) {

    public static final String LANGUAGE_COOKIE = "rensa-lang";

    /** {@code theme.js} writes it too. */
    public static final String THEME_COOKIE = "rensa-theme";

    static final List<Locale> LANGUAGES = List.of(Locale.ENGLISH, Locale.JAPANESE);

    private static final List<String> THEMES = List.of("light", "dark", "system");
    private static final Duration COOKIE_AGE = Duration.ofDays(365);

    public static PagePreferences of(HttpServerRequest request) {
        String named = request.getParam("lang");
        String theme = cookie(request, THEME_COOKIE);
        return new PagePreferences(
                choose(named, cookie(request, LANGUAGE_COOKIE), request.getHeader(HttpHeaders.ACCEPT_LANGUAGE)),
                theme != null && isTheme(theme) ? theme : "system",
                isLanguage(named));
    }

    public static boolean isLanguage(@Nullable String code) {
        return find(code).isPresent();
    }

    public static boolean isTheme(String name) {
        return THEMES.contains(name);
    }

    /** A cookie that the browser keeps for a year. */
    public static NewCookie remember(String name, String value) {
        return new NewCookie.Builder(name)
                .value(value)
                .path("/")
                .maxAge((int) COOKIE_AGE.toSeconds())
                .sameSite(NewCookie.SameSite.LAX)
                .build();
    }

    /** {@code en} or {@code ja}. */
    public String language() {
        return locale.getLanguage();
    }

    /** The response with a page. It is never cached, because its language and theme are the reader's. */
    public Response respond(int status, String html) {
        Response.ResponseBuilder response = Response.status(status)
                .type(MediaType.TEXT_HTML_TYPE.withCharset("UTF-8"))
                .header(HttpHeaders.CACHE_CONTROL, "no-store")
                .header(HttpHeaders.VARY, HttpHeaders.ACCEPT_LANGUAGE + ", " + HttpHeaders.COOKIE)
                .entity(html);
        return (languageInUrl ? response.cookie(remember(LANGUAGE_COOKIE, language())) : response).build();
    }

    /**
     * Uses the language in the URL, then the saved choice, then the browser's first supported language, then English.
     */
    static Locale choose(@Nullable String named, @Nullable String saved, @Nullable String acceptLanguage) {
        return find(named)
                .or(() -> find(saved))
                .or(() -> Optional.ofNullable(acceptLanguage).flatMap(PagePreferences::accepted))
                .orElse(Locale.ENGLISH);
    }

    private static Optional<Locale> find(@Nullable String code) {
        return LANGUAGES.stream()
                .filter(language -> language.getLanguage().equals(code))
                .findFirst();
    }

    private static Optional<Locale> accepted(String header) {
        try {
            // Some clients write a Java locale, such as ja_JP.
            return Optional.ofNullable(Locale.lookup(Locale.LanguageRange.parse(header.replace('_', '-')), LANGUAGES));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static @Nullable String cookie(HttpServerRequest request, String name) {
        Cookie cookie = request.getCookie(name);
        return cookie == null ? null : cookie.getValue();
    }
}
