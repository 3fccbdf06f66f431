package dev.rensa.explorer.web;

import dev.rensa.explorer.api.ExplorerProblem;
import dev.rensa.explorer.api.QueryRules;
import dev.rensa.service.http.ProblemException;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.Optional;
import java.util.function.Predicate;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jspecify.annotations.Nullable;

/** Rejects a page URL with an invalid parameter. The error page names the parameter. */
public final class PageQuery {

    private final PageRenderer desk;

    PageQuery(PageRenderer desk) {
        this.desk = desk;
    }

    /** Accepts valid page URLs and all API requests. */
    @ServerRequestFilter
    public @Nullable Response check(UriInfo uri, HttpServerRequest request) {
        return QueryRules.isApi(uri)
                ? null
                : problem(uri)
                        .map(problem -> desk.problem(Reader.of(request), "", problem.problem()))
                        .orElse(null);
    }

    private static Optional<ProblemException> problem(UriInfo uri) {
        MultivaluedMap<String, String> query = uri.getQueryParameters();
        return QueryRules.problem(uri)
                .or(() -> unknown(query, "lang", ExplorerProblem.INVALID_LANG, name -> Reader.language(name) != null, "`en` or `ja`"))
                .or(() -> unknown(query, "theme", ExplorerProblem.INVALID_THEME, Reader::isTheme, "`light`, `dark` or `system`"));
    }

    private static Optional<ProblemException> unknown(
            MultivaluedMap<String, String> query, String name, ExplorerProblem code, Predicate<String> known, String names) {
        return Optional.ofNullable(query.getFirst(name))
                .filter(known.negate())
                .map(_ -> new ProblemException(code, name + " must be " + names + "."));
    }
}
