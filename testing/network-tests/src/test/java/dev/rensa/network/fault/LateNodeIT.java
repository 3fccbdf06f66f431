package dev.rensa.network.fault;

import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalExplorer;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A wallet and an explorer that start before their only node. */
@Tag("long")
class LateNodeIT {

    private static final Map<String, String> SLOW_WALLET =
            Map.of("rensa.wallet.discovery-interval", "1h", "rensa.wallet.health-interval", "1h");
    private static final Map<String, String> SLOW_EXPLORER =
            Map.of("rensa.explorer.discovery-interval", "1h", "rensa.explorer.poll-interval", "1h");

    @Test
    void shouldBecomeReadyBeforeTheirIntervalsPass(@TempDir Path directory) {
        try (LocalNetwork network = new LocalNetwork(directory, 1, DevelopmentGenesis.get(), Map.of());
                LocalWallet wallet = new LocalWallet(network, "wallet", SLOW_WALLET);
                LocalExplorer explorer = new LocalExplorer(network, "explorer", SLOW_EXPLORER)) {
            wallet.start();
            explorer.start();
            Await.until(
                    "both listen",
                    Duration.ofSeconds(60),
                    () -> "a closed port",
                    () -> listens(wallet.url()) && listens(explorer.url()));

            network.start(1);

            wallet.awaitReady();
            explorer.awaitReady();
            wallet.awaitAllWorkDone();
            explorer.awaitAllWorkDone();
        }
    }

    private static boolean listens(URI service) {
        try (Socket _ = new Socket(service.getHost(), service.getPort())) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
