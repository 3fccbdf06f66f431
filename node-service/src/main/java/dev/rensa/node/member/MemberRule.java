package dev.rensa.node.member;

import dev.rensa.node.peer.link.LinkRule;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.member.MemberLine;
import dev.rensa.protocol.member.MemberList;
import dev.rensa.protocol.member.ValidatorKeyText;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides who may connect to a node with a list of members. Thread-safe.
 *
 * <p>A validator that was voted out keeps its links for a short hand-over. It gets the block that removes it, and can
 * pass that block to validators that lack it. A node that reaches no other member keeps such a link while it catches up,
 * because later blocks may elect that validator again. A hand-over that has ended does not begin again, because the
 * node may have got newer data from a member.
 */
public final class MemberRule implements LinkRule {

    static final long HAND_OVER_MILLIS = 4_000;

    /**
     * The most blocks of that time, with the default spacing. A node that catches up gets years of blocks in seconds, and
     * must not pass them on.
     */
    static final long HAND_OVER_BLOCKS = HAND_OVER_MILLIS / QuorumRules.DEFAULT_SPACING_MILLIS;

    private static final long ENDED = Long.MIN_VALUE;

    private final PublicKey self;
    private final Supplier<MemberList> list;
    private final Supplier<Roster> roster;
    private final Supplier<Heights> heights;
    private final LongSupplier monotonicMillis;

    /** When each hand-over ends, by the height of its removal. */
    private final Map<Long, Long> deadlines = new HashMap<>();

    private boolean isAlone;
    private Heights observed;

    /** How far this node has blocks and headers, and whether its peers are ahead. */
    public record Heights(long block, long header, boolean isBehind) {}

    /** A removal gets no hand-over if the node starts with its block. */
    public MemberRule(
            PublicKey self,
            Supplier<MemberList> list,
            Supplier<Roster> roster,
            Supplier<Heights> heights,
            LongSupplier monotonicMillis) {
        this.self = self;
        this.list = list;
        this.roster = roster;
        this.heights = heights;
        this.monotonicMillis = monotonicMillis;
        this.observed = heights.get();
        roster.get().removedAt().values().stream()
                .filter(height -> height <= observed.block())
                .forEach(height -> deadlines.put(height, ENDED));
    }

    @Override
    public synchronized Optional<Rejection> judge(NodeKey node) {
        Roster present = roster.get();
        MemberList members = list.get();
        Optional<Long> removal = present.votedOutAt(node.key(), members);
        if (present.isMember(node.key(), members)
                || removal.filter(this::isHandingOver).isPresent()) {
            return Optional.empty();
        }
        String name = members.byKey(node.key()).map(MemberLine::name).orElseGet(() -> ValidatorKeyText.of(node.key()));
        return Optional.of(new Rejection(
                RejectionReason.NODE_KEY_NOT_ALLOWED,
                removal.map(height -> name + " was voted out in block " + height)
                        .orElse(name + " is not in this node's list of members")));
    }

    /** To be called several times a second, with the connected nodes. */
    public synchronized void observe(List<NodeKey> peers) {
        Roster present = roster.get();
        MemberList members = list.get();
        Heights now = heights.get();
        // The only validator makes new blocks without a peer.
        isAlone = !present.validators().equals(List.of(self))
                && peers.stream().noneMatch(peer -> present.isMember(peer.key(), members));
        boolean isCatchingUp = now.isBehind() && (now.block() > observed.block() || now.header() > observed.header());
        observed = now;
        for (long height : present.removedAt().values()) {
            boolean isOpen = isHandingOver(height);
            boolean awaitsBlock = now.block() < height && deadlines.getOrDefault(height, ENDED) != ENDED;
            if (isAlone && (awaitsBlock || (isOpen && isCatchingUp))) {
                deadlines.put(height, monotonicMillis.getAsLong() + HAND_OVER_MILLIS);
            } else if (!isOpen) {
                deadlines.put(height, ENDED);
            }
        }
    }

    private boolean isHandingOver(long height) {
        long nowMillis = monotonicMillis.getAsLong();
        return nowMillis < deadlines.computeIfAbsent(height, _ -> nowMillis + HAND_OVER_MILLIS)
                && (isAlone || heights.get().header() <= height + HAND_OVER_BLOCKS);
    }
}
