package dev.rensa.service.http;

import io.vertx.core.MultiMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Refuses ambiguous queries. The framework would use the first of several values, and the default for an empty one.
 *
 * @param names how parameters are treated that the route does not declare
 * @param isEmpty whether a parameter, given by name and value, counts as empty
 * @param empty the code for an empty parameter
 * @param repeated the code for a parameter that is given more than once
 */
public record QueryRules(Names names, BiPredicate<String, String> isEmpty, ProblemCode empty, ProblemCode repeated) {

    /** The treatment of undeclared names. The framework reads {@code Limit} as {@code limit}. */
    public enum Names {
        /**
         * A name in the wrong case is refused. Other names are refused unless the call only reads, because caches and
         * proxies add some.
         */
        STRICT,
        /** A name in the wrong case is checked like the declared name. Other names are ignored. */
        ANY_CASE,
        /** Only the declared names are checked. */
        DECLARED_ONLY
    }

    /**
     * Checks a query.
     *
     * @param declared the parameters of the route
     * @param reads whether the call changes nothing
     * @throws ProblemException for the first parameter that breaks a rule
     */
    public void check(Set<String> declared, MultiMap query, boolean reads) {
        for (String given : query.names()) {
            Optional<String> meant =
                    declared.stream().filter(given::equalsIgnoreCase).findFirst();
            if (declared.contains(given) || (meant.isPresent() && names == Names.ANY_CASE)) {
                checkValues(meant.orElse(given), query.getAll(given));
            } else if (names == Names.STRICT && meant.isPresent()) {
                throw ProblemException.malformed(
                        "`" + given + "` is not a parameter of this call: write `" + meant.get() + "`");
            } else if (names == Names.STRICT && !reads) {
                throw undeclared(given, declared);
            }
        }
    }

    static ProblemException undeclared(String given, Set<String> declared) {
        return ProblemException.malformed("the query has the parameter `" + JsonProblems.printable(given)
                + "`, but this call takes "
                + (declared.isEmpty() ? "none" : "only `" + String.join("`, `", declared) + "`"));
    }

    private void checkValues(String name, List<String> values) {
        if (values.size() > 1) {
            throw new ProblemException(
                    repeated, "the parameter `" + name + "` is given " + values.size() + " times: give it once");
        }
        if (isEmpty.test(name, values.getFirst())) {
            throw new ProblemException(empty, "the parameter `" + name + "` is empty: give a value, or leave it out");
        }
    }
}
