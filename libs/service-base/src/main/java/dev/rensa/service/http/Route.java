package dev.rensa.service.http;

import java.lang.annotation.Annotation;
import java.util.List;
import java.util.SortedMap;

/**
 * A resource method, as its annotations declare it.
 *
 * @param method the HTTP method, such as GET
 * @param template such as {@code /blocks/{block}/raw}
 * @param consumes media types of the request's body
 * @param produces media types of the response
 * @param query the query parameters by name
 * @param administrative whether only the operator may call it
 * @param readsKey whether it reads the header {@code Idempotency-Key}
 */
public record Route(
        String method,
        String template,
        List<String> consumes,
        List<String> produces,
        SortedMap<String, Parameter> query,
        boolean administrative,
        boolean readsKey) {

    /** A query parameter with its Java type, and its annotations. */
    public record Parameter(Class<?> type, List<Annotation> annotations) {}

    /** Whether the route serves a method. A route for GET also serves HEAD. */
    boolean serves(String requested) {
        return method.equals(requested) || (method.equals("GET") && requested.equals("HEAD"));
    }

    /** Whether a path fits the template. A variable with its own pattern is a fallback, and fits no path. */
    boolean fits(String path) {
        String[] expected = template.split("/", -1);
        String[] given = path.split("/", -1);
        if (expected.length != given.length || template.contains(":")) {
            return false;
        }
        for (int i = 0; i < given.length; i++) {
            if (!expected[i].startsWith("{") && !expected[i].equals(given[i])) {
                return false;
            }
        }
        return true;
    }

    long variables() {
        return template.chars().filter(character -> character == '{').count();
    }
}
