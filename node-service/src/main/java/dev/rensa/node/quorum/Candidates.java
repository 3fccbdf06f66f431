package dev.rensa.node.quorum;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The proposed blocks that can still become final. Writer thread only. */
final class Candidates {
    private final Map<BlockHash, Candidate> blocks = new LinkedHashMap<>();

    /** What this validator knows about the validity of a block. */
    enum Verdict {
        NONE,
        PENDING,
        VALID,
        INVALID
    }

    /** A proposed block. */
    static final class Candidate {
        final Block block;
        final PublicKey sender;
        final long seenMillis;
        Verdict verdict = Verdict.NONE;
        boolean isFinal;

        private Candidate(Block block, PublicKey sender, long seenMillis) {
            this.block = block;
            this.sender = sender;
            this.seenMillis = seenMillis;
        }
    }

    Candidate add(Block block, PublicKey sender, long nowMillis) {
        return blocks.computeIfAbsent(block.hash(), _ -> new Candidate(block, sender, nowMillis));
    }

    Optional<Candidate> find(BlockHash hash) {
        return Optional.ofNullable(blocks.get(hash));
    }

    boolean contains(BlockHash hash) {
        return blocks.containsKey(hash);
    }

    List<Block> blocks() {
        return blocks.values().stream().map(candidate -> candidate.block).toList();
    }

    /** Drops all blocks except the needed ones on top of the head. */
    void keepOnly(Set<BlockHash> needed, BlockHash head) {
        blocks.entrySet()
                .removeIf(entry -> !needed.contains(entry.getKey())
                        || !entry.getValue().block.header().parent().equals(head));
    }
}
