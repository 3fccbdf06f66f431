package dev.rensa.network.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.cli.rest.JsonClient;
import dev.rensa.client.joint.JointAccount;
import dev.rensa.client.joint.JointLedger;
import dev.rensa.client.joint.JointPolicy;
import dev.rensa.client.joint.Proposal;
import dev.rensa.client.joint.Submission.Outcome;
import dev.rensa.client.receipt.ReceiptVerifier;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.NodeProbe;
import dev.rensa.protocol.block.RulesVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The joint account, its proposals and the holds that release 0.8 has left. */
class ReleasedTreasuryIT {

    private static final ReleasedData RELEASED = new ReleasedData("0.8");
    private static final Duration BOUND = ReleasedShop.BOUND;

    /** The café holds 0.25 coins for the bakery, until a month after the last block. */
    private static final String OPEN_HOLD = "cfcf26e522a738d6546992691251421a78d2a6ca9f9cc2bf25726b1e5a87482f";

    private static final long HELD = 25_000_000;
    private static final long HALF_SIGNED = 100_000_000;

    @TempDir
    Path home;

    @Test
    void shouldCompleteTheHalfSignedProposalAndReleaseTheOpenHold() throws IOException {
        try (LocalNetwork network = RELEASED.validators(home, ReleasedShop.NODE)) {
            network.start(network.nodes().size());

            switchToRules5(network);
            payEachProposalOnce(network.nodes().getFirst().client());
            releaseTheHoldAfterItsDeadline(network);
        }
    }

    @Test
    void shouldVerifyTheReceiptOfAHold() throws IOException {
        ReceiptVerifier verifier = ReceiptVerifier.of(RELEASED.text("genesis.json"));

        assertThat(verifier.verify(RELEASED.text("receipt-hold.json")).operations())
                .map(operation -> operation.kind())
                .containsExactly("hold");
    }

    private static void switchToRules5(LocalNetwork network) {
        network.nodes().forEach(node -> node.client().arm(RulesVersion.POLICY_CHANGES, false));
        Await.until(
                "all have rules 5",
                BOUND,
                network::summary,
                () -> network.nodes().stream()
                        .allMatch(node -> node.client().status().ledger().rules() == RulesVersion.POLICY_CHANGES));
    }

    private void payEachProposalOnce(NodeProbe node) throws IOException {
        RELEASED.extract("joint.tar.xz", home);
        JointAccount treasury = JointAccount.parse(file("treasury.json"));
        Proposal paid = Proposal.parse(treasury, file("paid.json"));
        Proposal halfSigned = Proposal.parse(treasury, file("half-signed.json"));
        assertThat(halfSigned.missing()).isEqualTo(1);
        String words = file("bank-words.txt");
        long before = node.account(treasury.address()).balance();

        try (JointLedger ledger = JointLedger.at(node.base().toString())) {
            assertThat(ledger.share(halfSigned).missing()).isEqualTo(1);
            Proposal complete = ledger.open(treasury).proposals().getFirst().signedWithWords(words, "");

            assertThat(ledger.submit(paid, BOUND).outcome()).isEqualTo(Outcome.REPEATED);
            assertThat(ledger.submit(complete, BOUND).outcome()).isEqualTo(Outcome.FINAL);
            assertThat(ledger.submit(complete, BOUND).outcome()).isEqualTo(Outcome.REPEATED);
            assertThat(node.account(treasury.address()).balance()).isEqualTo(before - HALF_SIGNED);

            JointPolicy any = new JointPolicy(1, treasury.policy().signers());
            Proposal change = ledger.propose(treasury)
                    .changeSigners(any)
                    .signedWithWords(words, "")
                    .signedWithWords(file("cafe-words.txt"), "");
            assertThat(ledger.submit(change, BOUND).outcome()).isEqualTo(Outcome.FINAL);
            assertThat(ledger.open(treasury).account().policy()).isEqualTo(any);
        }
    }

    /** The deadline may have passed already, so the hold is read before the wallet starts. */
    private static void releaseTheHoldAfterItsDeadline(LocalNetwork network) {
        NodeProbe node = network.nodes().getFirst().client();
        JsonNode hold = new JsonClient(node.base()).get("/holds/" + OPEN_HOLD, JsonNode.class);
        String cafe = hold.required("payer").asText();
        long before = node.account(cafe).balance();
        Instant late = Instant.ofEpochMilli(node.status().timeMillis()).plus(Duration.ofDays(90));

        try (LocalWallet wallet = new LocalWallet(network, "wallet", Map.of())) {
            wallet.start();
            network.nodes().forEach(each -> each.client().moveClock(late));

            Await.until(
                    "the café has its coins again",
                    BOUND,
                    network::summary,
                    () -> node.account(cafe).balance() == before + HELD);
        }
    }

    private String file(String name) throws IOException {
        return Files.readString(home.resolve("joint").resolve(name));
    }
}
