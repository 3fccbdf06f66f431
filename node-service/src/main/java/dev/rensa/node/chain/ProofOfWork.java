package dev.rensa.node.chain;

import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.protocol.work.CompactTarget;
import java.util.List;
import java.util.Optional;

/** Proof-of-work consensus. A block's hash must meet the target, and the branch with the most work wins. */
public final class ProofOfWork implements Consensus {

    /** How far a block may be ahead of the local clock. */
    static final long MAX_FUTURE_MILLIS = 15_000;

    private final Genesis genesis;

    public ProofOfWork(Genesis genesis) {
        this.genesis = genesis;
    }

    @Override
    public CompactTarget requiredTarget(BlockEntry parent, long anchorTimestampMillis) {
        return genesis.retargeting().targetAfter(parent.header(), anchorTimestampMillis, genesis);
    }

    @Override
    public Optional<Rejection> checkProof(BlockHeader header, BlockHash hash) {
        if (header.target().isMetBy(hash)) {
            return Optional.empty();
        }
        return Optional.of(new Rejection(
                RejectionReason.INSUFFICIENT_WORK,
                "the hash " + hash + " is above the target of bits "
                        + header.target().toHex()));
    }

    @Override
    public Optional<Rejection> checkWithoutStateRoot(BlockHeader header) {
        if (header.stateRoot().isZero()) {
            return Optional.empty();
        }
        return Optional.of(new Rejection(
                RejectionReason.WRONG_STATE_ROOT,
                "height " + header.height() + " is not a checkpoint but has a state root"));
    }

    /** {@inheritDoc} A block from the future waits. */
    @Override
    public Optional<Rejection> checkClock(BlockHeader header, long nowMillis) {
        if (header.timestampMillis() <= nowMillis + MAX_FUTURE_MILLIS) {
            return Optional.empty();
        }
        return Optional.of(new Rejection(
                RejectionReason.TIMESTAMP_TOO_NEW,
                "the timestamp is " + (header.timestampMillis() - nowMillis) + " ms ahead of this node's clock; "
                        + MAX_FUTURE_MILLIS + " ms are allowed"));
    }

    /** {@inheritDoc} Each header proves its work by itself. */
    @Override
    public Optional<Rejection> admit(List<BlockHeader> headers, StorageBatch batch) {
        return Optional.empty();
    }

    @Override
    public void admitted() {}
}
