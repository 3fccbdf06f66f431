package dev.rensa.wallet.books;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.service.books.BlockPostings;
import dev.rensa.service.books.BookKey;
import dev.rensa.service.node.Checkpoint;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.RunOfBlocks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What some accounts had after a block. Their books begin there, because no node has all earlier blocks.
 *
 * @param amounts what they could spend
 * @param held what they had on hold
 */
public record OpeningBalances(
        BookBlock block, Set<PublicKey> accounts, Map<BookKey, Long> amounts, Map<BookKey, Long> held) {

    /** The books begin up to so many blocks before the checkpoint, which may be newer than the wallet's start. */
    private static final int MAX_BLOCKS_BACK = 200;

    private static final long MAX_BYTES_BACK = 4 * 1024 * 1024;

    private static final RunOfBlocks.Reader READER =
            new RunOfBlocks.Reader(run -> run.bytes() >= MAX_BYTES_BACK, () -> {});

    /**
     * Reads them from the newest checkpoint; empty if the nodes lack its block.
     *
     * @param missing the height of a block that no node has
     * @throws NodeUnavailableException if the node cannot prove that state
     */
    static Optional<OpeningBalances> read(
            Network network, CanonicalChain chain, Node node, Set<PublicKey> accounts, long missing) {
        long height = Checkpoint.newestHeight(
                network.checkpointInterval(), node.status().height());
        long first = chain.firstReadable(Math.max(missing, height - MAX_BLOCKS_BACK), height);
        Optional<Block> committing =
                first > height ? Optional.empty() : chain.block(height + network.checkpointInterval());
        if (committing.isEmpty()) {
            return Optional.empty();
        }
        Map<BookKey, Long> amounts = new HashMap<>();
        Map<BookKey, Long> held = new HashMap<>();
        List<AssetDefinition> assets = new ArrayList<>();
        new Checkpoint(node, height, committing.get().header()).read(page -> {
            for (StateEntry entry : page) {
                BlockPostings.allocation(0, entry)
                        .filter(it -> accounts.contains(it.book().account()))
                        .ifPresent(it -> {
                            amounts.merge(it.book(), it.amount(), Long::sum);
                            held.merge(it.book(), it.held(), Long::sum);
                        });
                if (entry instanceof AssetState it) {
                    assets.add(it.definition());
                }
            }
        });
        List<Block> blocks = sameDay(blocksUpTo(chain, first, height), assets);
        blocks.stream()
                .skip(1)
                .flatMap(block -> BlockPostings.of(block, network.subsidyAt(block.height())).stream())
                .filter(posting -> accounts.contains(posting.book().account()))
                .forEach(posting -> {
                    amounts.merge(posting.book(), -posting.amount(), Long::sum);
                    held.merge(posting.book(), -posting.held(), Long::sum);
                });
        return blocks.stream()
                .findFirst()
                .map(block -> new OpeningBalances(BookBlock.NONE.then(block), accounts, amounts, held));
    }

    private static List<Block> blocksUpTo(CanonicalChain chain, long first, long last) {
        List<Block> blocks = READER.from(chain, first, last);
        return blocks.size() > last - first ? blocks : READER.from(chain, last, last);
    }

    /** An expired lot is cleared without a posting, so balances cannot be counted back past an asset's midnight. */
    private static List<Block> sameDay(List<Block> blocks, List<AssetDefinition> assets) {
        return blocks.stream()
                .dropWhile(block -> assets.stream()
                        .anyMatch(asset -> asset.dayAt(block.header().timestampMillis())
                                .isBefore(asset.dayAt(blocks.getLast().header().timestampMillis()))))
                .toList();
    }
}
