package dev.rensa.network.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.cli.rest.RefusedException;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.LocalWallet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The released programs run on the released data, and are replaced one after the other under load. It needs no cluster,
 * but it runs with the cluster's tests, because only they build the released version.
 */
@Tag("cluster")
class RollingUpgradeIT {

    @Test
    void shouldLoseNoPaymentWhileProgramsAndRulesChange(@TempDir Path home) throws IOException {
        Path checkout = ReleasedCheckout.namedBy("released.quorum.checkout", "./rensa test cluster");
        ReleasedData released = new ReleasedData("0.2");
        try (LocalNetwork network = released.validators(home);
                LocalWallet wallet = new LocalWallet(network, "wallet", Map.of())) {
            List<LocalNode> nodes = network.nodes();
            nodes.forEach(node -> node.startFrom(checkout));
            wallet.startFrom(checkout);
            nodes.forEach(LocalNode::awaitReady);
            wallet.awaitReady();
            try (UpgradeStory story = new UpgradeStory(released, network, wallet)) {
                story.awaitProgress();
                replace(nodes.getFirst(), null, story);
                assertThatThrownBy(() -> nodes.getFirst().client().arm(2, false))
                        .isInstanceOf(RefusedException.class)
                        .hasMessageContaining("unsafe-change");
                replace(nodes.getFirst(), checkout, story);

                nodes.forEach(node -> replace(node, null, story));
                wallet.kill();
                wallet.start();
                wallet.awaitReady();

                story.switchTheRules();
            }
            assertThat(nodes)
                    .allSatisfy(node ->
                            assertThat(node.client().validators().evidence()).isEmpty());
        }
    }

    /** Restarts a node with the program of a checkout; with that of this one if it is null. */
    private static void replace(LocalNode node, @Nullable Path checkout, UpgradeStory story) {
        node.stop();
        if (checkout == null) {
            node.start();
        } else {
            node.startFrom(checkout);
        }
        node.awaitReady();
        story.awaitProgress();
    }
}
