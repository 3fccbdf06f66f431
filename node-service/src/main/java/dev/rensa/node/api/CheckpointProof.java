package dev.rensa.node.api;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.state.CheckpointState;
import dev.rensa.node.chain.state.CommittedState;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.state.StateProof;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import java.util.Optional;

/**
 * The proof of an entry in the latest state that a header commits to.
 *
 * @param height of the block that led to this state
 * @param header one checkpoint interval above
 */
record CheckpointProof(long height, BlockHeader header, StateProof proof) {

    /**
     * Proves an entry or its absence.
     *
     * @throws ProblemException if the node has no such state yet, or the proof would be too large
     */
    static CheckpointProof of(StateKey key, ChainView chain) {
        for (CommittedState committed : chain.committedStates()) {
            Optional<CheckpointState.Proving> proving = committed.state().prove(key);
            if (proving.isPresent()) {
                return new CheckpointProof(committed.state().height(), committed.header(), require(proving.get()));
            }
        }
        long interval = chain.genesis().checkpointInterval();
        throw new ProblemException(
                RejectionReason.NOT_READY,
                "no state is available for a proof: a header commits to a state one interval (" + interval
                        + " blocks) later, and a restarted node keeps only the states that it can restore. Try "
                        + "again after the next two checkpoints");
    }

    private static StateProof require(CheckpointState.Proving proving) {
        return proving.proof()
                .orElseThrow(() -> new ProblemException(
                        RejectionReason.SIZE_LIMIT,
                        "proving this absence needs the " + proving.inBucket()
                                + " entries of its bucket; a response contains at most " + CheckpointState.MAX_SHOWN));
    }
}
