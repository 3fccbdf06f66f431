package dev.rensa.network.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.NodeProbe;
import dev.rensa.network.cluster.TestGenesis;
import dev.rensa.network.released.ReleasedCheckout;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.JointView;
import dev.rensa.protocol.api.PeersView.PeerView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.receipt.Receipt;
import dev.rensa.protocol.transaction.Transaction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Four validators of the last release are replaced one by one under load. It needs a build of that release, so only
 * {@code ./rensa test upgrade} runs it.
 */
@Tag("cluster")
class MixedReleasesIT {

    private static final int VALIDATORS = 4;
    private static final Duration BOUND = Duration.ofMinutes(2);

    private final List<FundedAccount> accounts =
            IntStream.range(0, 8).mapToObj(FundedAccount::new).toList();
    private final FundedAccount founder = new FundedAccount(-1);
    private final Set<String> upgraded = new HashSet<>();
    private final Set<String> directionsOfMixedLinks = new HashSet<>();
    private Path released;
    private Genesis genesis;
    private LocalNetwork network;
    private TransferLoad load;

    @Test
    void shouldFormOneNetworkAtEveryStepOfAnUpgradeAndARollback(@TempDir Path directory) {
        prepare(RulesVersion.JOINT, directory);
        try (var _ = network;
                var _ = load) {
            List<LocalNode> nodes = network.nodes();
            startTheRelease(nodes);

            nodes.forEach(node -> replace(node, true));
            replace(nodes.getFirst(), false);
            replace(nodes.getFirst(), true);

            load.stop();
            nodes.forEach(load::assertAllMined);
            network.awaitAgreement();
            assertThat(directionsOfMixedLinks).containsExactlyInAnyOrder("inbound", "outbound");
            assertThat(nodes)
                    .allSatisfy(node ->
                            assertThat(node.client().validators().evidence()).isEmpty());
            System.out.println(load.accepted() + " payments were made during the upgrade");
        }
    }

    @Test
    void shouldMakeAJointPaymentOnceAHalfUpgradedNetworkIsArmed(@TempDir Path directory)
            throws InvalidReceiptException {
        prepare(RulesVersion.REFUNDS, directory);
        FundedAccount treasury = FundedAccount.joint(0, 2, 3);
        PublicKey payee = new FundedAccount(-2).publicKey();
        BlockHash hash = genesis.networkHash();
        Transaction payment = treasury.transfer(hash, payee, Amount.ofCoins(2), Amount.ZERO);
        try (var _ = network;
                var _ = load) {
            List<LocalNode> nodes = network.nodes();
            NodeProbe first = nodes.getFirst().client();
            startTheRelease(nodes);
            first.submit(List.of(founder.transfer(hash, treasury.publicKey(), Amount.ofCoins(5), Amount.ZERO)));

            replace(nodes.getFirst(), true);
            assertThat(first.submit(List.of(payment)).rejections())
                    .extracting("code")
                    .containsExactly("unknown-version");
            replace(nodes.get(1), true);
            nodes.forEach(node -> node.client().arm(RulesVersion.JOINT, false));
            await(
                    "all have rules 4",
                    () -> nodes.stream()
                            .allMatch(node -> node.client().status().ledger().rules() == RulesVersion.JOINT));

            assertThat(first.submit(List.of(payment)).rejections()).isEmpty();
            String address = new Address(genesis.addressPrefix(), payee).toString();
            await(
                    "the payee has two coins",
                    () -> nodes.stream()
                            .allMatch(node -> node.client().account(address).balance()
                                    == Amount.ofCoins(2).mon()));
            awaitNewPayment();
            load.stop();
            nodes.forEach(load::assertAllMined);
            network.awaitAgreement();
            String receipt =
                    new String(nodes.getLast().client().receipt(payment.id().toHex()), StandardCharsets.UTF_8);
            assertThat(Receipt.parse(receipt).verify(genesis).version()).isEqualTo(RulesVersion.JOINT);
            assertThat(first.transaction(payment.id().toHex()).orElseThrow().joint())
                    .isEqualTo(JointView.of(payment).orElseThrow());
            System.out.println(load.accepted() + " payments were made during the upgrade and the switch");
        }
    }

    private void prepare(int rules, Path directory) {
        released = ReleasedCheckout.folder();
        List<FundedAccount> funded =
                Stream.concat(accounts.stream(), Stream.of(founder)).toList();
        genesis = TestGenesis.ofValidators("mixed", VALIDATORS, 100, Block.MAX_TRANSACTION_BYTES / 8, funded, rules);
        Map<String, String> settings =
                Map.of("rensa.discovery.interval", "1s", "rensa.discovery.exchange-enabled", "false");
        network = LocalNetwork.ofValidators(directory, VALIDATORS, VALIDATORS, genesis, settings);
        load = new TransferLoad(network, genesis, accounts);
    }

    /** Each node dials only those before it, so that older nodes are both dialers and listeners. */
    private void startTheRelease(List<LocalNode> nodes) {
        for (int i = 0; i < nodes.size(); i++) {
            String known = nodes.subList(0, i + 1).stream()
                    .map(node -> "127.0.0.1:" + node.peerPort())
                    .collect(Collectors.joining(","));
            nodes.get(i).set("rensa.discovery.static", known);
            nodes.get(i).startFrom(released);
        }
        nodes.forEach(LocalNode::awaitReady);
        load.start();
        awaitWholeNetwork();
    }

    private void replace(LocalNode node, boolean upgrades) {
        node.stop();
        // Three validators are just a quorum, so each of them must count the votes of both releases.
        awaitNewPayment();
        if (upgrades) {
            upgraded.add(node.name());
            node.start();
        } else {
            upgraded.remove(node.name());
            node.startFrom(released);
        }
        node.awaitReady();
        awaitWholeNetwork();
        network.nodes().stream().filter(it -> upgraded.contains(it.name())).forEach(this::assertLinks);
    }

    private void awaitWholeNetwork() {
        await(
                "all validators are connected and vote",
                () -> network.nodes().stream()
                        .allMatch(node -> node.client().status().peers() == VALIDATORS - 1
                                && node.metric("rensa_quorum_voting") == 1));
        awaitNewPayment();
    }

    /** Waits until a payment that is not signed yet is final on every running node. */
    private void awaitNewPayment() {
        long nonce = load.accepted() / accounts.size() + 1;
        String sender = new Address(genesis.addressPrefix(), accounts.getFirst().publicKey()).toString();
        await(
                "a new payment is final",
                () -> network.running().stream()
                        .allMatch(node -> node.client().account(sender).nextNonce() > nonce));
    }

    private void assertLinks(LocalNode node) {
        List<PeerView> peers = node.client().peers().peers();
        assertThat(peers).hasSize(VALIDATORS - 1);
        for (PeerView peer : peers) {
            assertThat(peer.score()).isZero();
            if (!upgraded.contains(peer.name())) {
                directionsOfMixedLinks.add(peer.direction());
            }
        }
    }

    private void await(String what, BooleanSupplier condition) {
        Await.until(what, BOUND, network::summary, condition);
    }
}
