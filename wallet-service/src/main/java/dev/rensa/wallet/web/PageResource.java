package dev.rensa.wallet.web;

import dev.rensa.service.page.Messages;
import dev.rensa.service.page.PagePreferences;
import dev.rensa.wallet.api.caller.AccessSettings;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.EngineBuilder;
import io.quarkus.qute.TemplateInstance;
import io.vertx.core.http.HttpServerRequest;
import jakarta.annotation.security.PermitAll;
import jakarta.enterprise.event.Observes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.openapi.annotations.Operation;

/**
 * Serves the page without authentication, because it contains no data. Its script calls the API with the user's key.
 */
@Path("/")
public class PageResource {

    static final Messages MESSAGES = new Messages(PageResource.class);

    private final String explorerUrl;

    PageResource(@ConfigProperty(name = "rensa.wallet.explorer-url") Optional<String> explorerUrl) {
        this.explorerUrl = explorerUrl.orElse("");
    }

    @GET
    @PermitAll
    @Produces(MediaType.TEXT_HTML)
    @Operation(hidden = true)
    public Response page(HttpServerRequest request) {
        PagePreferences preferences = PagePreferences.of(request);
        TemplateInstance page = Templates.wallet(
                preferences.language(),
                preferences.theme(),
                AccessSettings.KEY_HEADER,
                explorerUrl,
                MESSAGES.plainTexts(preferences.locale()));
        return preferences.respond(
                Response.Status.OK.getStatusCode(),
                page.setLocale(preferences.locale()).render());
    }

    static void addMessages(@Observes EngineBuilder engine) {
        engine.addNamespaceResolver(MESSAGES);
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
         * @param texts for the script
         */
        static native TemplateInstance wallet(
                String lang, String theme, String keyHeader, String explorerUrl, Map<String, String> texts);
    }
}
