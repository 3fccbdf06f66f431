package dev.rensa.node.quorum.finality;

import dev.rensa.node.chain.Consensus;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.work.CompactTarget;
import java.util.Optional;

/** The header rules of a quorum network, apart from the certificate checks. */
abstract class FinalHeaderRules implements Consensus {

    @Override
    public CompactTarget requiredTarget(BlockEntry parent, long anchorTimestampMillis) {
        return QuorumRules.TARGET;
    }

    /** {@inheritDoc} The proof is the certificate. */
    @Override
    public Optional<Rejection> checkProof(BlockHeader header, BlockHash hash) {
        return Optional.empty();
    }

    /** {@inheritDoc} It names the validator that the leader wants to add or remove. */
    @Override
    public Optional<Rejection> checkWithoutStateRoot(BlockHeader header) {
        return Optional.empty();
    }

    /** {@inheritDoc} Validators compared it with their clocks when they voted. */
    @Override
    public Optional<Rejection> checkClock(BlockHeader header, long nowMillis) {
        return Optional.empty();
    }
}
