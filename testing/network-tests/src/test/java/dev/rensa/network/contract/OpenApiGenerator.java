package dev.rensa.network.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** Runs openapi-generator, and the Java program that uses its clients. It needs only a JDK and Maven's registry. */
final class OpenApiGenerator {
    private static final Path ROOT = Path.of(System.getProperty("rensa.root"));
    private static final Path JDK = Path.of(System.getProperty("java.home"));
    private static final String QUICK = "-XX:TieredStopAtLevel=1";

    private final Path work;

    OpenApiGenerator(Path work) throws IOException {
        this.work = work;
        ClientTools.copyFiles(ROOT.resolve("testing/network-tests/src/test/clients/java"), work);
        succeed(RensaScript.at(ROOT.resolve("mvnw")).with("JAVA_HOME", JDK), "-B", "-f", work + "/pom.xml");
    }

    void generate(String language, DescribedService service, String folder, String options) {
        succeed(
                program("java"),
                QUICK,
                "-jar",
                work + "/openapi-generator-cli.jar",
                "generate",
                "--generator-name=" + language,
                "--input-spec=" + service.document(),
                "--output=" + work.resolve(folder),
                "--additional-properties=" + options,
                "--global-property=apiDocs=false,modelDocs=false,apiTests=false,modelTests=false");
    }

    /** Compiles all Java sources of the folder, and returns what the shop's program prints. */
    String runJava(Map<String, String> environment) throws IOException {
        String classes = work + "/classes";
        String path = classes + ":" + work + "/target/dependency/*";
        try (Stream<Path> files = Files.walk(work)) {
            Stream<String> sources = files.map(Path::toString).filter(name -> name.endsWith(".java"));
            succeed(
                    program("javac"),
                    Stream.concat(Stream.of("-J" + QUICK, "-cp", path, "-d", classes), sources)
                            .toArray(String[]::new));
        }
        RensaScript java = program("java");
        for (var variable : environment.entrySet()) {
            java = java.with(variable.getKey(), variable.getValue());
        }
        return succeed(java, QUICK, "-cp", path, "Shop");
    }

    private static RensaScript program(String name) {
        return RensaScript.at(JDK.resolve("bin").resolve(name));
    }

    private static String succeed(RensaScript program, String... arguments) {
        RensaScript.Outcome outcome = program.run(arguments);
        assertThat(outcome.succeeded()).as(outcome.output()).isTrue();
        return outcome.output();
    }
}
