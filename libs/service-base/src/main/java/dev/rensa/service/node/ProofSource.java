package dev.rensa.service.node;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.receipt.Receipt;
import java.util.List;
import java.util.Optional;

/** A node with the calls from which its blocks are proven. Its answers are unchecked. */
public interface ProofSource extends RemoteNode {

    /**
     * Up to 2,000 canonical headers from a height on; none above the tip.
     *
     * @throws BelowBaseException if the node lacks the first one
     */
    List<BlockHeader> headers(long from, int limit);

    /**
     * The certificates that the node has of 2,000 blocks from a height on, ascending.
     *
     * @throws BelowBaseException if the node lacks the header of the first block
     */
    List<Certificate> certificates(long from);

    /** The changes of the validators before the newest committed checkpoint; none before rules 3. */
    default List<Receipt.Change> oldChanges() {
        return List.of();
    }

    /** Canonical blocks from a height on. Empty if the node lacks the first one, or the call is refused. */
    default Optional<CertifiedPage> certifiedBlocks(long from, int limit) {
        return Optional.empty();
    }

    /** Consecutive blocks, with the certificate of the last one if the node has it. */
    record CertifiedPage(Optional<Certificate> certificate, List<Block> blocks) {}
}
