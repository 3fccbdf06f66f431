package dev.rensa.network.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.RensaScript;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program keeps the Java library of the last release, while its wallet moves to this version. */
@Tag("long")
class ReleasedLibraryIT {

    private static final ReleasedData RELEASED = new ReleasedData("0.6");
    private static final Path ROOT = Path.of(System.getProperty("rensa.root"));

    @Test
    void shouldServeTheReleasedLibrary(@TempDir Path home) throws IOException {
        Path library = Files.write(home.resolve("rensa-client.jar"), RELEASED.bytes("rensa-client.jar"));
        JsonNode shop = RELEASED.expected();
        try (LocalNetwork network = RELEASED.validators(home, ReleasedShop.NODE);
                LocalWallet wallet = new LocalWallet(network, "wallet", Map.of())) {
            network.start(network.nodes().size());
            wallet.start();
            wallet.awaitReady();

            RensaScript.Outcome outcome = RensaScript.at(Path.of(System.getProperty("java.home"), "bin/java"))
                    .without("JAVA_TOOL_OPTIONS")
                    .run(
                            "-cp",
                            library + File.pathSeparator + ROOT.resolve("cli/target/rensa-cli/lib/jackson-core.jar"),
                            ROOT.resolve("testing/network-tests/src/test/clients/ReleasedProgram.java")
                                    .toString(),
                            wallet.url().toString(),
                            shop.path("adminKey").asText(),
                            shop.path("tillKey").asText(),
                            shop.at("/wallets/cafe").asText());

            assertThat(outcome.output().lines())
                    .containsExactly(
                            "received.final", "proven 200000000", "sent 3", "received 3", "undone true", "points 50");
        }
    }
}
