package dev.rensa.service.http;

import dev.rensa.protocol.api.route.Administrative;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.resteasy.reactive.server.SimpleResourceInfo;

/**
 * The routes of a service, read from the annotations of its resources. Never changes after its creation.
 *
 * <p>A generated table would save only about 1 % of a start. The validator for requests reads the same annotations, and
 * the JVM parses them once.
 */
@Singleton
public class Routes {

    private record JavaMethod(Class<?> resource, String name, List<Class<?>> parameters) {}

    private final Map<JavaMethod, Route> byJavaMethod = new HashMap<>();
    private final Map<String, List<Route>> byTemplate = new HashMap<>();

    @Inject
    Routes(BeanManager beans) {
        this(beans.getBeans(Object.class, Any.Literal.INSTANCE).stream()
                .<Class<?>>map(Bean::getBeanClass)
                .collect(Collectors.toSet()));
    }

    /** Reads those classes that have a path, or that implement an interface with a path. */
    Routes(Collection<Class<?>> classes) {
        for (Class<?> resource : classes) {
            declarations(resource)
                    .filter(type -> type.isAnnotationPresent(Path.class))
                    .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                    .forEach(method -> route(method).ifPresent(route -> add(resource, method, route)));
        }
    }

    /** Creates this bean while a native program is built. Its annotations cannot be read later. */
    void readEarly(@Observes @Initialized(ApplicationScoped.class) Object event) {}

    /**
     * The route of the resource method that a request has reached.
     *
     * @throws IllegalStateException if it is unknown, because the guards could not check the request
     */
    public Route of(SimpleResourceInfo info) {
        JavaMethod key = new JavaMethod(info.getResourceClass(), info.getMethodName(), List.of(info.parameterTypes()));
        Route route = byJavaMethod.get(key);
        if (route == null) {
            throw new IllegalStateException("no route is declared for " + key);
        }
        return route;
    }

    /** The routes of a path. If several templates fit, the one with the fewest variables counts. */
    List<Route> at(String path) {
        String plain = plain(path);
        List<Route> best = List.of();
        for (List<Route> routes : byTemplate.values()) {
            Route route = routes.getFirst();
            if (route.fits(plain)
                    && (best.isEmpty() || route.variables() < best.getFirst().variables())) {
                best = routes;
            }
        }
        return best;
    }

    boolean isTemplate(String text) {
        return byTemplate.containsKey(text);
    }

    /** Whether a path without variables exists, but lacks a method. Fast enough for every request. */
    boolean lacks(String path, String method) {
        List<Route> routes = byTemplate.get(path);
        if (routes == null) {
            return false;
        }
        for (Route route : routes) {
            if (route.serves(method)) {
                return false;
            }
        }
        return true;
    }

    /** The header Allow of a path. A path without routes can only be read, because it may be a page or a file. */
    String allowed(String path) {
        Set<String> methods = at(path).stream().map(Route::method).collect(Collectors.toCollection(TreeSet::new));
        if (methods.isEmpty() || methods.contains(HttpMethod.GET)) {
            methods.addAll(List.of(HttpMethod.GET, HttpMethod.HEAD));
        }
        methods.add(HttpMethod.OPTIONS);
        return String.join(", ", methods);
    }

    /** A path without what the framework ignores: matrix parameters, and a slash at the end. */
    static String plain(String path) {
        String plain = path.contains(";") ? path.replaceAll(";[^/]*", "") : path;
        return plain.length() > 1 && plain.endsWith("/") ? plain.substring(0, plain.length() - 1) : plain;
    }

    private void add(Class<?> resource, Method method, Route route) {
        byJavaMethod.put(new JavaMethod(resource, method.getName(), List.of(method.getParameterTypes())), route);
        byTemplate.computeIfAbsent(route.template(), _ -> new ArrayList<>()).add(route);
    }

    private static Stream<Class<?>> declarations(Class<?> type) {
        return Stream.concat(Stream.of(type), Stream.of(type.getInterfaces()).flatMap(Routes::declarations));
    }

    private static Optional<Route> route(Method method) {
        return Stream.of(method.getAnnotations())
                .flatMap(annotation ->
                        Stream.ofNullable(annotation.annotationType().getAnnotation(HttpMethod.class)))
                .findFirst()
                .map(verb -> new Route(
                        verb.value(),
                        template(method),
                        nearest(method, Consumes.class)
                                .map(types -> List.of(types.value()))
                                .orElse(List.of()),
                        nearest(method, Produces.class)
                                .map(types -> List.of(types.value()))
                                .orElse(List.of()),
                        query(method),
                        method.isAnnotationPresent(Administrative.class),
                        readsKey(method)));
    }

    private static boolean readsKey(Method method) {
        return Stream.of(method.getParameters())
                .flatMap(parameter -> Stream.ofNullable(parameter.getAnnotation(HeaderParam.class)))
                .anyMatch(header -> header.value().equals(CallGuard.KEY));
    }

    private static String template(Method method) {
        return Stream.<AnnotatedElement>of(method.getDeclaringClass(), method)
                .flatMap(element -> Stream.ofNullable(element.getAnnotation(Path.class)))
                .flatMap(path -> Stream.of(path.value().split("/", -1)))
                .filter(segment -> !segment.isEmpty())
                .collect(Collectors.joining("/", "/", ""));
    }

    /** The annotation of a method, or else of its class. */
    private static <A extends Annotation> Optional<A> nearest(Method method, Class<A> type) {
        return Optional.ofNullable(method.getAnnotation(type))
                .or(() -> Optional.ofNullable(method.getDeclaringClass().getAnnotation(type)));
    }

    private static SortedMap<String, Route.Parameter> query(Method method) {
        SortedMap<String, Route.Parameter> query = new TreeMap<>();
        for (Parameter parameter : method.getParameters()) {
            if (parameter.isAnnotationPresent(BeanParam.class)) {
                throw new IllegalStateException("declare the parameters of " + method + " on the method itself");
            }
            QueryParam name = parameter.getAnnotation(QueryParam.class);
            if (name != null) {
                query.put(name.value(), new Route.Parameter(parameter.getType(), List.of(parameter.getAnnotations())));
            }
        }
        return query;
    }
}
