package dev.rensa.cli.local;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The environment variables that the services get from the user. */
final class ServiceEnvironment {

    /** Java reads options from these variables. A later one takes precedence. */
    static final List<String> JVM_VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /** {@code ./rensa} renames them, because the command line would otherwise take a debugger's port itself. */
    private static final String SET_ASIDE = "RENSA_SERVICE_";

    /** These belong to {@code ./rensa}. A service would take them for unknown settings. */
    private static final Set<String> OF_LAUNCHER = Set.of(
            "RENSA_HOME",
            "RENSA_JDK",
            "RENSA_JDK_SEARCH",
            "RENSA_JDK_URL",
            "RENSA_PACKAGING",
            "RENSA_SERVICES",
            "RENSA_WALLET_URL",
            "RENSA_NODE_URL",
            "RENSA_API_KEY",
            "RENSA_WORDS_PASSPHRASE",
            "RENSA_DEBUG",
            "RENSA_CLI_JAVA_OPTIONS",
            "RENSA_SCRIPT",
            "RENSA_SCRIPT_COMMANDS");

    private static final Pattern WORD = Pattern.compile("(?:[^\\s\"']++|\"[^\"]*\"|'[^']*')+");

    private ServiceEnvironment() {}

    static Map<String, String> of(Map<String, String> ofCommand) {
        Map<String, String> environment = new HashMap<>(ofCommand);
        environment.keySet().removeAll(OF_LAUNCHER);
        for (String variable : JVM_VARIABLES) {
            String options = environment.remove(SET_ASIDE + variable);
            if (options != null) {
                environment.put(variable, options);
            }
        }
        return environment;
    }

    static List<String> jvmOptions(Map<String, String> environment) {
        return JVM_VARIABLES.stream()
                .flatMap(variable -> words(environment.getOrDefault(variable, "")).stream())
                .toList();
    }

    /** Splits options as Java does: at spaces outside of quotes. */
    static List<String> words(String options) {
        return WORD.matcher(options)
                .results()
                .map(word -> word.group().replaceAll("([\"'])(.*?)\\1", "$2"))
                .toList();
    }

    static ProcessBuilder apply(Map<String, String> environment, ProcessBuilder process) {
        process.environment().clear();
        process.environment().putAll(environment);
        return process;
    }
}
