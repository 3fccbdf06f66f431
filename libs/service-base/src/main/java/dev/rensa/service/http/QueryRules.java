package dev.rensa.service.http;

import io.vertx.core.MultiMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Refuses a query of which a part would have no effect. The framework would ignore an undeclared name, and use the first
 * of several values, and the default for an empty one.
 *
 * @param exact whether the service also refuses a name in the wrong case
 * @param isEmpty whether a parameter, given by name and value, counts as empty
 * @param empty the code for an empty parameter
 * @param repeated the code for a parameter that is given more than once
 */
public record QueryRules(boolean exact, BiPredicate<String, String> isEmpty, ProblemCode empty, ProblemCode repeated) {

    /**
     * Checks a query. The framework reads {@code Limit} as {@code limit}.
     *
     * @param declared the parameters of the route
     * @throws ProblemException for the first parameter that breaks a rule
     */
    public void check(Set<String> declared, MultiMap query) {
        for (String given : query.names()) {
            Optional<String> meant =
                    declared.stream().filter(given::equalsIgnoreCase).findFirst();
            if (meant.isEmpty()) {
                throw undeclared(given, declared);
            } else if (exact && !declared.contains(given)) {
                throw ProblemException.malformed(
                        "`" + given + "` is not a parameter of this call: write `" + meant.get() + "`");
            } else {
                checkValues(meant.get(), query.getAll(given));
            }
        }
    }

    private static ProblemException undeclared(String given, Set<String> declared) {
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
