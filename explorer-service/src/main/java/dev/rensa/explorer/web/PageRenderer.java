package dev.rensa.explorer.web;

import dev.rensa.explorer.api.WalletLink;
import dev.rensa.explorer.api.query.AddressNames;
import dev.rensa.explorer.api.query.ChainReader;
import dev.rensa.explorer.api.query.LabReader;
import dev.rensa.explorer.api.query.Labels;
import dev.rensa.explorer.api.query.LedgerTime;
import dev.rensa.explorer.api.query.NetworkReader;
import dev.rensa.explorer.api.query.ValidatorsReader;
import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.origin.SignInProxy;
import dev.rensa.service.page.Messages;
import dev.rensa.service.page.PagePreferences;
import io.quarkus.qute.EngineBuilder;
import io.quarkus.qute.TemplateInstance;
import io.vertx.core.http.HttpServerRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Renders a page, or an error page with the reason. */
@ApplicationScoped
class PageRenderer {

    static final Messages MESSAGES = new Messages(PageRenderer.class);

    private final PageChanges changes = new PageChanges();
    private final ChainReader chain;
    private final LabReader lab;
    private final ValidatorsReader validators;
    private final NetworkReader network;
    private final AddressNames names;
    private final WalletLink wallet;
    private final SignInProxy signIn;
    private final LedgerTime clock;

    PageRenderer(
            ChainReader chain,
            LabReader lab,
            ValidatorsReader validators,
            NetworkReader network,
            AddressNames names,
            WalletLink wallet,
            SignInProxy signIn,
            LedgerTime clock) {
        this.clock = clock;
        this.chain = chain;
        this.lab = lab;
        this.validators = validators;
        this.network = network;
        this.names = names;
        this.wallet = wallet;
        this.signIn = signIn;
    }

    static void addMessages(@Observes EngineBuilder engine) {
        engine.addNamespaceResolver(MESSAGES);
    }

    Response page(HttpServerRequest request, String section, Function<Reader, TemplateInstance> page) {
        return page(request, section, Response.Status.OK.getStatusCode(), page);
    }

    Response page(HttpServerRequest request, String section, int status, Function<Reader, TemplateInstance> page) {
        Reader reader = Reader.of(request).ahead(clock.aheadMillis());
        try {
            Response whole = answer(reader, section, status, page.apply(reader));
            String known = request.getHeader(PageChanges.VERSION_HEADER);
            return known == null ? whole : changesSince(known, whole);
        } catch (ProblemException e) {
            return problem(reader, section, e.problem());
        }
    }

    private Response changesSince(String knownVersion, Response whole) {
        PageChanges.Change change = changes.since(knownVersion, (String) whole.getEntity());
        return Response.fromResponse(whole)
                .type(MediaType.APPLICATION_JSON_TYPE.withCharset("UTF-8"))
                .header(PageChanges.VERSION_HEADER, change.version())
                .entity(change.json())
                .build();
    }

    Response problem(Reader reader, String section, Problem problem) {
        return answer(reader, section, problem.status(), Pages.problem(problem));
    }

    private Response answer(Reader reader, String section, int status, TemplateInstance page) {
        PagePreferences preferences = reader.preferences();
        Optional<Genesis> genesis = chain.genesis();
        NetworkActivity activity = NetworkActivity.of(network.nodes());
        Shell shell = new Shell(
                preferences.language(),
                preferences.theme(),
                section,
                reader.address(),
                genesis.map(Genesis::coinSymbol).orElse(""),
                lab.isPresent(),
                genesis.flatMap(Genesis::quorum).isPresent(),
                validators.standstill().orElse(null),
                activity,
                validators
                        .ifKnown()
                        .map(known -> Attendance.of(known, activity.silent()))
                        .orElse(null),
                SampleNames.translated(names.now(), preferences.language()),
                wallet.url().map(URI::toString).orElse(null),
                signIn.signOutLink(reader.origin()),
                clock.hasAssets(),
                reader.aheadMillis(),
                clock.nowMillis(),
                genesis.flatMap(_ -> chain.windowStartMillis()).orElse(null),
                chain.lacksHistory());
        return preferences.respond(
                status,
                page.setLocale(preferences.locale()).data("shell", shell).render());
    }

    /** The addresses that a text names: itself, or those that the pages show under this name in any language. */
    List<String> accountsCalled(String text) {
        String typed = Normalizer.normalize(text, Normalizer.Form.NFKC);
        try {
            return List.of(chain.requireAddress(typed));
        } catch (ProblemException _) {
            String name = SampleNames.inEnglish(typed);
            return names.now().entrySet().stream()
                    .filter(named -> !Labels.isSignerKey(named.getKey()))
                    .filter(named -> Normalizer.normalize(named.getValue(), Normalizer.Form.NFKC)
                            .equalsIgnoreCase(name))
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }

    /**
     * Leads from a form to the file that its button names. A link could not follow the form's fields.
     *
     * @param path of the statement below {@code /api}
     */
    static Response export(HttpServerRequest request, String format, String path, String query) {
        String file = format.equals("csv") ? path + ".csv" : path;
        return Response.status(Response.Status.SEE_OTHER)
                .header(HttpHeaders.LOCATION, Shell.rootOf(request.uri()) + "/api/" + file + "?" + query)
                .build();
    }

    /**
     * Redirects from a top-level page to another path. The URL is relative, because only the browser knows the path
     * prefix of a proxy.
     */
    static Response.ResponseBuilder lead(String path) {
        return Response.status(Response.Status.SEE_OTHER).header(HttpHeaders.LOCATION, "." + path);
    }
}
