package dev.rensa.node.chain;

import dev.rensa.node.chain.storage.HeaderRecord;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.protocol.work.CompactTarget;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;

/** R-H2 to R-H9 and R-V1 to R-V3 of docs/internals/protocol.md: the rules for a header given its parent. */
final class HeaderRules {
    /** Blocks whose median time a new block must exceed, Bitcoin's number. */
    static final int MEDIAN_BLOCKS = 11;

    private final Genesis genesis;
    private final Consensus consensus;

    HeaderRules(Genesis genesis, Consensus consensus) {
        this.genesis = genesis;
        this.consensus = consensus;
    }

    /**
     * Validates a header.
     *
     * @param ancestors finds a header of the tree; asked for the last eleven
     */
    Optional<Rejection> check(
            BlockHeader header,
            BlockHash hash,
            HeaderRecord parent,
            long nowMillis,
            Function<BlockHash, HeaderRecord> ancestors) {
        Optional<Rejection> wrongVersion =
                checkVersion(header.version(), parent.header().version());
        if (wrongVersion.isPresent()) {
            return wrongVersion;
        }
        // R-H2: the height counts the blocks.
        if (header.height() != parent.height() + 1) {
            return rejected(
                    RejectionReason.WRONG_HEIGHT,
                    "the block has height " + header.height() + ", its parent has " + parent.height());
        }
        // R-H7: the target is what the difficulty rule demands here.
        CompactTarget required = requiredTarget(parent);
        if (!header.target().equals(required)) {
            return rejected(
                    RejectionReason.WRONG_TARGET,
                    "the target bits are " + header.target().toHex() + ", height " + header.height() + " requires "
                            + required.toHex());
        }
        // R-H9: the header proves that it was made by the rules.
        Optional<Rejection> unproven = consensus.checkProof(header, hash);
        if (unproven.isPresent()) {
            return unproven;
        }
        // R-H8: the block has a miner. Only block 0 has the zero key.
        if (header.miner().isZero()) {
            return rejected(RejectionReason.INVALID_MINER, "the miner is the zero key");
        }
        return checkStateRootForm(header).or(() -> checkTime(header, parent, nowMillis, ancestors));
    }

    private Optional<Rejection> checkVersion(int version, int before) {
        // R-V1: networks that mine keep rules 1.
        if (genesis.quorum().isEmpty() && version != RulesVersion.COIN) {
            return rejected(
                    RejectionReason.UNKNOWN_VERSION,
                    "block version " + version + " is unknown on a network that mines");
        }
        // R-V2: the version never decreases, and rises by one at most.
        return version == before || version - 1 == before
                ? Optional.empty()
                : rejected(
                        RejectionReason.UNKNOWN_VERSION,
                        "block version " + version + " cannot follow version " + before);
    }

    /** R-H4: checkpoints carry a state root. It is verified when the block is connected. */
    private Optional<Rejection> checkStateRootForm(BlockHeader header) {
        if (!genesis.isCheckpoint(header.height())) {
            return consensus.checkWithoutStateRoot(header);
        }
        return header.stateRoot().isZero()
                ? rejected(
                        RejectionReason.WRONG_STATE_ROOT,
                        "height " + header.height() + " is a checkpoint but has no state root")
                : Optional.empty();
    }

    private Optional<Rejection> checkTime(
            BlockHeader header, HeaderRecord parent, long nowMillis, Function<BlockHash, HeaderRecord> ancestors) {
        // R-V3: from rules 2 on, a block's time is above its parent's. This replaces R-H5.
        if (header.version() >= RulesVersion.ASSETS) {
            long before = parent.header().timestampMillis();
            return header.timestampMillis() > before
                    ? Optional.empty()
                    : rejected(
                            RejectionReason.TIMESTAMP_TOO_OLD,
                            "the timestamp " + header.timestampMillis() + " ms is not above " + before
                                    + " ms, that of the parent");
        }
        // R-H5: timestamps must advance. The rule uses the median, so that no single miner can hold the time back.
        long median = medianTimestampMillis(parent, ancestors);
        if (header.timestampMillis() <= median) {
            return rejected(
                    RejectionReason.TIMESTAMP_TOO_OLD,
                    "the timestamp " + header.timestampMillis() + " ms is not above " + median
                            + " ms, the median of the previous blocks");
        }
        return consensus.checkClock(header, nowMillis);
    }

    /** R-H7: the target that the next block on {@code parent} must have. */
    CompactTarget requiredTarget(HeaderRecord parent) {
        return consensus.requiredTarget(parent.entry(), parent.anchorTimestampMillis());
    }

    /** The median time of a block and up to ten ancestors. For an even count, the later of the two middle values. */
    static long medianTimestampMillis(HeaderRecord tip, Function<BlockHash, HeaderRecord> ancestors) {
        int count = (int) Math.min(MEDIAN_BLOCKS, tip.height() + 1);
        long[] timestamps = new long[count];
        HeaderRecord block = tip;
        timestamps[0] = block.header().timestampMillis();
        for (int i = 1; i < count; i++) {
            block = ancestors.apply(block.parent());
            timestamps[i] = block.header().timestampMillis();
        }
        Arrays.sort(timestamps);
        return timestamps[count / 2];
    }

    /** R-H5 and R-V3: the earliest time that the block after {@code parent} may carry. */
    static long earliestMillis(int rules, HeaderRecord parent, Function<BlockHash, HeaderRecord> ancestors) {
        return 1
                + (rules >= RulesVersion.ASSETS
                        ? parent.header().timestampMillis()
                        : medianTimestampMillis(parent, ancestors));
    }

    private static Optional<Rejection> rejected(RejectionReason reason, String detail) {
        return Optional.of(new Rejection(reason, detail));
    }
}
