package dev.rensa.network.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rensa.cli.rest.JsonClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The files in docs/openapi. {@code ./rensa release} replaces their version as text, as in all other files. */
final class OpenApiFiles {

    private static final String REWRITE = "./rensa test 'QuorumDemoIT#shouldServeTheOpenApiFiles' -Dopenapi.write";
    private static final Path FOLDER = Path.of(System.getProperty("rensa.root"), "docs/openapi");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Map<String, Integer> PORTS = Map.of("node", 8081, "wallet", 8090, "explorer", 8070);

    private OpenApiFiles() {}

    /** Fails if a service describes itself differently. The order of keys does not count. */
    static void compare(String service, URI url) throws IOException {
        ObjectNode served =
                (ObjectNode) JSON.readTree(new JsonClient(url).getBytes("/q/openapi?format=json", "application/json"));
        // A file has no address to which its server could be relative, so it names that of ./rensa up.
        assertThat(served.path("servers").findValuesAsText("url")).containsExactly("/");
        served.putArray("servers").addObject().put("url", "http://127.0.0.1:" + PORTS.get(service));
        Path file = FOLDER.resolve(service + ".json");
        boolean isCurrent = Files.exists(file) && served.equals(JSON.readTree(file.toFile()));
        if (!isCurrent && Boolean.getBoolean("openapi.write")) {
            Files.writeString(file, served.toPrettyString() + "\n");
        } else {
            assertThat(isCurrent)
                    .withFailMessage("%s is outdated. Rewrite it: %s", file, REWRITE)
                    .isTrue();
        }
    }
}
