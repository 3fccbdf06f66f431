package dev.rensa.node.maintenance;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.quorum.finality.FinalityReader;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.Certificate;
import java.util.List;
import java.util.Optional;

/** The node that a backup is taken from. Its answers are not trusted. A failure is a {@link MaintenanceException}. */
public interface BackupSource {

    /**
     * Where the node stands.
     *
     * @param baseHeight it has only the blocks above
     */
    record Position(BlockHash network, long baseHeight, long height, BlockHash tip) {}

    Position position();

    Genesis genesis();

    /** The certificates that the node has for one page of blocks from a height on, by ascending height. */
    List<Certificate> certificates(long from);

    /** Some blocks from a height on. */
    List<Block> blocks(long from);

    /** The proof of the newest checkpoint that a block commits to, which ends with that block; empty if there is none. */
    Optional<byte[]> baseProof(long height);

    /**
     * Some entries of the state after a checkpoint, and none after the last one; empty if the node lacks that state.
     *
     * @param after the key of the last entry of the page before; no bytes begin the state
     */
    Optional<byte[]> statePage(long height, byte[] after);

    /** The store of a stopped node. */
    static BackupSource of(ChainView chain, VotingConsensus consensus) {
        return new BackupSource() {
            @Override
            public Position position() {
                return new Position(
                        chain.networkHash(),
                        chain.baseHeight(),
                        chain.head().height(),
                        chain.head().hash());
            }

            @Override
            public Genesis genesis() {
                return chain.genesis();
            }

            @Override
            public List<Certificate> certificates(long from) {
                return new FinalityReader(chain, consensus).certificates(from);
            }

            @Override
            public List<Block> blocks(long from) {
                return chain.canonicalHash(from).flatMap(chain::block).stream().toList();
            }

            @Override
            public Optional<byte[]> baseProof(long height) {
                return chain.proveState(height);
            }

            @Override
            public Optional<byte[]> statePage(long height, byte[] after) {
                return chain.statePage(height, after);
            }
        };
    }
}
