package dev.rensa.node.simulation;

import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.ConsensusMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;

/** Changes the times in pings, the numbers in positions and the work of tips, and replays any message of any link. */
final class LyingWire implements Wire {

    private final Random random;
    private final long pingErrorMillis;
    private final Predicate<SimulatedNode> hasLostVotes;
    private final List<Message> recorded = new ArrayList<>();

    /**
     * Begins without a recording.
     *
     * @param hasLostVotes such a validator relies on true answers (SECURITY.md), so its positions are only raised
     */
    LyingWire(Random random, long pingErrorMillis, Predicate<SimulatedNode> hasLostVotes) {
        this.random = random;
        this.pingErrorMillis = pingErrorMillis;
        this.hasLostVotes = hasLostVotes;
    }

    @Override
    public List<Message> carry(Message message, SimulatedNode from, SimulatedNode to) {
        recorded.add(message);
        if (message instanceof Message.AnnounceTip tip && random.nextInt(10) == 0) {
            return List.of(new Message.AnnounceTip(tip.header(), ScriptedValidator.workAt(random.nextInt(1_000))));
        }
        if (ConsensusMessages.isPosition(message) && random.nextBoolean()) {
            return List.of(ConsensusMessages.moved(message, error(to), error(to)));
        }
        Message old = recorded.get(random.nextInt(recorded.size()));
        boolean replays = random.nextInt(10) == 0 && !(hasLostVotes.test(to) && ConsensusMessages.isPosition(old));
        return replays ? List.of(old, message) : List.of(message);
    }

    /** Small errors are as likely as large ones. */
    private long error(SimulatedNode to) {
        long size = random.nextLong(1L << random.nextInt(1, 50));
        return hasLostVotes.test(to) || random.nextBoolean() ? size : -size;
    }

    @Override
    public long pingErrorMillis() {
        return pingErrorMillis;
    }
}
