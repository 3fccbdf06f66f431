package dev.rensa.network.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.client.amount.Coins;
import dev.rensa.client.error.JointException;
import dev.rensa.client.joint.JointAccount;
import dev.rensa.client.joint.JointLedger;
import dev.rensa.client.joint.JointPolicy;
import dev.rensa.client.joint.Proposal;
import dev.rensa.client.joint.Signer;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.TestGenesis;
import dev.rensa.network.released.ReleasedCheckout;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.PeersView.PeerView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.joint.Ecdsa;
import dev.rensa.protocol.money.Amount;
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
    void shouldReplaceASignerOnceAllAreUpgradedAndArmed(@TempDir Path directory) {
        prepare(RulesVersion.JOINT, directory);
        JointPolicy next = policy(1, 2, 3);
        try (var _ = network;
                var _ = load) {
            List<LocalNode> nodes = network.nodes();
            startTheRelease(nodes);
            replace(nodes.get(0), true);
            replace(nodes.get(1), true);
            try (JointLedger first = ledgerOf(nodes.get(0));
                    JointLedger second = ledgerOf(nodes.get(1));
                    JointLedger last = ledgerOf(nodes.getLast())) {
                JointAccount treasury = fund(first.create(policy(0, 1, 2)));
                Proposal early =
                        first.share(signed(last.propose(treasury).pay(Coins.of(1), treasury.address(), ""), 0));
                await(
                        "the proposal has travelled",
                        () -> !second.open(treasury).proposals().isEmpty());
                assertLinks(nodes.getFirst());
                assertThatThrownBy(() -> first.propose(treasury).changeSigners(next))
                        .isInstanceOf(JointException.class);

                replace(nodes.get(2), true);
                replace(nodes.get(3), true);
                nodes.forEach(node -> node.client().arm(RulesVersion.POLICY_CHANGES, false));
                await(
                        "all have rules 5",
                        () -> nodes.stream()
                                .allMatch(node ->
                                        node.client().status().ledger().rules() == RulesVersion.POLICY_CHANGES));

                carryOut(
                        last,
                        signed(last.open(treasury).proposals().getFirst(), 1).combine(early));
                carryOut(last, signed(last.propose(treasury).changeSigners(next), 1, 2));
                carryOut(last, signed(last.propose(treasury).pay(Coins.of(1), treasury.address(), ""), 2, 3));
            }
            awaitNewPayment();
            load.stop();
            nodes.forEach(load::assertAllMined);
            network.awaitAgreement();
            System.out.println(load.accepted() + " payments were made during the upgrade and the switch");
        }
    }

    private JointAccount fund(JointAccount treasury) {
        PublicKey key =
                Address.parse(treasury.address(), genesis.addressPrefix()).key();
        network.nodes()
                .getFirst()
                .client()
                .submit(List.of(founder.transfer(genesis.networkHash(), key, Amount.ofCoins(5), Amount.ZERO)));
        await(
                "the treasury has coins",
                () -> network.nodes().stream()
                        .allMatch(node ->
                                node.client().account(treasury.address()).balance() > 0));
        return treasury;
    }

    private static JointLedger ledgerOf(LocalNode node) {
        return JointLedger.at(node.client().base().toString());
    }

    private static void carryOut(JointLedger ledger, Proposal proposal) {
        assertThat(ledger.submit(proposal, BOUND).isFinal()).isTrue();
    }

    private static JointPolicy policy(int... signers) {
        return new JointPolicy(
                2,
                IntStream.of(signers)
                        .mapToObj(it ->
                                new Signer("signer-" + it, Ecdsa.keyOf(key(it)).toHex()))
                        .toList());
    }

    private static Proposal signed(Proposal proposal, int... signers) {
        Proposal all = proposal;
        for (int signer : signers) {
            all = all.withSignature(Ecdsa.sign(key(signer), all.digest()).toBytes());
        }
        return all;
    }

    private static PrivateKey key(int signer) {
        return PrivateKey.of(Sha256.hash(new byte[] {(byte) signer}));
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
