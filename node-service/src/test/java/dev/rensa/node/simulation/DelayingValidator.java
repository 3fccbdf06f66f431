package dev.rensa.node.simulation;

import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.ConsensusMessages;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * A malicious validator that only wants payments to be late. It follows one {@link Plan} in every turn of the leaders,
 * because timeouts grow only if a delay repeats. It sees the state of all nodes, and its messages take no time.
 */
final class DelayingValidator {
    static final long NEVER = Long.MAX_VALUE;

    private static final long TICK_MILLIS = 25;
    private static final long POSITION_MILLIS = 500;

    /** Some lie just before and after the shortest timeout, and the pause between repetitions. */
    private static final long[] DELAYS_MILLIS = {0, 0, 500, 950, 1_500, 1_850, 1_950, 2_050, NEVER, NEVER, NEVER};

    /** What a proposal of the liar comes with. Its blocks have no payments. */
    enum Offer {
        BLOCK,
        OTHER_BLOCK,
        NO_BLOCK
    }

    /**
     * What one validator gets in one slot.
     *
     * @param waitsForWork whether the delays count from a payment's arrival, and not from the beginning of the slot
     */
    record Treatment(boolean waitsForWork, long skipMillis, long notarizeMillis, long finalizeMillis, Offer offer) {

        static final Treatment SILENCE = new Treatment(false, NEVER, NEVER, NEVER, Offer.BLOCK);
        static final Treatment SKIP = new Treatment(false, 0, NEVER, NEVER, Offer.BLOCK);

        static Treatment any(Random random) {
            return new Treatment(
                    random.nextBoolean(),
                    anyDelay(random),
                    anyDelay(random),
                    anyDelay(random),
                    random.nextBoolean() ? Offer.BLOCK : List.of(Offer.values()).get(random.nextInt(3)));
        }

        private static long anyDelay(Random random) {
            return DELAYS_MILLIS[random.nextInt(DELAYS_MILLIS.length)];
        }
    }

    /** Chooses by the places of the leader and of the receiver, which count from the liar's own place 0. */
    interface Plan {
        Treatment of(int leader, int receiver);

        /** It reports its position, so the others wait for it, and sends nothing else. */
        Plan SILENCE = (_, _) -> Treatment.SILENCE;

        Plan SKIP_BEHIND_THE_LEADER = (leader, receiver) -> leader == receiver ? Treatment.SILENCE : Treatment.SKIP;

        static Plan any(long seed) {
            Map<List<Integer>, Treatment> table = new HashMap<>();
            Random random = new Random(seed);
            for (int leader = 0; leader < 4; leader++) {
                for (int receiver = 1; receiver < 4; receiver++) {
                    table.put(List.of(leader, receiver), Treatment.any(random));
                }
            }
            return (leader, receiver) -> table.get(List.of(leader, receiver));
        }
    }

    private final World world;
    private final ScriptedValidator script;
    private final Plan plan;

    /** By slot: the blocks that it has made, or that a leader has named. */
    private final Map<Long, List<Block>> ownBlocks = new HashMap<>();

    private final Map<Long, BlockHash> proposals = new HashMap<>();
    private final Set<Long> finalizing = new HashSet<>();
    private final Set<List<Object>> begun = new HashSet<>();

    DelayingValidator(World world, PrivateKey key, Plan plan) {
        this.world = world;
        this.script = new ScriptedValidator(world, key);
        this.plan = plan;
        tick();
        report();
    }

    PublicKey key() {
        return script.key();
    }

    private void report() {
        world.schedule().after(POSITION_MILLIS, this::report);
        world.nodes().forEach(node -> script.tell(node, ConsensusMessages.answer(node.height(), node.slot())));
    }

    private void tick() {
        world.schedule().after(TICK_MILLIS, this::tick);
        for (Message message : script.takeHeard()) {
            ConsensusMessages.votesIn(message).forEach(vote -> hear(vote.statement()));
        }
        for (SimulatedNode node : world.nodes()) {
            long slot = node.slot();
            PublicKey leader = node.epoch().validators().leader(slot);
            Treatment treatment =
                    plan.of(placeOf(leader, node), placeOf(node.key().key(), node));
            boolean isTime = !treatment.waitsForWork() || node.mempool().view().pending() > 0;
            if (isTime && begun.add(List.of(node, slot))) {
                later(treatment.skipMillis(), () -> vote(node, slot, VoteKind.SKIP, BlockHash.ZERO));
                later(treatment.notarizeMillis(), () -> {
                    if (leader.equals(key())) {
                        propose(node, slot, treatment.offer());
                    } else {
                        join(node, slot, VoteKind.NOTARIZE);
                    }
                });
                later(treatment.finalizeMillis(), () -> join(node, slot, VoteKind.FINALIZE));
            }
        }
    }

    private void hear(VoteStatement vote) {
        if (vote.kind() == VoteKind.NOTARIZE) {
            proposals.putIfAbsent(vote.slot(), vote.block());
        } else if (vote.kind() == VoteKind.FINALIZE) {
            finalizing.add(vote.slot());
        }
    }

    private int placeOf(PublicKey validator, SimulatedNode node) {
        List<PublicKey> keys = node.validators();
        return Math.floorMod(keys.indexOf(validator) - keys.indexOf(key()), keys.size());
    }

    private void propose(SimulatedNode node, long slot, Offer offer) {
        if (node.slot() != slot) {
            return;
        }
        if (!node.chain().isTemplateReady() || awaitsFinality(node, slot)) {
            later(TICK_MILLIS, () -> propose(node, slot, offer));
            return;
        }
        Proposal proposal = new Proposal(slot, false);
        List<Block> blocks = ownBlocks.computeIfAbsent(
                slot,
                _ -> List.of(script.block(node, proposal, 0, List.of()), script.block(node, proposal, 1, List.of())));
        Block block = offer == Offer.OTHER_BLOCK ? blocks.getLast() : blocks.getFirst();
        proposals.putIfAbsent(slot, blocks.getFirst().hash());
        if (offer != Offer.NO_BLOCK) {
            script.tell(node, ScriptedValidator.whole(block));
        }
        vote(node, slot, VoteKind.NOTARIZE, block.hash());
    }

    /** A node that has voted to finalize in the slot before votes for no new block until that one is final. */
    private boolean awaitsFinality(SimulatedNode node, long slot) {
        return node.epoch().tipSlot() < slot - 1 && finalizing.contains(slot - 1);
    }

    /** Votes for the block of a slot, as soon as there is one. */
    private void join(SimulatedNode node, long slot, VoteKind kind) {
        if (proposals.containsKey(slot)) {
            vote(node, slot, kind, proposals.get(slot));
        } else if (node.slot() == slot) {
            later(TICK_MILLIS, () -> join(node, slot, kind));
        }
    }

    private void vote(SimulatedNode node, long slot, VoteKind kind, BlockHash block) {
        VoteStatement statement = ScriptedValidator.statement(node, slot, kind, block);
        Message message = ConsensusMessages.votes(script.sign(statement));
        script.tell(node, message);
    }

    private void later(long millis, Runnable task) {
        if (millis != NEVER) {
            world.schedule().after(millis, task);
        }
    }
}
