package dev.rensa.service.proof;

import dev.rensa.protocol.api.route.QuorumApi;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.quorum.Certificate;
import java.util.List;
import java.util.Optional;

/** Proves the headers of one node by the consensus of its network. Thread-safe. */
interface HeaderProof {

    /** The longest page of headers. Of so many final blocks, a node has at least one certificate. */
    int PAGE = QuorumApi.MAX_CERTIFIED_BLOCKS;

    /** A long proof stops after this time, so that it holds up no other node. The next attempt continues it. */
    long BUDGET_MILLIS = 5_000;

    /**
     * Proves consecutive headers, and returns the last one. Empty if the node gives no proof now.
     *
     * @param offered the certificate of the last one, if it came with them
     * @throws UnprovenException if the proof is false
     */
    Optional<ProvenHeader> prove(List<BlockHeader> headers, Optional<Certificate> offered);
}
