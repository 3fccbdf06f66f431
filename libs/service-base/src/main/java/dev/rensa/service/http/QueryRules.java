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
 * @param exact whether the service also refuses a name in the wrong case, and every undeclared name of a change
 * @param isEmpty whether a parameter, given by name and value, counts as empty
 * @param empty the code for an empty parameter
 * @param repeated the code for a parameter that is given more than once
 */
public record QueryRules(boolean exact, BiPredicate<String, String> isEmpty, ProblemCode empty, ProblemCode repeated) {

    /** What a call does. It decides which undeclared names are mistakes. Caches and proxies add others. */
    public enum Call {
        CHANGE,
        /** A list with pages, or a stream. */
        LIST,
        /** Any other read. A client that pages through it would get the same answer for ever. */
        READ,
        /** Links to a page collect all kinds of parameters. */
        PAGE;

        boolean refuses(String name) {
            return switch (this) {
                case CHANGE -> LIST.refuses(name) || InputNames.isField(name);
                case LIST -> READ.refuses(name) || InputNames.isParameter(name);
                case READ -> InputNames.isCursor(name);
                case PAGE -> false;
            };
        }
    }

    /**
     * Checks a query. The framework reads {@code Limit} as {@code limit}.
     *
     * @param declared the parameters of the route
     * @throws ProblemException for the first parameter that breaks a rule
     */
    public void check(Set<String> declared, MultiMap query, Call call) {
        for (String given : query.names()) {
            Optional<String> meant =
                    declared.stream().filter(given::equalsIgnoreCase).findFirst();
            if (meant.isEmpty()) {
                if ((exact && call == Call.CHANGE) || call.refuses(given)) {
                    throw undeclared(given, declared);
                }
            } else if (exact && !declared.contains(given)) {
                throw ProblemException.malformed(
                        "`" + given + "` is not a parameter of this call: write `" + meant.get() + "`");
            } else {
                checkValues(meant.get(), query.getAll(given));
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
