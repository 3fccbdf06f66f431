package dev.rensa.node.simulation;

import static dev.rensa.node.simulation.ScriptedValidator.under;
import static dev.rensa.protocol.block.RulesVersion.JOINT;
import static dev.rensa.protocol.block.RulesVersion.REFUNDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.fuzz.JointSamples;
import dev.rensa.node.mempool.Admission;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.ConsensusMessages;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions of joint accounts between nodes, before and after the switch to rules 4. */
class JointAccountTest {

    private static final PublicKey PAYEE = Money.account(1).publicKey();
    private static final String RELEASE_0_7 = "rensa/0.7.0 link/1 push/1 join/1 rules/3";

    private World world = World.ofValidators(1, 4, REFUNDS);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepNothingBeforeTheSwitchAndPayOnceAfterItWhoeverSigns(boolean hasOperations) {
        List<SimulatedNode> nodes = start(5);
        SimulatedNode follower = nodes.getLast();
        Transaction first = signed(hasOperations, 0, 0);
        Transaction byOthers = signed(hasOperations, 0, 1);

        assertThat(refusal(follower, first).reason()).isEqualTo(RejectionReason.UNKNOWN_VERSION);
        assertThat(refusal(follower, signed(hasOperations, 7, 0)).detail()).contains("needs rules 4");

        nodes.subList(0, 4)
                .forEach(node -> world.order(node, () -> node.rulesSwitch().arm(JOINT, false)));
        world.await("all have rules 4", () -> nodes.stream().allMatch(node -> node.rules() == JOINT));
        submit(follower, first);
        submit(nodes.getFirst(), byOthers);
        world.await("it is paid", () -> nodes.stream().allMatch(node -> node.nextNonceOf(JointSamples.ACCOUNT) == 1));
        world.runFor(10_000);

        boolean hasFirst = follower.chain().position(first.id()).isPresent();
        assertThat(follower.chain().position(byOthers.id()).isPresent()).isNotEqualTo(hasFirst);
        assertThat(refusal(follower, hasFirst ? byOthers : first).reason()).isEqualTo(RejectionReason.NONCE_TOO_LOW);
        assertThat(nodes).allSatisfy(node -> {
            assertThat(node.chain().account(JointSamples.ACCOUNT).balance())
                    .isEqualTo(Amount.ofCoins(5).minus(first.cost()));
            assertThat(node.mempool().view().transactions()).isZero();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotLetOtherSignersReplaceAWaitingTransaction(boolean hasOperations) {
        world = World.ofValidators(1, 1, JOINT);
        SimulatedNode node = start(1).getFirst();
        Transaction first = signed(hasOperations, 1, 0);

        assertThat(submit(node, first)).isInstanceOf(Admission.Queued.class);
        assertThat(refusal(node, signed(hasOperations, 1, 1)).reason())
                .isEqualTo(RejectionReason.REPLACEMENT_FEE_TOO_LOW);
        assertThat(node.mempool().contains(first.id())).isTrue();
    }

    @Test
    void shouldRefuseWhatNoBlockOf423BytesCanHold() {
        world = World.ofOneValidator(1, JOINT, CoinTransaction.MAX_BYTES);
        SimulatedNode node = start(1).getFirst();
        TransferBody body = JointSamples.payment(network(), 0, PAYEE);
        Transaction largest = JointSamples.sign(body.withMemo("x".repeat(89)), network(), 0);

        assertThat(refusal(node, JointSamples.sign(body.withMemo("x".repeat(90)), network(), 0))
                        .reason())
                .isEqualTo(RejectionReason.SIZE_LIMIT);
        assertThat(largest.size()).isEqualTo(CoinTransaction.MAX_BYTES);
        finalise(node, largest);
    }

    @Test
    void shouldNotSuggestArmingWhereBlocksAreMined() {
        world = new World(1);
        SimulatedNode miner = world.addNode(Mischief.NONE);
        world.runFor(30_000);

        assertThat(refusal(miner, signed(false, 0, 0)).detail())
                .isEqualTo("a network that mines has no joint accounts");
    }

    @ParameterizedTest
    @ValueSource(ints = {REFUNDS, JOINT})
    void shouldVoteForAJointPaymentOnlyUnderRules4(int rules) {
        LoneValidator scene = new LoneValidator(rules);
        world = scene.world;

        assertThat(scene.votesFor(under(rules, scene.block(0, List.of(funding(), signed(false, 0, 0))))))
                .isEqualTo(rules == JOINT);
    }

    @Test
    void shouldPassOnNoEarlyProposalToAValidatorThatCannotDecodeIt() {
        LoneValidator scene = new LoneValidator(REFUNDS);
        world = scene.world;
        ScriptedValidator old = scene.others.stream()
                .filter(other -> other != scene.leader() && other != scene.peer)
                .findFirst()
                .orElseThrow()
                .asAgent(RELEASE_0_7);
        scene.restartAfterPowerFailure();
        scene.answerAll();
        Block early = scene.propose(under(REFUNDS, scene.block(0, List.of(signed(false, 0, 0)))));
        Message request = ConsensusMessages.getProposal(early.hash());

        old.tell(scene.node, request);

        assertThat(scene.ask(request)).anyMatch(Message.CompactBlock.class::isInstance);
        assertThat(old.takeHeard()).noneMatch(Message.CompactBlock.class::isInstance);
    }

    /** Starts nodes, and gives the joint account five coins. */
    private List<SimulatedNode> start(int count) {
        world.network().mesh().start();
        world.addNodes(count).runFor(5_000);
        finalise(world.nodes().getLast(), funding());
        return world.nodes();
    }

    private Transaction funding() {
        return world.money()
                .sign(
                        Money.account(0),
                        0,
                        JointSamples.ACCOUNT,
                        Amount.ofCoins(5).mon(),
                        10,
                        0);
    }

    private Transaction signed(boolean hasOperations, long nonce, int firstSigner) {
        if (!hasOperations) {
            return JointSamples.sign(JointSamples.payment(network(), nonce, PAYEE), network(), firstSigner);
        }
        AssetOperation define = new AssetOperation.Define(
                new AssetDefinition(JointSamples.ACCOUNT, "POINT", "Points", 0, 0, 0, Set.of()), "");
        AssetBody body = AssetBody.of(Genesis.networkId(network()), JointSamples.ACCOUNT, nonce, List.of(define));
        return JointSamples.sign(body.withFee(Amount.ofCoins(1)), network(), firstSigner);
    }

    private BlockHash network() {
        return world.money().genesis().networkHash();
    }

    private void finalise(SimulatedNode node, Transaction transaction) {
        submit(node, transaction);
        world.await("it is final", () -> node.chain().position(transaction.id()).isPresent());
    }

    private Rejection refusal(SimulatedNode node, Transaction transaction) {
        return ((Admission.Refused) submit(node, transaction)).rejection();
    }

    private Admission submit(SimulatedNode node, Transaction transaction) {
        List<Admission> answers = new ArrayList<>();
        node.core().submit(List.of(transaction), answers::addAll);
        node.letItThink();
        return answers.getFirst();
    }
}
