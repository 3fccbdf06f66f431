package dev.rensa.node.simulation;

import static dev.rensa.protocol.quorum.VoteKind.FINALIZE;
import static dev.rensa.protocol.quorum.VoteKind.NOTARIZE;
import static dev.rensa.protocol.quorum.VoteKind.SKIP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.ConsensusMessages;
import dev.rensa.node.quorum.finality.EpochState;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two histories of the search that split a ledger of release 0.7, replayed on five real nodes. */
class ForkStoriesTest {
    private static final Wire CUT = (_, _, _) -> List.of();

    private final World world = World.ofValidators(1, 5, RulesVersion.NEWEST);

    @BeforeEach
    void connect() {
        world.network().mesh().start();
    }

    /** A sixth validator votes to skip the second slot of its epoch, and loses its volume. Then another key leaks. */
    @Test
    void shouldNotLetANewValidatorFinalizeASlotThatItMayHaveSkipped() {
        SimulatedNode newcomer = world.addNodes(6).nodes().getLast();
        world.runFor(3_000);
        world.vote(newcomer.key().key(), true);
        world.await(
                "it is added",
                () -> world.nodes().stream().allMatch(node -> node.epoch().epoch() == 1));
        EpochState epoch = newcomer.epoch();
        long second = epoch.tipSlot() + 2;
        List<SimulatedNode> others = new ArrayList<>(world.nodes().subList(0, 5));
        others.sort(Comparator.comparing(
                node -> !node.key().key().equals(epoch.validators().leader(second))));
        SimulatedNode leaking = others.removeLast();
        List<Vote> lost = loseVolumeAfter(newcomer, is(epoch, second, SKIP), leaking);

        leaking.kill();
        world.network().use(CUT);
        VoteBroker thief = new VoteBroker(world, SimulatedNode.keyOf(leaking.index()));
        List<SimulatedNode> left = List.of(others.get(0), others.get(1), newcomer);
        List<SimulatedNode> right = List.of(others.get(2), others.get(3), newcomer);
        assertThat(thief.certify(epoch.validators(), is(epoch, second - 1, SKIP), world.nodes()))
                .isTrue();
        thief.connect(left, is(epoch, second, NOTARIZE), () -> newcomer.slot() > second);
        thief.certify(epoch.validators(), is(epoch, second, FINALIZE), left.subList(0, 2));
        thief.steal(lost);
        assertThat(thief.certify(epoch.validators(), is(epoch, second, SKIP), right))
                .isTrue();
        long height = right.getFirst().height();
        assertThat(thief.connect(
                        right,
                        vote -> vote.slot() > second,
                        () -> right.getFirst().height() > height))
                .as("the newcomer helps to finalize a later block")
                .isTrue();

        world.audit().check(others);
    }

    /** Only the newcomer gets votes, and only the witness gets those of the newcomer. Returns what the witness has. */
    private List<Vote> loseVolumeAfter(SimulatedNode newcomer, Predicate<VoteStatement> last, SimulatedNode witness) {
        List<Vote> witnessed = new ArrayList<>();
        world.network().use((message, from, to) -> {
            if (from == newcomer && to == witness) {
                witnessed.addAll(ConsensusMessages.votesIn(message));
            }
            return to == newcomer || !hasVotesOfEpoch1(message) ? List.of(message) : List.of();
        });
        Predicate<Vote> isOwn = vote -> vote.validator().equals(newcomer.key().key());
        world.await(
                "it votes",
                () -> witnessed.stream().filter(isOwn).map(Vote::statement).anyMatch(last));

        newcomer.loseDisk();
        world.network().use((message, _, _) -> hasVotesOfEpoch1(message) ? List.of() : List.of(message));
        newcomer.start();
        world.await("it votes again", () -> newcomer.epoch().epoch() == 1 && newcomer.isDoingItsPart());
        return witnessed.stream().filter(isOwn).toList();
    }

    private boolean hasVotesOfEpoch1(Message message) {
        return !ConsensusMessages.votesIn(message).isEmpty()
                || ConsensusMessages.certificatesIn(message).stream()
                        .anyMatch(each -> each.statement()
                                .epoch()
                                .equals(world.nodes().getFirst().epoch().epochId()));
    }

    /** A validator votes in a new epoch, and loses its volume. Those who answer it have not seen the change yet. */
    @Test
    void shouldNotTakeAVoteInTheOldEpochForAPermitInTheNewOne() {
        List<SimulatedNode> all = world.addNodes(4).nodes();
        SimulatedNode returning = all.get(0);
        SimulatedNode ahead = all.get(1);
        SimulatedNode behind = all.get(2);
        VoteBroker liar = new VoteBroker(world, SimulatedNode.keyOf(4));
        EpochState old = ahead.epoch();
        BlockHeader end = stopAtTheEndOfTheEpoch(liar, all.get(3));
        long slot = Proposal.of(end).slot();
        Predicate<VoteStatement> isOfNewEpoch = vote -> !vote.epoch().equals(old.epochId());

        // Two validators vote in two more slots of the old epoch, and then make a block in the new one.
        List<SimulatedNode> early = List.of(returning, ahead);
        liar.connect(all, is(old, slot, NOTARIZE), () -> all.stream().allMatch(node -> node.slot() > slot));
        liar.listenUntil(() -> liar.votesOf(all, is(old, slot + 1, SKIP)).size() == all.size());
        liar.certify(old.validators(), is(old, slot + 1, SKIP), early);
        liar.listenUntil(
                () -> !liar.votesOf(List.of(ahead), is(old, slot + 2, SKIP)).isEmpty());
        liar.certify(old.validators(), is(old, slot, FINALIZE), early);
        assertThat(liar.connect(early, isOfNewEpoch, () -> ahead.height() > end.height()))
                .isTrue();

        returning.loseDisk();
        liar.forget(returning);
        world.network().separate(List.of(ahead));
        world.network().use(Wire.HONEST);
        returning.start();
        liar.listenUntil(() -> returning.slot() == slot + 1);
        liar.tell(List.of(returning), ConsensusMessages.answer(0, 1));
        world.runFor(3_000);
        List<SimulatedNode> late = List.of(returning, behind, all.get(3));
        liar.certify(old.validators(), is(old, slot + 1, SKIP), late);
        liar.certify(old.validators(), is(old, slot + 2, SKIP), late);
        assertThat(liar.listenUntil(
                        () -> !liar.votesOf(List.of(returning), _ -> true).isEmpty()))
                .as("it votes in the old epoch")
                .isTrue();
        assertThat(liar.certify(old.validators(), is(old, slot, FINALIZE), late))
                .isTrue();
        liar.connect(List.of(returning, behind), isOfNewEpoch, () -> behind.height() > end.height());

        assertThat(returning.epoch().epoch()).isEqualTo(1);
        world.audit().check(all);
    }

    /** Cuts all links when a leader proposes the block that removes a validator. */
    private BlockHeader stopAtTheEndOfTheEpoch(VoteBroker liar, SimulatedNode removed) {
        List<BlockHeader> ends = new ArrayList<>();
        world.network().use((message, _, _) -> {
            if (message instanceof Message.CompactBlock block
                    && Proposal.of(block.header()).endsEpoch()) {
                ends.add(block.header());
            }
            return ends.isEmpty() ? List.of(message) : List.of();
        });
        world.vote(removed.key().key(), false);
        assertThat(liar.listenUntil(() -> !ends.isEmpty())).isTrue();
        return ends.getFirst();
    }

    private static Predicate<VoteStatement> is(EpochState epoch, long slot, VoteKind kind) {
        return vote -> vote.epoch().equals(epoch.epochId()) && vote.slot() == slot && vote.kind() == kind;
    }
}
