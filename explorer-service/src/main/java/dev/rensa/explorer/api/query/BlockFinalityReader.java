package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.api.query.NodeNames.Names;
import dev.rensa.explorer.api.view.BlockInfo;
import dev.rensa.explorer.api.view.FinalityInfo;
import dev.rensa.explorer.history.HistoryStore;
import dev.rensa.explorer.tree.TreeBlock;
import dev.rensa.explorer.tree.TreeTracker;
import dev.rensa.protocol.api.FinalityView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.Seal;
import dev.rensa.protocol.receipt.ReceiptDocument;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.limit.BoundedMap;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** How blocks became final, and receipts for their transactions, for the API and the pages. */
@ApplicationScoped
public class BlockFinalityReader {

    /** Blocks whose votes are remembered: a page that is open asks again with every new block. */
    private static final int REMEMBERED = 1_000;

    private final NodeQueries nodes;
    private final NodeNames names;
    private final ChainReader chain;
    private final TreeTracker tree;
    private final HistoryStore history;
    private final Map<BlockHash, FinalityView> remembered = BoundedMap.fifo(REMEMBERED);
    private final LedgerTime clock;

    BlockFinalityReader(
            NodeQueries nodes,
            NodeNames names,
            ChainReader chain,
            TreeTracker tree,
            HistoryStore history,
            LedgerTime clock) {
        this.clock = clock;
        this.nodes = nodes;
        this.names = names;
        this.chain = chain;
        this.tree = tree;
        this.history = history;
    }

    /** Returns how a block became final. Throws a problem on mined networks, for block 0, and if no node reports it. */
    public FinalityInfo finality(BlockHash hash) {
        return find(chain.block(hash))
                .orElseThrow(() -> new ProblemException(
                        ExplorerProblem.UNKNOWN_FINALITY,
                        "No reachable node reports how block " + hash + " became final. Nobody voted for block 0."));
    }

    /** The same; empty if no node tells. */
    public Optional<FinalityInfo> find(BlockInfo block) {
        chain.requireQuorum();
        BlockHash hash = BlockHash.fromHex(block.hash());
        return view(hash).map(view -> {
            Names known = names.now();
            String wish = wish(block);
            return new FinalityInfo(
                    known.of(view.proposer()),
                    view.slot(),
                    view.finalSlot(),
                    view.epoch(),
                    known.of(view.voters()),
                    known.of(view.missed()),
                    wish == null ? null : known.of(wish),
                    tree.snapshot()
                            .block(hash)
                            .or(() -> history.block(chain.cursor().network(), hash))
                            .flatMap(this::latencyMillis)
                            .orElse(null));
        });
    }

    /** Headers without a state root or a seal use that field for this. */
    private @Nullable String wish(BlockInfo block) {
        Genesis genesis = chain.cursor().genesis();
        boolean none = genesis.isCheckpoint(block.height())
                || Seal.isAt(genesis.checkpointInterval(), block.version(), block.height())
                || Hash.fromHex(block.stateRoot()).isZero();
        return none ? null : block.stateRoot();
    }

    /** The median of these times over the recent blocks; empty while none was watched. */
    public Optional<Long> usualLatencyMillis() {
        long[] latencies = tree.snapshot().blocks().stream()
                .flatMap(block -> latencyMillis(block).stream())
                .mapToLong(Long::longValue)
                .sorted()
                .toArray();
        return latencies.length == 0
                ? Optional.empty()
                : LongStream.of(latencies).skip(latencies.length / 2).boxed().findFirst();
    }

    /** Nodes have a block as their tip once it is final. Clocks may differ a little. */
    private Optional<Long> latencyMillis(TreeBlock block) {
        return block.firstSeen().flatMap(first -> clock.delayMillis(block.timestampMillis(), first.getValue()));
    }

    private Optional<FinalityView> view(BlockHash hash) {
        synchronized (remembered) {
            FinalityView known = remembered.get(hash);
            if (known != null) {
                return Optional.of(known);
            }
        }
        Optional<FinalityView> told = nodes.finality(hash);
        // A later response may include the missing voters.
        told.filter(view -> !view.voters().isEmpty()).ifPresent(view -> remember(hash, view));
        return told;
    }

    private void remember(BlockHash hash, FinalityView view) {
        synchronized (remembered) {
            remembered.put(hash, view);
        }
    }

    /** Proof that a transaction is final, which can be verified without a node. */
    public ReceiptDocument receipt(TransactionId id) {
        chain.requireQuorum();
        return nodes.receipt(id)
                .orElseThrow(() -> new ProblemException(
                        ExplorerProblem.NO_RECEIPT,
                        "No reachable node has a receipt for transaction " + id
                                + ": it is not final yet, or the proof has not arrived. Ask again."));
    }
}
