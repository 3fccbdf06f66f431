package dev.rensa.network.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.TestGenesis;
import dev.rensa.network.cluster.ValidatorKeys;
import dev.rensa.network.line.Lines;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Four validators at a distance. One joins late over a lossy line, loses its router, and then a link for good. */
@Tag("long")
class PoorLinesIT {

    private static final Duration BOUND = Duration.ofMinutes(3);

    private final FundedAccount payer = new FundedAccount(0);
    private final Genesis genesis =
            TestGenesis.ofValidators("lines", 4, 100, Block.MAX_TRANSACTION_BYTES / 8, List.of(payer));
    private LocalNetwork network;
    private long paid;

    @Test
    void shouldCatchUpAndPayOverPoorLines(@TempDir Path directory) {
        // Without a periodic search, only the loss of a link can cause a dial.
        network = LocalNetwork.ofValidators(directory, 4, 4, genesis, Map.of("rensa.discovery.interval", "1h"));
        List<LocalNode> nodes = network.nodes();
        LocalNode late = nodes.getFirst();
        try (Lines lines = new Lines();
                var _ = network) {
            lines.connect(nodes);
            network.start(4);
            pay(late, 1);
            late.stop();
            for (int batch = 0; batch < 20; batch++) {
                pay(nodes.get(1), 1_000);
            }

            lines.to(0).imitateLoss();
            late.start();
            late.awaitLive();
            awaitPayments(late);
            assertThat(late.log()).content().doesNotContain("timed-out");

            lines.restartRouter(0);
            pay(late, 1);
            assertThat(late.log()).content().contains("did not react");

            lines.cut(0, 3);
            nodes.get(2).kill();
            pay(late, 1);
            Await.until(
                    "one validator is absent, and one is heard through another",
                    BOUND,
                    network::summary,
                    () -> late.client().validators().validators().stream()
                            .map(it -> it.presence())
                            .sorted()
                            .toList()
                            .equals(List.of("absent", "active", "connected", "connected")));
            late.awaitAllWorkDone();
        }
    }

    private void pay(LocalNode node, int count) {
        node.awaitReady();
        PublicKey payee = ValidatorKeys.publicKey(0);
        BlockHash hash = genesis.networkHash();
        node.client()
                .submit(Stream.generate(() -> payer.transfer(hash, payee, Amount.ofMon(1), Amount.ZERO))
                        .limit(count)
                        .toList());
        paid += count;
        awaitPayments(node);
    }

    private void awaitPayments(LocalNode node) {
        String address = new Address(genesis.addressPrefix(), payer.publicKey()).toString();
        Await.until(
                paid + " payments are final",
                BOUND,
                network::summary,
                () -> node.client().account(address).nextNonce() == paid);
    }
}
