package dev.rensa.wallet.node;

import dev.rensa.service.node.NodeTooOldException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.service.proof.UnprovenException;
import dev.rensa.service.tls.TlsFailure;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.function.Function;

/** Asks all nodes for their status, without letting a slow one hold up the first. For one thread at a time. */
final class StatusProbes {

    /** How much longer than a ready first node the others may take. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private final ServedLedger served;
    private final Function<Node, NodeHealth> known;
    private final Clock clock;

    /** A late call goes on, because its proof makes progress. Its node gets no second one meanwhile. */
    private final Map<Node, Call> calls = new HashMap<>();

    private record Call(Node node, Thread thread, FutureTask<NodeHealth> result) {}

    StatusProbes(ServedLedger served, Function<Node, NodeHealth> known, Clock clock) {
        this.served = served;
        this.known = known;
        this.clock = clock;
    }

    List<NodeRanking.Probe> of(List<Node> nodes) {
        calls.values().removeIf(call -> call.result().isDone());
        List<Call> late = List.copyOf(calls.values());
        List<Call> asked = nodes.stream()
                .map(node -> calls.computeIfAbsent(node, this::start))
                .toList();
        try {
            return asked.isEmpty() ? List.of() : collect(asked, late);
        } catch (InterruptedException e) {
            calls.values().forEach(call -> call.result().cancel(true));
            Thread.currentThread().interrupt();
            throw new NodeUnavailableException("interrupted while waiting for a node", e);
        }
    }

    private List<NodeRanking.Probe> collect(List<Call> asked, List<Call> late) throws InterruptedException {
        asked.getFirst().thread().join();
        boolean isFirstEnough = isEnough(ParallelCalls.join(asked.getFirst().result()));
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        List<NodeRanking.Probe> seen = new ArrayList<>();
        for (Call call : asked) {
            if (!isFirstEnough) {
                call.thread().join();
            }
            Duration wait = late.contains(call) ? Duration.ZERO : Duration.ofNanos(deadline - System.nanoTime());
            NodeHealth health = call.thread().join(wait)
                    ? ParallelCalls.join(call.result())
                    : known.apply(call.node()).left(NodeState.UNREACHABLE, "it does not answer");
            seen.add(new NodeRanking.Probe(call.node(), health));
        }
        return seen;
    }

    private boolean isEnough(NodeHealth first) {
        return first.usable()
                && first.answer().ready()
                && served.network().map(network -> first.isOf(network.hash())).orElse(true);
    }

    private Call start(Node node) {
        FutureTask<NodeHealth> result = new FutureTask<>(() -> served.checkGenesis(probe(node)));
        return new Call(node, Thread.startVirtualThread(result), result);
    }

    private NodeHealth probe(Node node) {
        try {
            return NodeHealth.answered(node.url(), node.status(), clock.millis());
        } catch (UnprovenException e) {
            return known.apply(node).left(NodeState.UNPROVEN, String.valueOf(e.getMessage()));
        } catch (NodeTooOldException e) {
            return known.apply(node).left(NodeState.UNREACHABLE, String.valueOf(e.getMessage()));
        } catch (NodeUnavailableException e) {
            return known.apply(node)
                    .left(NodeState.UNREACHABLE, TlsFailure.reason(e).orElse("it does not answer"));
        } catch (IllegalArgumentException e) {
            return known.apply(node).left(NodeState.UNREACHABLE, "its status is invalid");
        }
    }
}
