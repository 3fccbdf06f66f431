package dev.rensa.node.simulation;

import static dev.rensa.node.fuzz.JointSamples.ACCOUNT;
import static dev.rensa.node.fuzz.JointSamples.FIRST;
import static dev.rensa.node.fuzz.JointSamples.SECOND;
import static dev.rensa.protocol.block.RulesVersion.JOINT;
import static dev.rensa.protocol.block.RulesVersion.POLICY_CHANGES;
import static dev.rensa.protocol.verdict.RejectionReason.INVALID_SIGNATURE;
import static dev.rensa.protocol.verdict.RejectionReason.NONCE_TOO_FAR_AHEAD;
import static dev.rensa.protocol.verdict.RejectionReason.UNKNOWN_VERSION;
import static dev.rensa.protocol.verdict.RejectionReason.WRONG_POLICY;
import static dev.rensa.protocol.verdict.RejectionReason.WRONG_SIGNERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.fuzz.JointSamples;
import dev.rensa.node.joint.ProposalQueue.Outcome;
import dev.rensa.node.mempool.Admission;
import dev.rensa.node.peer.message.Message;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.protocol.verdict.RejectionReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A joint account of the keys 1, 2 and 3 replaces key 1 with key 4. Nodes relay its proposals and transactions. */
class SignerChangeTest {

    private static final PublicKey PAYEE = Money.account(1).publicKey();

    private World world = World.ofValidators(1, 4, POLICY_CHANGES);

    @Test
    void shouldChangeOnlyAfterTheSwitch() {
        world = World.ofValidators(1, 4, JOINT);
        List<SimulatedNode> nodes = start(5);
        SimulatedNode follower = nodes.getLast();

        assertThat(refusal(follower, complete(change(0), 2, 3))).isEqualTo(UNKNOWN_VERSION);
        assertThat(refusal(follower, signed(change(0), 2))).isEqualTo(UNKNOWN_VERSION);
        assertThat(offer(follower, signed(spending(false, 0, FIRST), 2))).isInstanceOf(Outcome.Kept.class);

        nodes.subList(0, 4)
                .forEach(node -> world.order(node, () -> node.rulesSwitch().arm(POLICY_CHANGES, false)));
        awaitAll("have rules 5", node -> node.rules() == POLICY_CHANGES);
        finalise(follower, complete(change(0), 2, 3));
        finalise(nodes.getFirst(), complete(spending(false, 1, SECOND), 3, 4));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldDropAndRefuseWhatFormerSignersHaveSigned(boolean hasOperations) {
        List<SimulatedNode> nodes = start(4);
        SimulatedNode node = nodes.getFirst();
        Transaction waiting = complete(spending(hasOperations, 1, FIRST), 1, 2);
        assertThat(submit(node, waiting)).isInstanceOf(Admission.Queued.class);
        assertThat(submit(node, complete(spending(hasOperations, 5, FIRST), 1, 2)))
                .isInstanceOf(Admission.Queued.class);
        JointProposal open = signed(spending(hasOperations, 2, FIRST), 1);
        offer(node, open);

        finalise(node, complete(change(0), 2, 3));
        world.runFor(10_000);

        assertThat(nodes).allSatisfy(each -> {
            assertThat(each.nextNonceOf(ACCOUNT)).isEqualTo(1);
            assertThat(each.mempool().view().transactions()).isZero();
            assertThat(proposalsAt(each)).isEmpty();
        });
        assertThat(refusal(node, waiting)).isEqualTo(WRONG_POLICY);
        assertThat(refusal(node, complete(spending(hasOperations, 7, FIRST), 1, 2)))
                .isEqualTo(WRONG_POLICY);
        assertThat(refusal(node, open)).isEqualTo(WRONG_POLICY);
        finalise(node, complete(spending(hasOperations, 1, SECOND), 2, 4));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldVoteForNoBlockInWhichFormerSignersFollowTheChange(boolean isFormer) {
        LoneValidator scene = new LoneValidator(POLICY_CHANGES);
        world = scene.world;
        Transaction next = complete(spending(false, 1, isFormer ? FIRST : SECOND), 2, 3);

        assertThat(scene.votesFor(scene.block(0, List.of(funding(), complete(change(0), 2, 3), next))))
                .isEqualTo(!isFormer);
    }

    @Test
    void shouldLetNoStrangerReplaceTheTransactionOfAnOrdinaryAccount() {
        SimulatedNode node = start(4).getFirst();
        Transaction own = world.money().sign(Money.account(0), 3, PAYEE, 1, 10, 0);
        TransferBody forged = TransferBody.of(Genesis.networkId(network()), own.sender(), 3, PAYEE, Amount.ofMon(1))
                .withFee(Amount.ofMon(1_000));
        submit(node, own);

        assertThat(refusal(node, complete(JointDraft.of(forged, SECOND), 2, 3))).isEqualTo(WRONG_POLICY);
        assertThat(node.mempool().contains(own.id())).isTrue();
    }

    @Test
    void shouldCollectSignaturesFromAllNodesUntilTheNonceIsUsed() {
        List<SimulatedNode> nodes = start(5);
        JointDraft draft = spending(false, 0, FIRST);
        JointProposal rival = signed(spending(true, 0, FIRST), 3);

        offer(nodes.get(0), signed(draft, 1));
        offer(nodes.get(4), signed(draft, 2));
        offer(nodes.get(2), rival);
        world.runFor(1_000);

        assertThat(nodes)
                .allSatisfy(
                        node -> assertThat(proposalsAt(node)).containsExactlyInAnyOrder(signed(draft, 1, 2), rival));
        finalise(nodes.get(1), complete(draft, 1, 2));
        assertThat(nodes).allSatisfy(node -> assertThat(proposalsAt(node)).isEmpty());
    }

    @Test
    void shouldGiveProposalsToANodeThatWasOffWhileTheSignersChanged() {
        List<SimulatedNode> nodes = start(5);
        SimulatedNode absent = nodes.getLast();
        JointProposal proposal = signed(spending(false, 1, SECOND), 4);
        absent.kill();
        submit(nodes.getFirst(), complete(change(0), 2, 3));
        world.await(
                "the signers have changed",
                () -> nodes.getFirst().chain().changedPolicy(ACCOUNT).isPresent());
        assertThat(offer(nodes.getFirst(), proposal)).isInstanceOf(Outcome.Kept.class);

        absent.start();

        world.await("it has the proposal", () -> proposalsAt(absent).equals(List.of(proposal)));
    }

    @Test
    void shouldRelayOnlyWhatAPresentSignerHasSigned() {
        SimulatedNode node = start(4).getFirst();
        JointProposal genuine = signed(change(0), 2);
        JointProposal forged = signed(change(0), 2).with(signed(change(1), 3).signatures());

        assertThat(refusal(node, signed(change(0), 4))).isEqualTo(WRONG_SIGNERS);
        assertThat(refusal(node, forged)).isEqualTo(INVALID_SIGNATURE);
        offer(node, genuine);
        assertThat(refusal(node, forged)).isEqualTo(INVALID_SIGNATURE);

        assertThat(offer(node, signed(change(0), 4))).isEqualTo(new Outcome.Kept(signed(change(0), 2, 4)));
    }

    @Test
    void shouldSendProposalsOnlyToPeersThatKnowThemAndPenaliseAForgery() {
        LoneValidator scene = new LoneValidator(POLICY_CHANGES);
        world = scene.world;
        ScriptedValidator old = scene.others.stream()
                .filter(other -> other != scene.peer)
                .findFirst()
                .orElseThrow()
                .asAgent("rensa/0.8.0 link/1 push/1 join/1 rules/4");
        scene.restartAfterPowerFailure();
        scene.answerAll();
        Block block = scene.propose(scene.block(0, List.of(funding())));
        scene.decide(Proposal.of(block.header()).slot(), VoteKind.FINALIZE, block.hash());
        JointProposal proposal = signed(change(0), 2);

        assertThat(offer(scene.node, proposal)).isEqualTo(new Outcome.Kept(proposal));

        assertThat(scene.peer.takeHeard()).contains(new Message.SharedProposal(proposal));
        assertThat(old.takeHeard()).noneMatch(Message.SharedProposal.class::isInstance);
        scene.tell(scene.peer, new Message.SharedProposal(signed(spending(false, 0, SECOND), 4)));
        assertThat(scene.peer.points()).isZero();
        scene.tell(
                scene.peer,
                new Message.SharedProposal(proposal.with(signed(change(1), 3).signatures())));
        assertThat(scene.peer.points()).isEqualTo(100);
    }

    @Test
    void shouldLimitTheNoncesAndTheAgeOfProposals() {
        world = World.ofValidators(1, 1, POLICY_CHANGES);
        SimulatedNode node = start(1).getFirst();
        offer(node, signed(spending(false, 31, FIRST), 1));

        assertThat(refusal(node, signed(spending(false, 32, FIRST), 1))).isEqualTo(NONCE_TOO_FAR_AHEAD);
        node.setClock(Duration.ofDays(6).toMillis());
        world.runFor(5_000);
        assertThat(proposalsAt(node)).hasSize(1);
        node.setClock(Duration.ofDays(7).toMillis());
        world.runFor(5_000);
        assertThat(proposalsAt(node)).isEmpty();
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
                .sign(Money.account(0), 0, ACCOUNT, Amount.ofCoins(5).mon(), 10, 0);
    }

    private JointDraft spending(boolean hasOperations, long nonce, PolicyRevision policy) {
        return hasOperations
                ? JointDraft.of(empty(nonce), policy)
                : JointDraft.of(JointSamples.payment(network(), nonce, PAYEE), policy);
    }

    private JointDraft change(long nonce) {
        return JointDraft.ofChange(empty(nonce), FIRST, SECOND.policy());
    }

    private AssetBody empty(long nonce) {
        return AssetBody.of(Genesis.networkId(network()), ACCOUNT, nonce, List.of())
                .withFee(Amount.ofMon(10));
    }

    private JointProposal signed(JointDraft draft, int... keys) {
        return JointSamples.propose(draft, network(), keys);
    }

    private Transaction complete(JointDraft draft, int... keys) {
        return signed(draft, keys).toTransaction().orElseThrow();
    }

    private BlockHash network() {
        return world.money().genesis().networkHash();
    }

    private static List<JointProposal> proposalsAt(SimulatedNode node) {
        return node.core().proposals().of(ACCOUNT);
    }

    private void finalise(SimulatedNode node, Transaction transaction) {
        submit(node, transaction);
        awaitAll("have it", each -> each.chain().position(transaction.id()).isPresent());
    }

    private void awaitAll(String what, Predicate<SimulatedNode> condition) {
        world.await("all " + what, () -> world.nodes().stream().allMatch(condition));
    }

    private static Outcome offer(SimulatedNode node, JointProposal proposal) {
        return node.core().proposals().offer(proposal);
    }

    private static RejectionReason refusal(SimulatedNode node, JointProposal proposal) {
        return ((Outcome.Refused) offer(node, proposal)).rejection().reason();
    }

    private static RejectionReason refusal(SimulatedNode node, Transaction transaction) {
        return ((Admission.Refused) submit(node, transaction)).rejection().reason();
    }

    private static Admission submit(SimulatedNode node, Transaction transaction) {
        List<Admission> answers = new ArrayList<>();
        node.core().submit(List.of(transaction), answers::addAll);
        node.letItThink();
        return answers.getFirst();
    }
}
