package dev.rensa.explorer.api;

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
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Questions that only a node can answer. They go to a few nodes, best chain first, until one knows. */
@ApplicationScoped
public class NodeQueries {

    /** Maximum number of nodes that one request asks: a caller must not make the explorer ask a whole network. */
    private static final int MAX_ASKED = 4;

    /** Transactions of a mempool that are shown. */
    private static final int MEMPOOL_PAGE = 100;

    /** The maximum page size of a node. */
    private static final int LONG_MEMPOOL_PAGE = 1_000;

    private final NodeDirectory directory;

    NodeQueries(NodeDirectory directory) {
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
                    Optional<FinalityView> told = client.finality(hash);
                    told.filter(view -> view.voters().isEmpty()).ifPresent(withoutVotes::add);
                    return told.filter(view -> !view.voters().isEmpty());
                })
                .map(Answer::value)
                .or(() -> withoutVotes.stream().findFirst());
    }

    Optional<ReceiptDocument> receipt(TransactionId id) {
        return firstAnswer(client -> client.receipt(id)).map(Answer::value);
    }

    /** The head of the best node's mempool. */
    Optional<Answer<MempoolPage>> mempool() {
        return firstAnswer(client -> Optional.of(client.mempool("fee", MEMPOOL_PAGE)));
    }

    /** The first 1,000 that wait at the best node. */
    List<TransactionInfo> waiting(String order) {
        return told(firstAnswer(client -> Optional.of(client.mempool(order, LONG_MEMPOOL_PAGE))));
    }

    /** The 1,000 waiting transactions with the highest fees; none if no node answers. */
    List<TransactionInfo> waitingIfKnown() {
        return firstAnswer(client -> Optional.of(client.mempool("fee", LONG_MEMPOOL_PAGE))).stream()
                .flatMap(answer -> answer.value().transactions().stream())
                .map(ChainViews::told)
                .toList();
    }

    /** The waiting transactions of an account at the best node: those that it sent, by nonce, then incoming ones. */
    List<TransactionInfo> waitingOf(String address) {
        List<TransactionInfo> sent = told(firstAnswer(client -> Optional.of(client.mempoolOf(address))));
        return Stream.concat(
                        sent.stream(),
                        waitingIfKnown().stream()
                                .filter(waiting ->
                                        address.equals(waiting.recipient()) && !address.equals(waiting.sender())))
                .toList();
    }

    private static List<TransactionInfo> told(Optional<Answer<MempoolPage>> answer) {
        return answer.orElseThrow(NodeQueries::nobody).value().transactions().stream()
                .map(ChainViews::told)
                .toList();
    }

    FeesView fees() {
        return firstAnswer(client -> Optional.of(client.fees()))
                .orElseThrow(NodeQueries::nobody)
                .value();
    }

    /** What some nodes say of a transaction; those that do not answer are left out. */
    List<Answer<ExplanationView>> explanations(TransactionId id) {
        List<Answer<ExplanationView>> answers = new ArrayList<>();
        for (NodeView node : directory.bestFirst().stream().limit(MAX_ASKED).toList()) {
            directory.client(node).ifPresent(client -> {
                try {
                    answers.add(new Answer<>(node, client.explain(id)));
                } catch (NodeUnavailableException e) {
                    // The node's follower detects and reports the failure.
                }
            });
        }
        return answers;
    }

    /** Hands a transaction to the first node that answers. */
    SubmissionView submit(Transaction transaction) {
        for (NodeView node : directory.bestFirst().stream().limit(MAX_ASKED).toList()) {
            Optional<ObservedNode> client = directory.client(node);
            if (client.isEmpty()) {
                continue;
            }
            try {
                return client.get().submit(transaction);
            } catch (NodeRefusalException e) {
                throw new ProblemException(e.problem());
            } catch (NodeUnavailableException e) {
                // The same bytes may be given to another node: a transaction is mined only once.
            }
        }
        throw nobody();
    }

    private static ProblemException nobody() {
        return new ProblemException(
                ExplorerProblem.NO_NODE_ANSWERS,
                "This call needs a node, and no node can be reached; /api/nodes says why.");
    }

    private <T> Optional<Answer<T>> firstAnswer(Question<T> question) {
        List<NodeView> nodes = directory.bestFirst().stream().limit(MAX_ASKED).toList();
        for (NodeView node : nodes) {
            Optional<ObservedNode> client = directory.client(node);
            if (client.isEmpty()) {
                continue;
            }
            try {
                Optional<T> answer = question.ask(client.get());
                if (answer.isPresent()) {
                    return Optional.of(new Answer<>(node, answer.get()));
                }
            } catch (NodeUnavailableException e) {
                // The node's follower detects and reports the failure. Try the next node.
            }
        }
        return Optional.empty();
    }

    /** An answer and who gave it. */
    record Answer<T>(NodeView node, T value) {
        String nameOfNode() {
            return node.report().map(report -> report.status().name()).orElse("");
        }
    }

    private interface Question<T> {
        Optional<T> ask(ObservedNode client);
    }
}
