package dev.rensa.node.app.settings;

import io.smallrye.config.WithName;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Knows the names of all settings in {@link NodeConfig} and reports unknown ones. A mistyped setting would otherwise be
 * ignored silently.
 */
final class SettingNames {

    private static final String PREFIX = "rensa";

    /** Settings of the other services may be in the same file, and the build tells its tests where its root is. */
    private static final List<String> FOREIGN = List.of("rensa.wallet.", "rensa.explorer.", "rensa.root");

    /** The settings that 0.9 has removed, each with its upgrade step. */
    private static final Map<String, String> REMOVED = Map.of(
            "rensa.peer.tls.required", "Delete it, because every link uses TLS.",
            "rensa.discovery.static-enabled",
                    "Delete it. If it was false, set rensa.discovery.static to an empty value.",
            "rensa.discovery.dns.enabled",
                    "Delete it. If it was false, set rensa.discovery.dns.names to an empty value.",
            "rensa.discovery.probe.enabled",
                    "Delete it. If it was false, set rensa.discovery.probe.hosts to an empty value.");

    private static final String VARIABLE_PREFIX = "RENSA_";

    /**
     * A variable counts as mistyped if at most one in this many letters is wrong. Other programs use the prefix too.
     */
    private static final int LETTERS_PER_TYPO = 4;

    private static final Pattern INDEX = Pattern.compile("\\[[0-9]+]");

    private final Collection<String> known = new TreeSet<>();

    SettingNames(Class<?> mapping) {
        collect(mapping, PREFIX);
    }

    Collection<String> known() {
        return known;
    }

    /** Reports removed and unknown property names. */
    Optional<String> refuseProperties(Iterable<String> names) {
        for (String name : names) {
            String plain = INDEX.matcher(name).replaceAll("");
            if (plain.startsWith(PREFIX + ".")
                    && !known.contains(plain)
                    && FOREIGN.stream().noneMatch(plain::startsWith)) {
                return refuseRemoved(name)
                        .or(() -> Optional.of(
                                "The setting " + name + " is not known. Did you mean " + nearest(plain, known) + "?"));
            }
        }
        return Optional.empty();
    }

    /** Reports removed and mistyped environment variables. */
    Optional<String> refuseVariables(Iterable<String> names) {
        List<String> variables = known.stream().map(SettingNames::variable).toList();
        for (String name : names) {
            if (!name.startsWith(VARIABLE_PREFIX) || variables.contains(name)) {
                continue;
            }
            Optional<String> removed = refuseRemoved(name);
            if (removed.isPresent()) {
                return removed;
            }
            String nearest = nearest(name, variables);
            int letters = name.length() - VARIABLE_PREFIX.length();
            if (distance(name, nearest) <= letters / LETTERS_PER_TYPO) {
                return Optional.of(
                        "The environment variable " + name + " matches no setting. Did you mean " + nearest + "?");
            }
        }
        return Optional.empty();
    }

    /** Takes the name of a property or of a variable. */
    private static Optional<String> refuseRemoved(String name) {
        return REMOVED.entrySet().stream()
                .filter(removed -> variable(removed.getKey()).equals(variable(name)))
                .findAny()
                .map(removed -> "The setting " + name + " was removed in 0.9. " + removed.getValue()
                        + " See docs/operate/upgrades.md#upgrade-to-09.");
    }

    private void collect(Class<?> group, String prefix) {
        for (Method method : group.getMethods()) {
            if (Modifier.isStatic(method.getModifiers())) {
                continue;
            }
            String name = prefix + "." + name(method);
            if (method.getReturnType().isInterface() && method.getReturnType().getEnclosingClass() != null) {
                collect(method.getReturnType(), name);
            } else {
                known.add(name);
            }
        }
    }

    private static String name(Method method) {
        WithName named = method.getAnnotation(WithName.class);
        return named != null
                ? named.value()
                : method.getName().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    private static String variable(String property) {
        return property.replaceAll("[^A-Za-z0-9]", "_").toUpperCase(Locale.ROOT);
    }

    private static String nearest(String name, Collection<String> candidates) {
        return candidates.stream()
                .min(Comparator.comparingInt(candidate -> distance(name, candidate)))
                .orElseThrow();
    }

    /** Levenshtein's distance: how many letters to add, drop or change. */
    private static int distance(String from, String to) {
        int[] previous = new int[to.length() + 1];
        for (int j = 0; j <= to.length(); j++) {
            previous[j] = j;
        }
        for (int i = 1; i <= from.length(); i++) {
            int[] row = new int[to.length() + 1];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int change = previous[j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(change, Math.min(previous[j], row[j - 1]) + 1);
            }
            previous = row;
        }
        return previous[to.length()];
    }
}
