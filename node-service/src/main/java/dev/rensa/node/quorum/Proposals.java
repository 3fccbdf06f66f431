package dev.rensa.node.quorum;

import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.node.gossip.OpenRebuilds;
import dev.rensa.node.gossip.Rebuild;
import dev.rensa.node.gossip.ShortIdKey;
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
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Sends proposed blocks as short ids of their transactions, and rebuilds received proposals from the mempool. Missing
 * transactions are requested from the sender. A block is rebuilt only after a vote or certificate has named it. Until
 * then only the newest compact form of each validator is kept. Writer thread only.
 *
 * <p>Example: the leader proposes a block of 100 transactions, and this node has 98 of them.
 *
 * <ol>
 *   <li>The compact block arrives, and is kept as the leader's offer.
 *   <li>The leader's vote names the block, so {@link #fetch} rebuilds it from the mempool.
 *   <li>The node requests the two missing transactions from the leader, unless the relay delivers them first.
 *   <li>The block is complete, its root is right, and it goes to the validator.
 * </ol>
 *
 * <p>Without an offer or an answer in time, the node asks all validators for the block, with growing pauses.
 */
final class Proposals {

    /** How long to wait for a block after its votes arrive, before requesting it. */
    private static final long ARRIVAL_MILLIS = 150;

    /** The first pause before a block is requested again. It doubles, so that requests do not crowd a slow link. */
    private static final long MIN_PAUSE_MILLIS = 500;

    private static final long MAX_PAUSE_MILLIS = 4_000;

    /** Unanswered requests that are remembered per peer: those of several minutes. */
    private static final int MAX_OWED = 64;

    private final Consumer<Predicate<Transaction>> known;
    private final OpenRebuilds open;
    private final Runnable whenLate;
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

        /** How much longer the node waits before it asks all validators, because one is sending the transactions. */
        long patienceMillis() {
            if (rebuilds.isEmpty()) {
                return 0;
            }
            return rebuilds.keySet().stream().anyMatch(PeerLink::isDelivering) ? MAX_PAUSE_MILLIS : MIN_PAUSE_MILLIS;
        }
    }

    /**
     * Begins without peers.
     *
     * @param known visits the transactions that wait for a block
     * @param arrivals takes each rebuilt block and its sender
     * @param whenLate runs after relayed transactions have completed a block
     */
    Proposals(
            Consumer<Predicate<Transaction>> known,
            OpenRebuilds open,
            RandomGenerator random,
            BiConsumer<Block, PublicKey> arrivals,
            Runnable whenLate) {
        this.known = known;
        this.open = open;
        this.whenLate = whenLate;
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
        searches.forEach((hash, search) -> {
            if (!missing.contains(hash)) {
                search.rebuilds.values().forEach(open::remove);
            }
        });
        searches.keySet().retainAll(missing);
        for (BlockHash hash : missing) {
            Search search = searches.computeIfAbsent(hash, _ -> new Search(nowMillis + ARRIVAL_MILLIS));
            if (!takeOffers(hash, head, search) && nowMillis >= search.askMillis + search.patienceMillis()) {
                search.askMillis = nowMillis + search.pauseMillis;
                search.pauseMillis = Math.min(MAX_PAUSE_MILLIS, 2 * search.pauseMillis);
                search.tried.clear();
                validators.accept(new QuorumMessage.GetProposal(hash));
            }
        }
    }

    /** Sends no further request. A final block is being fetched, and two answers about it could be confused. */
    void suspend() {
        searches.values().forEach(search -> search.rebuilds.values().forEach(open::remove));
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
                if (rebuildFrom(offer, link, search)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean rebuildFrom(Offer offer, PeerLink link, Search search) {
        Rebuild begun = search.rebuilds.get(link);
        if (begun != null) {
            // Ask again, unless the response is still in transit.
            if (!link.isDelivering()
                    || !owed.getOrDefault(link, new ArrayDeque<>()).contains(offer.hash())) {
                ask(link, begun);
            }
            return false;
        }
        Rebuild rebuild = fillFromMempool(offer);
        if (rebuild.isComplete()) {
            return deliver(search, link, rebuild);
        }
        search.rebuilds.put(link, rebuild);
        open.add(rebuild, false, () -> ask(link, rebuild), () -> {
            deliver(search, link, rebuild);
            whenLate.run();
        });
        return false;
    }

    private @Nullable Rebuild closeRebuild(Search search, PeerLink link) {
        Rebuild rebuild = search.rebuilds.remove(link);
        if (rebuild != null) {
            open.remove(rebuild);
        }
        return rebuild;
    }

    private Rebuild fillFromMempool(Offer offer) {
        Rebuild rebuild = new Rebuild(offer.compact(), offer.hash(), random.nextLong());
        if (!rebuild.isAmbiguous() && !rebuild.isComplete()) {
            known.accept(rebuild::offer);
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
        Rebuild rebuild = search == null ? null : closeRebuild(search, link);
        if (search != null && rebuild != null && rebuild.complete(answer.transactions())) {
            deliver(search, link, rebuild);
        }
        return true;
    }

    /** Returns false if the root is wrong. A different local transaction may have had the same short id. */
    private boolean deliver(Search search, PeerLink link, Rebuild rebuild) {
        search.rebuilds.remove(link);
        Block block = rebuild.block();
        boolean isWhole = block.computedRoot().equals(block.header().transactionsRoot());
        if (isWhole) {
            search.rebuilds.values().forEach(open::remove);
            search.rebuilds.clear();
            arrivals.accept(block, link.key().key());
        }
        return isWhole;
    }

    void disconnected(PeerLink link) {
        offers.remove(link);
        owed.remove(link);
        for (Search search : searches.values()) {
            closeRebuild(search, link);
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
