package dev.rensa.network.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares docs/openapi with the documents that the build has written into the services. {@code ./rensa release}
 * replaces the version as text, as in all other files.
 */
@Tag("smoke")
class OpenApiFilesIT {

    private static final String REWRITE = "./rensa test OpenApiFilesIT -Dopenapi.write";
    private static final Path ROOT = Path.of(System.getProperty("rensa.root"));
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The order of keys does not count. */
    @ParameterizedTest
    @CsvSource({"node, 8081", "wallet, 8090", "explorer, 8070"})
    void shouldEqualTheBuiltDocument(String service, int port) throws IOException {
        ObjectNode built = built(service);
        // A file has no address to which its server could be relative, so it names that of ./rensa up.
        assertThat(built.path("servers").findValuesAsText("url")).containsExactly("/");
        built.putArray("servers").addObject().put("url", "http://127.0.0.1:" + port);
        Path file = ROOT.resolve("docs/openapi/" + service + ".json");
        boolean isCurrent = Files.exists(file) && built.equals(JSON.readTree(file.toFile()));
        if (!isCurrent && Boolean.getBoolean("openapi.write")) {
            Files.writeString(file, built.toPrettyString() + "\n");
        } else {
            assertThat(isCurrent)
                    .withFailMessage("%s is outdated. Rewrite it: %s", file, REWRITE)
                    .isTrue();
        }
    }

    private static ObjectNode built(String service) throws IOException {
        Path jar = ROOT.resolve(service + "-service/target/quarkus-app/quarkus/generated-bytecode.jar");
        try (ZipFile files = new ZipFile(jar.toFile())) {
            return (ObjectNode)
                    JSON.readTree(files.getInputStream(files.getEntry("META-INF/quarkus-generated-openapi-doc.JSON")));
        }
    }
}
