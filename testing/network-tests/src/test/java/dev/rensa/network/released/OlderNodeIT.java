package dev.rensa.network.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.cli.rest.JsonClient;
import dev.rensa.cli.rest.UnansweredException;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalExplorer;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.Packaging;
import dev.rensa.network.cluster.ServiceProcess;
import dev.rensa.network.cluster.TestGenesis;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.genesis.Genesis;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Wallet and explorer with released nodes. It needs their builds, so only {@code ./rensa test upgrade} runs it. */
@Tag("cluster")
class OlderNodeIT {

    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final String REASON = "the node is too old for this service";

    @Test
    void shouldReportAnOlderNodeUntilItRunsThePreviousRelease(@TempDir Path directory) {
        Path tooOld = ReleasedCheckout.namedBy("released.before-last.checkout", "./rensa test upgrade");
        Path previous = ReleasedCheckout.namedBy("released.last.checkout", "./rensa test upgrade");
        Genesis genesis = TestGenesis.ofValidators(
                "older", 1, 100, Block.MAX_TRANSACTION_BYTES / 8, List.of(new FundedAccount(0)), RulesVersion.REFUNDS);
        try (LocalNetwork network = LocalNetwork.ofValidators(directory, 1, 1, genesis, Map.of());
                LocalWallet wallet = new LocalWallet(network, "wallet", Map.of());
                LocalExplorer explorer = new LocalExplorer(network, "explorer", Map.of())) {
            LocalNode node = network.nodes().getFirst();
            node.startFrom(tooOld);
            node.awaitReady();
            List<ServiceProcess> services =
                    List.of(wallet.start(Packaging.selected()), explorer.start(Packaging.selected()));

            awaitReason(wallet.url(), "/status");
            awaitReason(explorer.url(), "/api/nodes");

            node.stop();
            node.startFrom(previous);

            wallet.awaitReady();
            explorer.awaitReady();
            assertThat(answer(wallet.url(), "/status")).contains("in-use").doesNotContain(REASON);
            assertThat(answer(explorer.url(), "/api/nodes")).doesNotContain(REASON);
            assertThat(services)
                    .allSatisfy(service -> assertThat(service.log()).content().contains(REASON));
        }
    }

    private static void awaitReason(URI service, String path) {
        Await.until(
                path + " names the old node",
                BOUND,
                () -> answer(service, path),
                () -> answer(service, path).contains(REASON));
    }

    private static String answer(URI service, String path) {
        try {
            return new JsonClient(service).get(path, JsonNode.class).toString();
        } catch (UnansweredException stillStarting) {
            return stillStarting.toString();
        }
    }
}
