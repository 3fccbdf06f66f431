package dev.rensa.cli.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The settings that the user gives a service, from the places where Quarkus will look for them. */
public final class UserSettings {

    /** A value, and a phrase that names its place. */
    public record Given(String value, String place) {}

    /** The strongest source comes first. Names have the form of environment variables. */
    private final List<Map<String, Given>> sources = new ArrayList<>();

    /** Reads them for a service that will run in this working directory. */
    UserSettings(Map<String, String> environment, Path directory) throws IOException {
        for (String variable : ServiceEnvironment.JVM_VARIABLES.reversed()) {
            Map<String, String> properties = new HashMap<>();
            for (String option : ServiceEnvironment.words(environment.getOrDefault(variable, ""))) {
                int equals = option.indexOf('=');
                if (option.startsWith("-D") && equals > 0) {
                    properties.put(option.substring(2, equals), option.substring(equals + 1));
                }
            }
            add(properties, _ -> "the variable " + variable);
        }
        add(environment, name -> "the variable " + name);
        add(directory.resolve(".env"));
        add(directory.resolve("config/application.properties"));
        for (String location : list("quarkus.config.locations", "")) {
            add(directory.resolve(location.replaceFirst("^file:", "")));
        }
    }

    public Optional<Given> find(String setting) {
        return find(setting, list("quarkus.profile", "prod"));
    }

    /** Whether the user gives the wallet an administrator's key. */
    public boolean hasWalletKey() {
        return hasAny("rensa.wallet.access.admin-key", LaunchSettings.WALLET_KEY_FILE);
    }

    /** The same for a node. */
    public boolean hasNodeKey() {
        return hasAny("rensa.admin-key", LaunchSettings.NODE_KEY_FILE);
    }

    private boolean hasAny(String... settings) {
        return Stream.of(settings)
                .flatMap(setting -> find(setting).stream())
                .anyMatch(given -> !given.value().isEmpty());
    }

    private Optional<Given> find(String setting, List<String> profiles) {
        List<String> names = new ArrayList<>(List.of(asVariable(setting)));
        profiles.forEach(profile -> names.addFirst(asVariable("%" + profile + "." + setting)));
        return sources.stream()
                .flatMap(source -> names.stream().flatMap(name -> Stream.ofNullable(source.get(name))))
                .findFirst();
    }

    private List<String> list(String setting, String otherwise) {
        return List.of(
                find(setting, List.of()).map(Given::value).orElse(otherwise).split(","));
    }

    private void add(Path file) throws IOException {
        if (Files.isRegularFile(file)) {
            add(DurableFiles.readProperties(file), _ -> file.toString());
        }
    }

    private void add(Map<String, String> values, Function<String, String> place) {
        Map<String, Given> source = new HashMap<>();
        values.forEach((name, value) -> source.put(asVariable(name), new Given(value.strip(), place.apply(name))));
        sources.add(source);
    }

    private static String asVariable(String setting) {
        return setting.toUpperCase(Locale.ROOT)
                .replace('.', '_')
                .replace('-', '_')
                .replace('%', '_');
    }
}
