package dev.rensa.wallet.node;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.node.NodeUnavailableException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Asks all nodes about blocks that this process has not compared with a transfer. No node can prove that a transaction
 * is in none of them. Use an instance on one thread, for one check of an account.
 */
public final class SecondOpinions {

    private final Predicate<String> isOwn;
    private final List<NodeRanking.Probe> nodes;

    SecondOpinions(Predicate<String> isOwn, List<NodeRanking.Probe> nodes) {
        this.isOwn = isOwn;
        this.nodes = nodes;
    }

    /**
     * The highest next nonce that any node reports for an account. Empty unless an own node has answered from a height
     * on. That also holds while they are excluded, because another node can cause that.
     */
    public OptionalLong highestNonce(String address, long height) {
        List<Optional<AccountView>> answers = ParallelCalls.map(
                nodes, probe -> ask(probe, node -> node.account(address)).filter(view -> view.height() >= height));
        boolean hasOwn = IntStream.range(0, nodes.size())
                .anyMatch(index -> answers.get(index).isPresent()
                        && isOwn.test(nodes.get(index).node().url()));
        return hasOwn
                ? answers.stream()
                        .flatMap(Optional::stream)
                        .mapToLong(AccountView::nextNonce)
                        .max()
                : OptionalLong.empty();
    }

    /** Where any node proves a transaction to be. It may be on a branch that the wallet does not follow. */
    public Stream<Node.BlockPosition> positionsOf(TransactionId transaction) {
        return nodes.stream()
                .flatMap(probe -> ask(probe, node -> node.blockOf(transaction)).stream())
                .flatMap(Optional::stream);
    }

    /** A node's key is only a claim, so a second address of the same node counts too. */
    private static boolean mayKnow(NodeRanking.Probe probe) {
        return switch (probe.health().state()) {
            case IN_USE, LAGGING, SAME_NODE -> true;
            case OTHER_BRANCH, OTHER_LEDGER, OTHER_NETWORK, UNPROVEN, UNREACHABLE -> false;
        };
    }

    private static <T> Optional<T> ask(NodeRanking.Probe probe, Function<Node, T> request) {
        try {
            return mayKnow(probe) && !probe.node().isSilent()
                    ? Optional.of(request.apply(probe.node()))
                    : Optional.empty();
        } catch (NodeUnavailableException e) {
            return Optional.empty();
        }
    }
}
