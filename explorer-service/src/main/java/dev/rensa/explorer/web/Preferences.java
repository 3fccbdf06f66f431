package dev.rensa.explorer.web;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Remembers language and colours in cookies, for readers without JavaScript too, and leads back. */
@Path("/preferences")
public class Preferences {

    /** Longest address that is led back to: none of ours is longer. */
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
        Locale language = Reader.language(lang);
        if (language != null) {
            answer.cookie(PageRenderer.remember(Reader.LANGUAGE_COOKIE, language.getLanguage()));
        }
        if (theme != null) {
            answer.cookie(PageRenderer.remember(Reader.THEME_COOKIE, theme));
        }
        return answer.build();
    }

    /** A path of this explorer, so that nobody can use it to lead readers elsewhere; the first page for anything else. */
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
