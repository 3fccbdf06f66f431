package dev.rensa.explorer.web;

import dev.rensa.explorer.api.AddressNames;
import dev.rensa.explorer.api.ChainReader;
import dev.rensa.explorer.api.LabReader;
import dev.rensa.explorer.api.NetworkReader;
import dev.rensa.explorer.api.ValidatorsReader;
import dev.rensa.explorer.api.WalletLink;
import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.service.http.ProblemException;
import io.quarkus.qute.TemplateInstance;
import io.vertx.core.http.HttpServerRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.NewCookie;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** Renders a page, or an error page with the reason. */
@ApplicationScoped
class PageRenderer {

    private static final int REMEMBERED_SECONDS = (int) Duration.ofDays(365).toSeconds();

    private final PageChanges changes = new PageChanges();
    private final ChainReader chain;
    private final LabReader lab;
    private final ValidatorsReader validators;
    private final NetworkReader network;
    private final AddressNames names;
    private final WalletLink wallet;

    PageRenderer(
            ChainReader chain,
            LabReader lab,
            ValidatorsReader validators,
            NetworkReader network,
            AddressNames names,
            WalletLink wallet) {
        this.chain = chain;
        this.lab = lab;
        this.validators = validators;
        this.network = network;
        this.names = names;
        this.wallet = wallet;
    }

    Response page(HttpServerRequest request, String section, Function<Reader, TemplateInstance> page) {
        Reader reader = Reader.of(request);
        try {
            Response whole = answer(reader, section, Response.Status.OK.getStatusCode(), page.apply(reader));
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

    /** Never cached: a page shows the present, and its language and colours are the reader's. */
    private Response answer(Reader reader, String section, int status, TemplateInstance page) {
        Optional<Genesis> genesis = chain.genesis();
        Shell shell = new Shell(
                reader.language(),
                reader.theme(),
                section,
                reader.address(),
                genesis.map(Genesis::coinSymbol).orElse(""),
                lab.isPresent(),
                genesis.flatMap(Genesis::quorum).isPresent(),
                validators.standstill().orElse(null),
                Pulse.of(network.nodes()),
                SampleNames.translated(names.now(), reader.language()),
                wallet.url().map(URI::toString).orElse(null));
        Response.ResponseBuilder answer = Response.status(status)
                .type(MediaType.TEXT_HTML_TYPE.withCharset("UTF-8"))
                .header(HttpHeaders.CACHE_CONTROL, "no-store")
                .header(HttpHeaders.VARY, HttpHeaders.ACCEPT_LANGUAGE + ", " + HttpHeaders.COOKIE)
                .entity(page.setLocale(reader.locale()).data("shell", shell).render());
        return (reader.chosen() ? answer.cookie(remember(Reader.LANGUAGE_COOKIE, reader.language())) : answer).build();
    }

    /**
     * Redirects from a top-level page to another path. The URL is relative, because only the browser knows the path
     * prefix of a proxy.
     */
    static Response.ResponseBuilder lead(String path) {
        return Response.status(Response.Status.SEE_OTHER).header(HttpHeaders.LOCATION, "." + path);
    }

    /** A choice that the browser keeps for a year. The script that switches the colours reads and writes it too. */
    static NewCookie remember(String name, String value) {
        return new NewCookie.Builder(name)
                .value(value)
                .path("/")
                .maxAge(REMEMBERED_SECONDS)
                .sameSite(NewCookie.SameSite.LAX)
                .build();
    }
}
