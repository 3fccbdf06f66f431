package dev.rensa.node.api;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jboss.resteasy.reactive.server.SimpleResourceInfo;
import org.jspecify.annotations.Nullable;

/**
 * Rejects ambiguous queries. Jakarta REST reads any text other than {@code true} as false, uses the first of several
 * values, and replaces an empty value with the default. Without this check, {@code dryRun=1} would submit a
 * transaction.
 */
@ApplicationScoped
class QueryGuard {

    private static final Pattern WHOLE_NUMBER = Pattern.compile("-?[0-9]{1,19}");

    @ServerRequestFilter
    @Nullable
    Response check(ContainerRequestContext context, SimpleResourceInfo resource) {
        boolean reads = Set.of(HttpMethod.GET, HttpMethod.HEAD).contains(context.getMethod());
        return fault(
                        Routes.query(resource.getMethodName()),
                        context.getUriInfo().getQueryParameters(),
                        reads)
                .map(detail ->
                        HttpProblems.response(RequestChecks.malformed(detail).rejection()))
                .orElse(null);
    }

    /**
     * Validates a query.
     *
     * @param known types of the parameters that the call takes
     * @param given the query
     * @param reads whether the call changes nothing: then parameters that it does not know are skipped, as caches and
     *     proxies add some
     */
    static Optional<String> fault(Map<String, Class<?>> known, Map<String, List<String>> given, boolean reads) {
        return given.entrySet().stream()
                .flatMap(parameter -> {
                    String name = parameter.getKey();
                    Class<?> type = known.get(name);
                    return (type == null
                                    ? faultOfUnknown(known.keySet(), name, reads)
                                    : faultOfValue(name, type, parameter.getValue()))
                            .stream();
                })
                .findFirst();
    }

    private static Optional<String> faultOfUnknown(Set<String> known, String name, boolean reads) {
        Optional<String> meant = known.stream().filter(name::equalsIgnoreCase).findFirst();
        if (meant.isPresent()) {
            return Optional.of("`" + name + "` is not a parameter of this call: write `" + meant.get() + "`");
        }
        if (reads) {
            return Optional.empty();
        }
        return Optional.of("the query has the parameter `" + JsonProblems.printable(name) + "`, but this call takes "
                + (known.isEmpty() ? "none" : "only `" + String.join("`, `", known) + "`"));
    }

    private static Optional<String> faultOfValue(String name, Class<?> type, List<String> values) {
        if (values.size() != 1) {
            return Optional.of("`" + name + "` is given " + values.size() + " times: give it once");
        }
        String value = values.getFirst();
        if (type == boolean.class) {
            return value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false")
                    ? Optional.empty()
                    : Optional.of("`" + name + "` must be `true` or `false`");
        }
        if (value.isEmpty()) {
            return Optional.of("`" + name + "` is empty: give a value or leave it out");
        }
        return type == String.class || isWhole(value, type)
                ? Optional.empty()
                : Optional.of("`" + name + "` must be a whole number within its bounds");
    }

    private static boolean isWhole(String value, Class<?> type) {
        if (!WHOLE_NUMBER.matcher(value).matches()) {
            return false;
        }
        try {
            long number = Long.parseLong(value);
            return type != int.class || number == (int) number;
        } catch (NumberFormatException beyondLong) {
            return false;
        }
    }
}
