package dev.rensa.explorer.tree;

import dev.rensa.protocol.crypto.BlockHash;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The tree at one moment; immutable. */
public final class TreeSnapshot {

    private final List<TreeBlock> newestFirst;
    private final Map<BlockHash, TreeBlock> byHash = new HashMap<>();
    private final long lowestHeight;

    /**
     * A snapshot of the given blocks.
     *
     * @param lowestHeight where the window ends: lower blocks exist but were evicted
     */
    public TreeSnapshot(List<TreeBlock> newestFirst, long lowestHeight) {
        this.newestFirst = List.copyOf(newestFirst);
        this.lowestHeight = lowestHeight;
        newestFirst.forEach(block -> byHash.put(block.hash(), block));
    }

    /** Every block, by height from the highest down, at one height by hash. */
    public List<TreeBlock> blocks() {
        return newestFirst;
    }

    public long lowestHeight() {
        return lowestHeight;
    }

    public Optional<TreeBlock> block(BlockHash hash) {
        return Optional.ofNullable(byHash.get(hash));
    }

    /** A block and those below it as far as the tree knows them, hash by hash; empty if it does not know the block. */
    public Set<BlockHash> branch(BlockHash tip) {
        Set<BlockHash> branch = new HashSet<>();
        TreeBlock block = byHash.get(tip);
        while (block != null && branch.add(block.hash())) {
            block = byHash.get(block.parent());
        }
        return branch;
    }

    /**
     * The blocks that lost their height to a block of the best chain.
     *
     * @param best tip of that chain. The highest block is used if no node answers, or if the tree lacks the tip
     */
    public Set<BlockHash> abandoned(Optional<BlockHash> best) {
        Set<BlockHash> chain = best.flatMap(this::block)
                .or(() -> newestFirst.stream().findFirst())
                .map(tip -> branch(tip.hash()))
                .orElse(Set.of());
        Set<Long> heights = newestFirst.stream()
                .filter(block -> chain.contains(block.hash()))
                .map(TreeBlock::height)
                .collect(Collectors.toSet());
        return newestFirst.stream()
                .filter(block -> heights.contains(block.height()) && !chain.contains(block.hash()))
                .map(TreeBlock::hash)
                .collect(Collectors.toSet());
    }

    /** The highest block that two branches share, as far as the tree knows them. */
    public Optional<TreeBlock> lastCommon(BlockHash one, BlockHash other) {
        return lastCommon(branch(one), other);
    }

    /** Takes a branch whose blocks are already collected, because most nodes are compared with the same branch. */
    Optional<TreeBlock> lastCommon(Set<BlockHash> branch, BlockHash other) {
        TreeBlock block = byHash.get(other);
        while (block != null && !branch.contains(block.hash())) {
            block = byHash.get(block.parent());
        }
        return Optional.ofNullable(block);
    }
}
