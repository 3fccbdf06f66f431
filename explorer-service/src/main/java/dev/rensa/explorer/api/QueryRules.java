package dev.rensa.explorer.api;

import dev.rensa.service.http.ProblemException;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;

/** Requires every query parameter to appear at most once and to have a value. */
public final class QueryRules {

    /** Parameters of the API and the pages. All others are ignored. */
    private static final Set<String> NAMES = Set.of(
            "after",
            "attackers",
            "blocks",
            "from",
            "heights",
            "lang",
            "limit",
            "points",
            "q",
            "share",
            "start",
            "theme",
            "to",
            "types");

    /**
     * Rejects ambiguous parameters. The framework would use the first of several values, and the default for an empty
     * one.
     */
    @ServerRequestFilter
    public void check(UriInfo uri) {
        if (isApi(uri)) {
            problem(uri).ifPresent(problem -> {
                throw problem;
            });
        }
    }

    /** Whether the call is for the API, whose errors are problem documents; all other paths are pages. */
    public static boolean isApi(UriInfo uri) {
        String path = uri.getPath();
        return path.equals("/api") || path.startsWith("/api/");
    }

    /** The problem of a query that breaks these rules. */
    public static Optional<ProblemException> problem(UriInfo uri) {
        return uri.getQueryParameters().entrySet().stream()
                .filter(parameter -> NAMES.contains(parameter.getKey()))
                .flatMap(parameter -> problem(parameter).stream())
                .findFirst();
    }

    private static Optional<ProblemException> problem(Map.Entry<String, List<String>> parameter) {
        String name = parameter.getKey();
        if (parameter.getValue().size() > 1) {
            return Optional.of(new ProblemException(
                    ExplorerProblem.REPEATED_PARAMETER, name + " is given more than once: give it once."));
        }
        // The search has its own error message.
        return parameter.getValue().getFirst().isEmpty() && !name.equals("q")
                ? Optional.of(new ProblemException(
                        ExplorerProblem.EMPTY_PARAMETER, name + " is empty: give it a value, or leave it out."))
                : Optional.empty();
    }
}
