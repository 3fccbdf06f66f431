package dev.rensa.wallet.web;

import dev.rensa.service.origin.RequestOrigin;
import dev.rensa.service.origin.SignInProxy;
import dev.rensa.service.page.Messages;
import dev.rensa.service.page.PagePreferences;
import dev.rensa.wallet.api.caller.AccessSettings;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.EngineBuilder;
import io.quarkus.qute.TemplateInstance;
import io.vertx.core.http.HttpServerRequest;
import jakarta.annotation.security.PermitAll;
import jakarta.enterprise.event.Observes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.openapi.annotations.Operation;

/**
 * Serves the pages without authentication, because they contain no data. Their scripts call the API.
 */
@Path("/")
public class PageResource {

    static final Messages MESSAGES = new Messages(PageResource.class);

    private final String explorerUrl;
    private final SignInProxy signIn;

    PageResource(@ConfigProperty(name = "rensa.wallet.explorer-url") Optional<String> explorerUrl, SignInProxy signIn) {
        this.signIn = signIn;
        this.explorerUrl = explorerUrl.orElse("");
    }

    @GET
    @PermitAll
    @Produces(MediaType.TEXT_HTML)
    @Operation(hidden = true)
    @RecoveryNeeds({})
    public Response page(HttpServerRequest request) {
        String signOut = signIn.signOutLink(RequestOrigin.of(request));
        return render(
                request,
                (lang, theme, texts) ->
                        Templates.wallet(lang, theme, AccessSettings.KEY_HEADER, explorerUrl, signOut, texts));
    }

    @GET
    @Path("till")
    @PermitAll
    @Produces(MediaType.TEXT_HTML)
    @Operation(hidden = true)
    @RecoveryNeeds({})
    public Response tillPage(HttpServerRequest request) {
        return named(
                "till", request, (lang, theme, texts) -> Templates.till(lang, theme, AccessSettings.KEY_HEADER, texts));
    }

    @GET
    @Path("card")
    @PermitAll
    @Produces(MediaType.TEXT_HTML)
    @Operation(hidden = true)
    @RecoveryNeeds({})
    public Response cardPage(HttpServerRequest request) {
        return named("card", request, Templates::card);
    }

    /** After a slash, the relative addresses in a page would lead nowhere. Behind a proxy, only a relative one leads back. */
    private static Response named(String name, HttpServerRequest request, PageTemplate template) {
        return request.path().endsWith("/")
                ? Response.status(Response.Status.FOUND)
                        .header(HttpHeaders.LOCATION, "../" + name)
                        .build()
                : render(request, template);
    }

    private static Response render(HttpServerRequest request, PageTemplate template) {
        PagePreferences preferences = PagePreferences.of(request);
        TemplateInstance page =
                template.of(preferences.language(), preferences.theme(), MESSAGES.plainTexts(preferences.locale()));
        return preferences.respond(
                Response.Status.OK.getStatusCode(),
                page.setLocale(preferences.locale()).render());
    }

    static void addMessages(@Observes EngineBuilder engine) {
        engine.addNamespaceResolver(MESSAGES);
    }

    private interface PageTemplate {
        TemplateInstance of(String lang, String theme, Map<String, String> texts);
    }

    /** The build checks the template of this name against the parameters. */
    @CheckedTemplate(basePath = "")
    static final class Templates {

        private Templates() {}

        /**
         * The page.
         *
         * @param keyHeader header in which the script sends an API key
         * @param explorerUrl base of links to the explorer; empty if there is none
         * @param signOut link that ends the session; empty if the reader has not signed in
         * @param texts for the script
         */
        static native TemplateInstance wallet(
                String lang,
                String theme,
                String keyHeader,
                String explorerUrl,
                String signOut,
                Map<String, String> texts);

        static native TemplateInstance till(String lang, String theme, String keyHeader, Map<String, String> texts);

        static native TemplateInstance card(String lang, String theme, Map<String, String> texts);
    }
}
