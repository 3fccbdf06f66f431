package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.api.view.ChainViews;
import dev.rensa.explorer.api.view.TransactionInfo;
import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.explorer.observe.NodeDirectory;
import dev.rensa.explorer.observe.NodeView;
import dev.rensa.explorer.observe.ObservedNode;
import dev.rensa.protocol.api.ExplanationView;
import dev.rensa.protocol.api.FeesView;
import dev.rensa.protocol.api.FinalityView;
import dev.rensa.protocol.api.MempoolPage;
import dev.rensa.protocol.api.SubmissionView;
import dev.rensa.protocol.api.TransactionView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.receipt.ReceiptDocument;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.node.NodeRefusalException;
import dev.rensa.service.node.NodeUnavailableException;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Queries that the explorer's index cannot answer, such as those for pending transactions. Each query tries a few nodes
 * in turn until one has the answer. The preferred node is the operator's own, or else the one with the best chain.
 */
@ApplicationScoped
public class NodeQueries {

    /** Maximum number of nodes that one request asks: a caller must not make the explorer ask a whole network. */
    private static final int MAX_NODES_ASKED = 4;

    /** The number of pending transactions in the overview of a mempool. */
    private static final int MEMPOOL_PAGE = 100;

    /** The maximum page size of a node. */
    private static final int LONG_MEMPOOL_PAGE = 1_000;

    private final NodeDirectory directory;

    private final ChainQueries queries;

    NodeQueries(NodeDirectory directory, ChainQueries queries) {
        this.queries = queries;
        this.directory = directory;
    }

    Optional<Block> block(BlockHash hash) {
        return firstAnswer(client ->
                        client.block(hash).filter(block -> block.hash().equals(hash)))
                .map(Answer::value);
    }

    Optional<TransactionView> transaction(TransactionId id) {
        return firstAnswer(client -> client.transaction(id)).map(Answer::value);
    }

    /** Returns how a block became final. Prefers a node that has the votes. */
    Optional<FinalityView> finality(BlockHash hash) {
        List<FinalityView> withoutVotes = new ArrayList<>();
        return firstAnswer(client -> {
                    Optional<FinalityView> finality = client.finality(hash);
                    finality.filter(view -> view.voters().isEmpty()).ifPresent(withoutVotes::add);
                    return finality.filter(view -> !view.voters().isEmpty());
                })
                .map(Answer::value)
                .or(() -> withoutVotes.stream().findFirst());
    }

    Optional<ReceiptDocument> receipt(TransactionId id) {
        return firstAnswer(client -> client.receipt(id)).map(Answer::value);
    }

    /** The pending transactions with the highest fees in the preferred node's mempool. */
    Optional<Answer<MempoolPage>> mempool() {
        return firstAnswer(client -> Optional.of(client.mempool("fee", MEMPOOL_PAGE)));
    }

    /** The first 1,000 pending transactions of the preferred node, ordered by {@code fee} or {@code arrival}. */
    public List<TransactionInfo> pendingTransactions(String order) {
        return transactions(require(client -> client.mempool(order, LONG_MEMPOOL_PAGE)));
    }

    /** The 1,000 pending transactions with the highest fees; none if no node answers. */
    List<TransactionInfo> pendingTransactionsOrEmpty() {
        return firstAnswer(client -> Optional.of(client.mempool("fee", LONG_MEMPOOL_PAGE))).stream()
                .flatMap(answer -> answer.value().transactions().stream())
                .map(this::toTransactionInfo)
                .toList();
    }

    /** An account's pending transactions: the outgoing ones by nonce, then the incoming ones. */
    public List<TransactionInfo> pendingTransactionsOf(String address) {
        return pendingTransactionsOf(
                address,
                transaction -> address.equals(transaction.recipient())
                        || Stream.ofNullable(transaction.operations())
                                .flatMap(List::stream)
                                .anyMatch(operation -> operation.paysCoinsToPayer(address)));
    }

    /** An account's pending transactions, including other senders' asset operations that name the account. */
    List<TransactionInfo> pendingTransactionsInvolving(String address) {
        return pendingTransactionsOf(
                address,
                transaction -> address.equals(transaction.recipient())
                        || Stream.ofNullable(transaction.operations())
                                .flatMap(List::stream)
                                .anyMatch(operation -> operation.names(address)));
    }

    private List<TransactionInfo> pendingTransactionsOf(String address, Predicate<TransactionInfo> incoming) {
        List<TransactionInfo> sent = transactions(require(client -> client.mempoolOf(address)));
        return Stream.concat(
                        sent.stream(),
                        pendingTransactionsOrEmpty().stream()
                                .filter(transaction ->
                                        incoming.test(transaction) && !address.equals(transaction.sender())))
                .toList();
    }

    TransactionInfo toTransactionInfo(TransactionView view) {
        return ChainViews.fromNodeView(view, queries);
    }

    private List<TransactionInfo> transactions(MempoolPage page) {
        return page.transactions().stream().map(this::toTransactionInfo).toList();
    }

    public FeesView fees() {
        return require(ObservedNode::fees);
    }

    /** Each asked node's explanation of a transaction's state. Unavailable nodes are left out. */
    List<Answer<ExplanationView>> explanations(TransactionId id) {
        return answers(client -> Optional.of(client.explain(id))).toList();
    }

    /** Hands a transaction to the first node that answers. */
    public SubmissionView submit(Transaction transaction) {
        // The same bytes may be given to another node, because a transaction is mined only once.
        return ask(client -> client.submit(transaction));
    }

    /** A request that a node may refuse. */
    interface NodeRequest<T> {
        T sendTo(ObservedNode node) throws NodeRefusalException;
    }

    /** Returns the first available node's answer. A refusal becomes a {@link ProblemException}. */
    <T> T ask(NodeRequest<T> request) {
        return require(client -> {
            try {
                return request.sendTo(client);
            } catch (NodeRefusalException e) {
                throw new ProblemException(e.problem());
            }
        });
    }

    /** The answer of {@link #ask}, then the answers of the other nodes, which are fetched lazily. */
    <T> Stream<T> askInTurn(NodeRequest<T> request) {
        Stream<Answer<T>> further = answers(nodesToAsk().stream().skip(1), client -> {
            try {
                return Optional.of(request.sendTo(client));
            } catch (NodeRefusalException e) {
                return Optional.empty();
            }
        });
        return Stream.concat(Stream.of(ask(request)), further.map(Answer::value));
    }

    private <T> T require(Function<ObservedNode, T> request) {
        return firstAnswer(client -> Optional.of(request.apply(client)))
                .map(Answer::value)
                .orElseThrow(() -> new ProblemException(
                        ExplorerProblem.NO_NODE_ANSWERS,
                        "This call needs a node, and no node can be reached; /api/nodes says why."));
    }

    private <T> Optional<Answer<T>> firstAnswer(Function<ObservedNode, Optional<T>> request) {
        return answers(request).findFirst();
    }

    /** The first few nodes by preference, and the node with the longest history. */
    private List<NodeView> nodesToAsk() {
        List<NodeView> all = directory.ownFirst();
        Optional<NodeView> oldest = all.stream()
                .min(Comparator.comparingLong(
                        node -> node.report().orElseThrow().baseHeight()));
        return Stream.concat(all.stream().limit(MAX_NODES_ASKED), oldest.stream())
                .distinct()
                .toList();
    }

    private <T> Stream<Answer<T>> answers(Function<ObservedNode, Optional<T>> request) {
        return answers(nodesToAsk().stream(), request);
    }

    /** Calls each node only when the stream needs its answer. */
    private <T> Stream<Answer<T>> answers(Stream<NodeView> nodes, Function<ObservedNode, Optional<T>> request) {
        return nodes.flatMap(node -> {
            try {
                return directory.client(node).flatMap(request).map(value -> new Answer<>(node, value)).stream();
            } catch (NodeUnavailableException e) {
                // The node's follower detects and reports the failure.
                return Stream.empty();
            }
        });
    }

    /** An answer and the node that gave it. */
    record Answer<T>(NodeView node, T value) {}
}
