package dev.rensa.network.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The folder that {@code ./rensa genesis} or {@code ./rensa validator-key} has written. */
record GeneratedFiles(Path folder) {

    private static final Pattern NODE_SECRET = Pattern.compile("(node-[0-9]+\\.[a-z-]+): \"([0-9a-f]{64})\"");

    static GeneratedFiles by(Path folder, String... arguments) {
        return by(Namespace.ROOT, folder, arguments);
    }

    /** The same with the script of another checkout. */
    static GeneratedFiles by(Path checkout, Path folder, String... arguments) {
        Namespace.run(Stream.of(
                        Stream.of(checkout.resolve("rensa").toString()),
                        Stream.of(arguments),
                        Stream.of("--directory=" + folder))
                .flatMap(part -> part)
                .toArray(String[]::new));
        return new GeneratedFiles(folder);
    }

    /** The argument for helm, with the sizes and the missing backups of a trial. */
    String values() {
        return ownValues() + "," + Installation.CHART.resolve("ci/trial-values.yaml");
    }

    /** The same with only the generated file, which the last release's chart takes too. */
    String ownValues() {
        return "--values=" + folder.resolve("values.yaml");
    }

    void applySecrets(Namespace namespace) {
        namespace.kubectl("apply", "--filename=" + folder.resolve("secrets.yaml"));
    }

    /** The name of the Secret with the validators' keys. */
    String validatorsSecret() throws IOException {
        return read("values.yaml").replaceAll("(?s).*existingSecret: (\\S+-validators).*", "$1");
    }

    String read(String file) throws IOException {
        return Files.readString(folder.resolve(file)).strip();
    }

    /** The validators' keys and admin keys by their names, such as {@code node-0.key}. */
    Map<String, String> nodeSecrets() throws IOException {
        return NODE_SECRET
                .matcher(read("secrets.yaml"))
                .results()
                .collect(Collectors.toMap(found -> found.group(1), found -> found.group(2)));
    }
}
