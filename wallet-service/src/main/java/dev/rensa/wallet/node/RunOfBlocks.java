package dev.rensa.wallet.node;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive blocks that a reader holds in memory and commits together. Every reader of the chain gets its blocks here,
 * and keeps its own position.
 *
 * <p>A run ends early where the chain changed during the read, and before a block that no node has. The reader meets
 * that block at the beginning of its next run, as {@link UnknownHistoryException}. It then waits, or goes on at {@link
 * CanonicalChain#firstReadable}.
 */
public final class RunOfBlocks {

    private final List<Block> blocks = new ArrayList<>();
    private long bytes;
    private int transactions;

    private RunOfBlocks() {}

    /**
     * How a reader reads.
     *
     * @param isEnough whether a run is long enough to end
     * @param progress called before each block, which may take a request to a node
     */
    public record Reader(Predicate<RunOfBlocks> isEnough, Runnable progress) {

        /**
         * The next blocks above one that the reader has; none if the chain has left that block.
         *
         * @throws UnknownHistoryException if no node has the first of them
         */
        public List<Block> after(CanonicalChain chain, KnownBlock parent, long lastHeight) {
            return read(chain, parent.height() + 1, parent.hash(), lastHeight);
        }

        /** The same for a reader that has stored only a height. It must check itself that they are of its chain. */
        public List<Block> from(CanonicalChain chain, long firstHeight, long lastHeight) {
            return read(chain, firstHeight, null, lastHeight);
        }

        /** The first run of consecutive blocks that are in memory already. */
        public List<Block> firstOf(List<Block> blocks) {
            RunOfBlocks run = new RunOfBlocks();
            while (run.count() < blocks.size() && !isEnough.test(run)) {
                run.add(blocks.get(run.count()));
            }
            return run.blocks;
        }

        private List<Block> read(CanonicalChain chain, long first, @Nullable BlockHash firstParent, long last) {
            RunOfBlocks run = new RunOfBlocks();
            BlockHash parent = firstParent;
            for (long height = first; height <= last && !isEnough.test(run); height++) {
                progress.run();
                Block block = run.next(chain, height, last).orElse(null);
                if (block == null || (parent != null && !block.header().parent().equals(parent))) {
                    break;
                }
                run.add(block);
                parent = block.hash();
            }
            return run.blocks;
        }
    }

    public int count() {
        return blocks.size();
    }

    public long bytes() {
        return bytes;
    }

    public int transactions() {
        return transactions;
    }

    private void add(Block block) {
        blocks.add(block);
        bytes += block.size();
        transactions += block.transactions().size();
    }

    private Optional<Block> next(CanonicalChain chain, long height, long lastHeight) {
        try {
            return chain.block(height, lastHeight);
        } catch (UnknownHistoryException e) {
            if (blocks.isEmpty()) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
