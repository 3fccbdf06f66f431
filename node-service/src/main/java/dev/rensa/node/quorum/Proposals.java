package dev.rensa.node.quorum;

import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.node.gossip.Rebuild;
import dev.rensa.node.gossip.ShortIdKey;
import dev.rensa.node.mempool.Mempool;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.ShortIds;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.work.Work;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Sends proposed blocks as short ids of their transactions, and rebuilds received proposals from the mempool. Missing
 * transactions are requested from the sender. A block is rebuilt only after a vote or certificate has named it. Until
 * then only the newest compact form of each validator is kept. Writer thread only.
 */
final class Proposals {

    /** How long to wait for a block after its votes arrive, before requesting it. */
    private static final long ARRIVAL_MILLIS = 150;

    /** The first pause before a block is requested again. It doubles, so that requests do not crowd a slow link. */
    private static final long MIN_PAUSE_MILLIS = 500;

    private static final long MAX_PAUSE_MILLIS = 4_000;

    /** Unanswered requests that are remembered per peer: those of several minutes. */
    private static final int MAX_OWED = 64;

    private final Mempool mempool;
    private final RandomGenerator random;
    private final BiConsumer<Block, PublicKey> arrivals;

    private final Map<PeerLink, Offer> offers = new LinkedHashMap<>();
    private final Map<BlockHash, Search> searches = new HashMap<>();

    /** Oldest first. A peer owes one response for each request, also after the search has ended. */
    private final Map<PeerLink, Deque<BlockHash>> owed = new HashMap<>();

    private record Offer(BlockHash hash, Message.CompactBlock compact) {}

    /** The attempts to get one block. */
    private static final class Search {
        private final Map<PeerLink, Rebuild> rebuilds = new HashMap<>();

        /** Each attempt reads the whole mempool, so a peer has one per request. */
        private final Set<PeerLink> tried = new HashSet<>();

        private long askMillis;
        private long pauseMillis = MIN_PAUSE_MILLIS;

        Search(long askMillis) {
            this.askMillis = askMillis;
        }
    }

    /**
     * Begins without peers.
     *
     * @param arrivals takes each rebuilt block and its sender
     */
    Proposals(Mempool mempool, RandomGenerator random, BiConsumer<Block, PublicKey> arrivals) {
        this.mempool = mempool;
        this.random = random;
        this.arrivals = arrivals;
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

    /** Keeps a validator's compact block in place of its previous one. */
    void received(PeerLink link, Message.CompactBlock compact) {
        offers.put(link, new Offer(compact.header().hash(), compact));
    }

    /**
     * Works on getting these blocks on top of the head, and gives up all others.
     *
     * @param validators sends a message to all validators
     */
    void fetch(List<BlockHash> missing, BlockHash head, long nowMillis, Consumer<QuorumMessage> validators) {
        searches.keySet().retainAll(missing);
        for (BlockHash hash : missing) {
            Search search = searches.computeIfAbsent(hash, _ -> new Search(nowMillis + ARRIVAL_MILLIS));
            if (!takeOffers(hash, head, search) && nowMillis >= search.askMillis) {
                search.askMillis = nowMillis + search.pauseMillis;
                search.pauseMillis = Math.min(MAX_PAUSE_MILLIS, 2 * search.pauseMillis);
                search.tried.clear();
                validators.accept(new QuorumMessage.GetProposal(hash));
            }
        }
    }

    /** Whether a vote or a certificate has named a block that was missing at the last {@link #fetch}. */
    boolean isSearching() {
        return !searches.isEmpty();
    }

    /** Returns whether the block has arrived. */
    private boolean takeOffers(BlockHash hash, BlockHash head, Search search) {
        for (PeerLink link : List.copyOf(offers.keySet())) {
            Offer offer = offers.get(link);
            if (offer != null
                    && offer.hash().equals(hash)
                    && offer.compact().header().parent().equals(head)
                    && search.tried.add(link)) {
                offers.remove(link);
                Rebuild rebuild = search.rebuilds.computeIfAbsent(link, _ -> begin(offer));
                if (!rebuild.isComplete()) {
                    ask(link, rebuild);
                } else if (end(search, link, rebuild)) {
                    return true;
                }
            }
        }
        return false;
    }

    private Rebuild begin(Offer offer) {
        Rebuild rebuild = new Rebuild(offer.compact(), offer.hash(), random.nextLong());
        if (!rebuild.isAmbiguous() && !rebuild.isComplete()) {
            mempool.visit(rebuild::offer);
        }
        return rebuild;
    }

    private void ask(PeerLink link, Rebuild rebuild) {
        if (link.send(new Message.GetBlockTransactions(rebuild.hash(), rebuild.missingPlaces()))) {
            Deque<BlockHash> requests = owed.computeIfAbsent(link, _ -> new ArrayDeque<>());
            requests.add(rebuild.hash());
            if (requests.size() > MAX_OWED) {
                requests.remove();
            }
        }
    }

    /** Takes the response to a request of this class. Returns false for any other response. */
    boolean received(PeerLink link, Message.BlockTransactions answer) {
        Deque<BlockHash> requests = owed.get(link);
        if (requests == null || !requests.remove(answer.block())) {
            return false;
        }
        Search search = searches.get(answer.block());
        Rebuild rebuild = search == null ? null : search.rebuilds.remove(link);
        if (search != null && rebuild != null && rebuild.complete(answer.transactions())) {
            end(search, link, rebuild);
        }
        return true;
    }

    /** Returns false if the root is wrong. A different local transaction may have had the same short id. */
    private boolean end(Search search, PeerLink link, Rebuild rebuild) {
        search.rebuilds.remove(link);
        Block block = rebuild.block();
        boolean isWhole = block.computedRoot().equals(block.header().transactionsRoot());
        if (isWhole) {
            arrivals.accept(block, link.key().key());
        }
        return isWhole;
    }

    void disconnected(PeerLink link) {
        offers.remove(link);
        owed.remove(link);
        for (Search search : searches.values()) {
            search.rebuilds.remove(link);
            search.tried.remove(link);
        }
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
