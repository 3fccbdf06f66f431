package dev.rensa.node.api;

import dev.rensa.protocol.api.Administrative;
import dev.rensa.protocol.api.LabValidatorApi;
import dev.rensa.protocol.api.NodeApi;
import dev.rensa.protocol.api.QuorumApi;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls of this node as {@link NodeApi}, {@link QuorumApi}, {@link LabValidatorApi} and {@link EventsResource}
 * declare them.
 */
final class Routes {

    /**
     * A call.
     *
     * @param name of the Java method
     * @param httpMethod such as GET
     * @param template such as {@code /blocks/{block}/raw}
     * @param accepts media types of the request's body
     * @param answers media types of the answer
     * @param query types of the query's parameters by name
     * @param administrative whether only the operator may make it
     */
    record Route(
            String name,
            String httpMethod,
            String template,
            Pattern path,
            List<String> accepts,
            List<String> answers,
            Map<String, Class<?>> query,
            boolean administrative) {}

    private static final List<Route> ALL = Stream.of(
                    NodeApi.class, QuorumApi.class, LabValidatorApi.class, EventsResource.class)
            .flatMap(type -> Arrays.stream(type.getMethods()).flatMap(method -> route(type, method)))
            .toList();

    private static final Set<String> ADMINISTRATIVE =
            ALL.stream().filter(Route::administrative).map(Route::name).collect(Collectors.toUnmodifiableSet());

    /** Paths without variables, with their methods. */
    private static final Map<String, Set<String>> FIXED = ALL.stream()
            .filter(route -> !route.template().contains("{"))
            .collect(Collectors.groupingBy(
                    Route::template, Collectors.mapping(Route::httpMethod, Collectors.toUnmodifiableSet())));

    private Routes() {}

    /** Whether a path without variables lacks a method. */
    static boolean lacks(String path, String httpMethod) {
        Set<String> methods = FIXED.get(path);
        return methods != null && !methods.contains(httpMethod.equals(HttpMethod.HEAD) ? HttpMethod.GET : httpMethod);
    }

    /** Whether only the operator may make the call with this name. */
    static boolean isAdministrative(String name) {
        return ADMINISTRATIVE.contains(name);
    }

    /** Types of the parameters that a call takes in its query, by name. */
    static Map<String, Class<?>> query(String name) {
        return ALL.stream()
                .filter(route -> route.name().equals(name))
                .findFirst()
                .map(Route::query)
                .orElse(Map.of());
    }

    /** The methods that a path answers to, as the header {@code Allow} lists them; empty if there is no such path. */
    static String allowed(String path) {
        TreeSet<String> methods = at(path).map(Route::httpMethod).collect(Collectors.toCollection(TreeSet::new));
        if (methods.isEmpty()) {
            return "";
        }
        if (methods.contains(HttpMethod.GET)) {
            methods.add(HttpMethod.HEAD);
        }
        methods.add(HttpMethod.OPTIONS);
        return String.join(", ", methods);
    }

    /** The media types that a call takes, with commas between them. */
    static String accepted(String httpMethod, String path) {
        return types(httpMethod, path, Route::accepts);
    }

    /** The media types that a call answers in, with commas between them. */
    static String answered(String httpMethod, String path) {
        return types(httpMethod.equals(HttpMethod.HEAD) ? HttpMethod.GET : httpMethod, path, Route::answers);
    }

    private static String types(String httpMethod, String path, Function<Route, List<String>> types) {
        return at(path).filter(route -> route.httpMethod().equals(httpMethod))
                .flatMap(route -> types.apply(route).stream())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private static Stream<Route> at(String path) {
        return ALL.stream()
                .filter(route -> FIXED.containsKey(path)
                        ? route.template().equals(path)
                        : route.path().matcher(path).matches());
    }

    private static Stream<Route> route(Class<?> type, Method method) {
        return Arrays.stream(method.getAnnotations())
                .map(annotation -> annotation.annotationType().getAnnotation(HttpMethod.class))
                .filter(Objects::nonNull)
                .map(verb -> {
                    String template = template(type.getAnnotation(Path.class), method.getAnnotation(Path.class));
                    return new Route(
                            method.getName(),
                            verb.value(),
                            template,
                            pattern(template),
                            method.isAnnotationPresent(Consumes.class)
                                    ? List.of(
                                            method.getAnnotation(Consumes.class).value())
                                    : List.of(),
                            answers(type.getAnnotation(Produces.class), method.getAnnotation(Produces.class)),
                            query(method),
                            method.isAnnotationPresent(Administrative.class));
                });
    }

    private static List<String> answers(@Nullable Produces ofType, @Nullable Produces ofMethod) {
        Produces produces = ofMethod == null ? ofType : ofMethod;
        return produces == null ? List.of() : List.of(produces.value());
    }

    private static String template(@Nullable Path... parts) {
        return Stream.of(parts)
                .filter(Objects::nonNull)
                .flatMap(part -> Stream.of(part.value().split("/", -1)))
                .filter(segment -> !segment.isEmpty())
                .map(segment -> "/" + segment)
                .collect(Collectors.joining());
    }

    /** A slash at the end changes nothing. */
    private static Pattern pattern(String template) {
        return Pattern.compile(Stream.of(template.substring(1).split("/", -1))
                        .map(segment -> "/" + (segment.startsWith("{") ? "[^/]+" : Pattern.quote(segment)))
                        .collect(Collectors.joining())
                + "/?");
    }

    private static Map<String, Class<?>> query(Method method) {
        Map<String, Class<?>> types = new TreeMap<>();
        for (Parameter parameter : method.getParameters()) {
            QueryParam named = parameter.getAnnotation(QueryParam.class);
            if (named != null) {
                types.put(named.value(), parameter.getType());
            }
        }
        return types;
    }
}
