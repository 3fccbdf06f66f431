package dev.rensa.node.sync;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.block.BlockState;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.peer.link.AnswersInOrder;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.EncodedBody;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageLimits;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Serves block requests in order, from the stored bytes and off the writer thread. Peers rely on a response to every
 * request, even an empty one. Only blocks that this node has connected are served, so it is never penalised for a block
 * that it did not validate. Its methods belong to the writer thread.
 */
final class BlockServer {

    /** How far below the head single transactions are served for. A peer that lags further requests bodies. */
    private static final Lag GIVEN_BELOW_HEAD = new Lag(16, 5_000);

    private final ChainView chain;
    private final AnswersInOrder answers;

    BlockServer(ChainView chain, Timers timers, BackgroundWork work) {
        this.chain = chain;
        this.answers = new AnswersInOrder(timers, work::compute, this::answer);
    }

    void disconnected(NodeKey key) {
        answers.disconnected(key);
    }

    /**
     * Answers {@link Message.GetHeaders}, {@link Message.GetBodies} and {@link Message.GetBlockTransactions} when it is
     * their turn and the link takes it. Where too many requests for transactions wait, the block is reported as
     * unavailable.
     */
    void asked(PeerLink link, Message request) {
        boolean single = asksForTransactions(request);
        if (answers.offer(link, request, other -> asksForTransactions(other) == single)) {
            return;
        }
        if (request instanceof Message.GetBlockTransactions(BlockHash block, List<Integer> _)) {
            link.send(new Message.BlockTransactions(block, List.of()));
        } else {
            AnswersInOrder.refuse(link);
        }
    }

    private static boolean asksForTransactions(Message request) {
        return request instanceof Message.GetBlockTransactions;
    }

    /** Runs off the writer thread: it reads the store and fills a frame. */
    private Optional<Message> answer(PeerLink link, Message request) {
        return switch (request) {
            case Message.GetHeaders(List<BlockHash> locator) ->
                Optional.of(new Message.Headers(chain.headersAfter(locator, MessageLimits.MAX_HEADERS)));
            case Message.GetBodies(List<BlockHash> hashes) -> Optional.of(new Message.Bodies(bodies(hashes)));
            case Message.GetBlockTransactions places -> transactions(link, places);
            default -> throw new IllegalArgumentException("not a block request: " + request);
        };
    }

    /** Transactions of a block that was connected here recently; none if it was not. */
    private Optional<Message> transactions(PeerLink link, Message.GetBlockTransactions request) {
        long below = chain.head().height()
                - GIVEN_BELOW_HEAD.blocksAt(chain.genesis().spacingMillis());
        List<Transaction> transactions = chain.find(request.block())
                .filter(entry ->
                        entry.state() == BlockState.CONNECTED && entry.header().height() > below)
                .flatMap(entry -> chain.block(request.block()))
                .map(Block::transactions)
                .orElse(List.of());
        List<Integer> places = transactions.isEmpty() ? List.of() : request.indexes();
        // P-14: a request for an index that the block does not have gets the peer banned.
        if (!places.isEmpty() && places.getLast() >= transactions.size()) {
            link.penalise(100, new Rejection(RejectionReason.UNEXPECTED_MESSAGE, "transaction index out of range"));
            return Optional.empty();
        }
        List<Transaction> given = places.stream().map(transactions::get).toList();
        return Optional.of(new Message.BlockTransactions(request.block(), given));
    }

    private List<EncodedBody> bodies(List<BlockHash> hashes) {
        List<EncodedBody> bodies = new ArrayList<>();
        long bytes = 0;
        for (BlockHash hash : hashes) {
            Optional<byte[]> stored = chain.find(hash)
                    .filter(entry -> entry.state() == BlockState.CONNECTED)
                    .flatMap(entry -> chain.storedBody(hash));
            if (stored.isPresent()) {
                EncodedBody body = new EncodedBody(hash, stored.get());
                bytes += MessageLimits.sizeOf(body);
                if (bytes > MessageLimits.BODIES_FILL_BYTES && !bodies.isEmpty()) {
                    break;
                }
                bodies.add(body);
            }
            if (bytes >= AnswersInOrder.FILL_BYTES) {
                break;
            }
        }
        return bodies;
    }
}
