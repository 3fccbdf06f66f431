package dev.rensa.node.quorum;

import dev.rensa.node.chain.ChainHead;
import dev.rensa.node.gossip.Rebuild;
import dev.rensa.node.gossip.ShortIdKey;
import dev.rensa.node.mempool.Mempool;
import dev.rensa.node.peer.Message;
import dev.rensa.node.peer.NodeKey;
import dev.rensa.node.peer.PeerLink;
import dev.rensa.node.peer.ShortIds;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.work.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Sends proposed blocks as short ids of their transactions, and rebuilds received proposals from the mempool. Missing
 * transactions are requested from the sender. Writer thread only.
 */
final class Proposals {

    /** Maximum number of blocks being rebuilt. Validators propose fewer than this during one rebuild. */
    private static final int MAX_OPEN = 32;

    private final Mempool mempool;
    private final RandomGenerator random;

    /** Oldest first. A peer that repeats a proposal is asked again, and owes one response for each request. */
    private final List<Request> open = new ArrayList<>();

    private record Request(NodeKey peer, Rebuild rebuild) {}

    Proposals(Mempool mempool, RandomGenerator random) {
        this.mempool = mempool;
        this.random = random;
    }

    /** The message for a block on top of the head. */
    Message.CompactBlock compact(Block block, ChainHead head) {
        long salt = random.nextLong();
        ShortIdKey key = ShortIdKey.of(block.hash(), salt);
        long[] ids = block.transactions().stream()
                .mapToLong(transaction -> key.shortId(transaction.id()))
                .toArray();
        Work work = head.work().plus(Work.ofTarget(block.header().target()));
        return new Message.CompactBlock(block.header(), work, salt, ShortIds.of(ids), List.of());
    }

    /** Starts to rebuild a block. Returns empty while transactions are missing. */
    Optional<Block> received(PeerLink link, Message.CompactBlock compact) {
        Rebuild rebuild = new Rebuild(compact, compact.header().hash(), random.nextLong());
        if (!rebuild.isAmbiguous() && !rebuild.isComplete()) {
            mempool.visit(rebuild::offer);
        }
        if (rebuild.isComplete()) {
            return Optional.of(rebuild.block()).filter(Proposals::isWhole);
        }
        if (link.send(new Message.GetBlockTransactions(rebuild.hash(), rebuild.missingPlaces()))) {
            open.add(new Request(link.key(), rebuild));
            if (open.size() > MAX_OPEN) {
                open.removeFirst();
            }
        }
        return Optional.empty();
    }

    boolean isExpected(PeerLink link, BlockHash block) {
        return oldest(link, block).isPresent();
    }

    private Optional<Request> oldest(PeerLink link, BlockHash block) {
        return open.stream()
                .filter(request -> request.peer().equals(link.key())
                        && request.rebuild().hash().equals(block))
                .findFirst();
    }

    /** Completes a block; empty if these are not its transactions. */
    Optional<Block> received(PeerLink link, Message.BlockTransactions answer) {
        Optional<Request> request = oldest(link, answer.block());
        request.ifPresent(open::remove);
        return request.map(Request::rebuild)
                .filter(rebuild -> rebuild.complete(answer.transactions()))
                .map(Rebuild::block)
                .filter(Proposals::isWhole);
    }

    /** A different local transaction may have had the same short id. */
    private static boolean isWhole(Block block) {
        return block.computedRoot().equals(block.header().transactionsRoot());
    }

    void disconnected(NodeKey peer) {
        open.removeIf(request -> request.peer().equals(peer));
    }

    /** Answers a request for transactions of a proposed block. */
    static Message.BlockTransactions answer(Message.GetBlockTransactions request, Block block) {
        List<Transaction> transactions = block.transactions();
        return new Message.BlockTransactions(
                request.block(),
                request.indexes().stream()
                        .filter(index -> index < transactions.size())
                        .map(transactions::get)
                        .toList());
    }
}
