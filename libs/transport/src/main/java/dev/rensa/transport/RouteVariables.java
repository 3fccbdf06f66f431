package dev.rensa.transport;

import java.util.Map;
import java.util.Optional;

/** The environment variables that decide how a service is reached. */
public interface RouteVariables {
    /** A variable, unless it is empty. */
    Optional<String> get(String name);

    static RouteVariables of(Map<String, String> environment) {
        return name -> Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
    }
}
