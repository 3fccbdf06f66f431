package dev.rensa.node.chain;

import dev.rensa.node.chain.storage.HeaderRecord;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.work.Work;
import java.util.ArrayList;
import java.util.List;

/**
 * A branch of valid headers that has too little work to be stored. It keeps only the data needed to validate the next
 * headers, which is a few kilobytes for a branch of any length. Immutable.
 */
public final class HeaderBranch {
    /** Ten million headers in full messages, and 160 kB. The way to a trusted block may be longer. */
    static final int MAX_MILESTONES = 5_000;

    private final HeaderRecord fork;
    private final List<HeaderRecord> recent;
    private final List<BlockHash> milestones;
    private final Consensus.Position position;

    private HeaderBranch(
            HeaderRecord fork, List<HeaderRecord> recent, List<BlockHash> milestones, Consensus.Position position) {
        this.position = position;
        this.fork = fork;
        this.recent = recent;
        this.milestones = milestones;
    }

    /** A branch that forks from the header tree after a block. */
    static HeaderBranch at(HeaderRecord fork, Consensus.Position position) {
        return new HeaderBranch(fork, List.of(), List.of(), position);
    }

    /** Whether headers continue where it ends, as far as the first one says. */
    public boolean isFollowedBy(List<BlockHeader> headers) {
        return headers.isEmpty() || headers.getFirst().parent().equals(tip());
    }

    /** A copy of this branch, extended by a list of consecutive headers. */
    HeaderBranch extendedBy(List<HeaderRecord> added, Consensus.Position reached) {
        List<HeaderRecord> all = new ArrayList<>(recent);
        all.addAll(added);
        List<BlockHash> marks = new ArrayList<>(milestones);
        marks.add(added.getLast().hash());
        int kept = Math.min(all.size(), HeaderRules.MEDIAN_BLOCKS);
        return new HeaderBranch(
                fork, List.copyOf(all.subList(all.size() - kept, all.size())), List.copyOf(marks), reached);
    }

    Consensus.Position position() {
        return position;
    }

    HeaderRecord forkRecord() {
        return fork;
    }

    /** The last headers, as many as are needed to validate the next one. */
    List<HeaderRecord> recent() {
        return recent;
    }

    private HeaderRecord top() {
        return recent.isEmpty() ? fork : recent.getLast();
    }

    /** The last block of the header tree below it. */
    public BlockHash fork() {
        return fork.hash();
    }

    public BlockHash tip() {
        return top().hash();
    }

    public long height() {
        return top().height();
    }

    /** Cumulative work of its tip. */
    public Work work() {
        return top().work();
    }

    /** The last header of each added list. The second download must contain these headers. */
    public List<BlockHash> milestones() {
        return milestones;
    }

    /**
     * Whether it is so long that it is not followed any further.
     *
     * @param trustedHeight a height that the true chain is known to have
     */
    public boolean isEndless(long trustedHeight) {
        return milestones.size() >= MAX_MILESTONES + trustedHeight / 1_000;
    }
}
