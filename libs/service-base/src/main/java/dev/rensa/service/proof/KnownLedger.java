package dev.rensa.service.proof;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.work.Work;
import dev.rensa.service.limit.BoundedMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What all nodes of one genesis have proven, so that each header is checked once. Thread-safe. */
final class KnownLedger {

    /** Of mined headers, one in so many is kept. The proof of an old block begins at the one before it. */
    static final long MILESTONE_DISTANCE = 1_000;

    /** Two pages of headers. */
    private static final int MAX_RECENT = 4_000;

    private final Genesis rules;
    private final BlockHeader block0;
    private final BlockHash hash;
    private final boolean isOpenToAll;
    private final Map<BlockHash, ProvenHeader> recent = BoundedMap.lru(MAX_RECENT);
    private final Map<BlockHash, ProvenHeader> milestones = new HashMap<>();
    private long highestMilestone;

    KnownLedger(Genesis genesis) {
        this.rules = genesis.withState(List.of(), List.of());
        this.block0 = genesis.block0().header();
        this.hash = block0.hash();
        this.isOpenToAll = DevelopmentGenesis.isOpenToAll(genesis);
    }

    /** The genesis without its balances, which can be a million. It has another hash. */
    Genesis rules() {
        return rules;
    }

    BlockHeader block0() {
        return block0;
    }

    BlockHash hash() {
        return hash;
    }

    boolean isOpenToAll() {
        return isOpenToAll;
    }

    boolean isQuorum() {
        return rules.quorum().isPresent();
    }

    /** Block 0, which the genesis proves. */
    ProvenHeader origin() {
        return isQuorum()
                ? new ProvenHeader.Certified(block0, hash, Epoch.first(this))
                : new ProvenHeader.Mined(block0, hash, Work.ofTarget(block0.target()), 0, hash);
    }

    synchronized Optional<ProvenHeader> find(BlockHash block) {
        return block.equals(hash)
                ? Optional.of(origin())
                : Optional.ofNullable(recent.get(block)).or(() -> Optional.ofNullable(milestones.get(block)));
    }

    synchronized void add(ProvenHeader proven) {
        recent.put(proven.hash(), proven);
        if (!isQuorum() && proven.height() % MILESTONE_DISTANCE == 0) {
            milestones.put(proven.hash(), proven);
            highestMilestone = Math.max(highestMilestone, proven.height());
        }
    }

    synchronized long highestMilestone() {
        return highestMilestone;
    }
}
