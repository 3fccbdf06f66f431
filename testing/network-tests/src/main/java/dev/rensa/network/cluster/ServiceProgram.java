package dev.rensa.network.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Makes the command lines of one build's services. */
@FunctionalInterface
public interface ServiceProgram {

    /** Takes a module such as {@code node-service}, and the system properties of the service. */
    List<String> command(String module, Map<String, String> settings);

    /** This checkout, in the selected {@link Packaging}. */
    static ServiceProgram selected() {
        return (module, settings) -> Packaging.selected().command(module, List.of(), settings);
    }

    /** The jars of another checkout, with those JVM options of this checkout that it has too. */
    static ServiceProgram in(Path checkout) {
        return (module, settings) -> Packaging.commandIn(checkout, module, settings);
    }
}
