package dev.rensa.explorer.web;

import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.service.http.HttpRules;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.http.Route;
import dev.rensa.service.http.Routes;
import dev.rensa.service.page.PagePreferences;
import io.vertx.core.MultiMap;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.core.Response;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jboss.resteasy.reactive.server.SimpleResourceInfo;
import org.jspecify.annotations.Nullable;

/** Rejects a page URL with an invalid parameter. The error page names the parameter. */
public final class PageQueryFilter {

    /** Browsers also send the empty fields of a form. */
    private static final Set<String> FORM_FIELDS =
            Set.of("asset", "memo", "counterparty", "from", "to", "zone", "shop");

    private final PageRenderer desk;
    private final Routes routes;
    private final HttpRules rules;

    PageQueryFilter(PageRenderer desk, Routes routes, HttpRules rules) {
        this.desk = desk;
        this.routes = routes;
        this.rules = rules;
    }

    /** Accepts valid page URLs and all API requests. */
    @ServerRequestFilter
    public @Nullable Response check(SimpleResourceInfo resource, RoutingContext context) {
        Route route = routes.of(resource);
        if (rules.isApi(route.template())) {
            return null;
        }
        try {
            check(route, context.queryParams());
            return null;
        } catch (ProblemException e) {
            return desk.problem(Reader.of(context.request()), "", e.problem());
        }
    }

    /** Every page takes {@code lang} and {@code theme}. */
    private void check(Route route, MultiMap query) {
        Set<String> names = new HashSet<>(route.query().keySet());
        names.addAll(List.of("lang", "theme"));
        // Only pages with a period have a form.
        if (names.contains("to")) {
            names.removeIf(
                    name -> FORM_FIELDS.contains(name) && query.getAll(name).equals(List.of("")));
        }
        // Links to a page collect all kinds of parameters, so only those of the page are checked.
        MultiMap own = MultiMap.caseInsensitiveMultiMap();
        query.forEach((name, value) -> {
            if (names.stream().anyMatch(name::equalsIgnoreCase)) {
                own.add(name, value);
            }
        });
        rules.queries().check(names, own);
        if (query.names().stream().anyMatch("lang"::equals) && !PagePreferences.isLanguage(query.get("lang"))) {
            throw new ProblemException(ExplorerProblem.INVALID_LANG, "lang must be `en` or `ja`.");
        }
        if (query.names().stream().anyMatch("theme"::equals) && !PagePreferences.isTheme(query.get("theme"))) {
            throw new ProblemException(ExplorerProblem.INVALID_THEME, "theme must be `light`, `dark` or `system`.");
        }
    }
}
