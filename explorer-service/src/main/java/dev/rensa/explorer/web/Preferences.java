package dev.rensa.explorer.web;

import dev.rensa.service.page.PagePreferences;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Stores the language and theme in cookies and redirects back. Works without JavaScript. */
@Path("/preferences")
public class Preferences {

    /** Maximum length of a redirect target. No explorer URL is longer. */
    private static final int MAX_PATH = 2_000;

    private static final Pattern OWN_PATH = Pattern.compile("/(?![/\\\\])[^\\\\\\s\\p{Cntrl}]*");

    /** Below a proxy's path these would lead out of the explorer. Browsers read {@code %2e} as a dot. */
    private static final Pattern UPWARDS = Pattern.compile("(?i)/(\\.|%2e){2}([/?#]|$)");

    @GET
    public Response choose(
            @QueryParam("lang") @Nullable String lang,
            @QueryParam("theme") @Nullable String theme,
            @QueryParam("to") @Nullable String to) {
        Response.ResponseBuilder answer = PageRenderer.lead(own(to));
        if (lang != null && PagePreferences.isLanguage(lang)) {
            answer.cookie(PagePreferences.remember(PagePreferences.LANGUAGE_COOKIE, lang));
        }
        if (theme != null) {
            answer.cookie(PagePreferences.remember(PagePreferences.THEME_COOKIE, theme));
        }
        return answer.build();
    }

    /** Accepts only paths of this explorer, to prevent open redirects. Falls back to the home page. */
    private static String own(@Nullable String to) {
        if (to == null
                || to.length() > MAX_PATH
                || !OWN_PATH.matcher(to).matches()
                || UPWARDS.matcher(to).find()) {
            return "/";
        }
        try {
            return new URI(to).toString();
        } catch (URISyntaxException e) {
            return "/";
        }
    }
}
