package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.api.BatchView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.loop.WorkLoop;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.SubmissionRefusedException;
import dev.rensa.wallet.transfer.RequestLoad;
import dev.rensa.wallet.transfer.Transfer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Submits signed transfers to the best node, or to two if {@link SecondCopies} says so, and reports the responses.
 * {@code StalledTransferCheck} resubmits dropped
 * ones, which is harmless.
 */
public final class TransactionBroadcaster implements AutoCloseable {

    private static final Duration STOP = Duration.ofSeconds(10);
    private static final Duration AFTER_FAILURE = Duration.ofMillis(100);

    /** How long a submission waits for one node: before it asks a second one, and after another one has accepted it. */
    private static final Duration ONE_NODE_ALONE = Duration.ofSeconds(1);

    /** A full batch of coin transfers fits. One of assets could exceed the body limit of a node many times. */
    private static final int MAX_BYTES = 1024 * 1024;

    /** The reason of a transfer whose submission failed without a reason of a node. */
    private static final String NODES_FAILED = "nodes-failed";

    private final Nodes nodes;
    private final SubmissionResults results;
    private final Outbox outbox;
    private final SubmissionPace pace;
    private final WorkLoop loop;
    private final FailureLog failures = new FailureLog(TransactionBroadcaster.class);

    private volatile boolean closed;

    /** Owned by the broadcaster thread. */
    private long submittedNanos = System.nanoTime();

    /** The size of the last submission. Owned by the broadcaster thread. */
    private int submittedTransfers;

    /** Starts the broadcaster thread. */
    public TransactionBroadcaster(Nodes nodes, Outbox outbox, SubmissionResults results, RequestLoad load) {
        this.pace = new SubmissionPace(load);
        this.nodes = nodes;
        this.outbox = outbox;
        this.results = results;
        this.loop = new WorkLoop("transfer-broadcaster", AFTER_FAILURE, STOP, this::work);
        loop.start();
    }

    @Override
    public void close() {
        loop.close();
        closed = true;
    }

    /** A condition that holds once no transfer that was queued so far is on its way to a node. */
    public BooleanSupplier settled() {
        BooleanSupplier drained = outbox.drained();
        return () -> closed || drained.getAsBoolean();
    }

    private void work() throws InterruptedException {
        Transfer first = outbox.queue().poll(1, TimeUnit.SECONDS);
        if (first != null) {
            List<Transfer> batch = new ArrayList<>(Node.MAX_BATCH);
            batch.add(first);
            try {
                gather(batch);
                split(batch).forEach(this::submit);
            } finally {
                outbox.handled(batch.size());
            }
        }
    }

    /** Divides transfers in their order, so that no submission exceeds {@link #MAX_BYTES}. */
    private static List<List<Transfer>> split(List<Transfer> batch) {
        List<List<Transfer>> parts = new ArrayList<>();
        int bytes = 0;
        for (Transfer transfer : batch) {
            Transaction transaction = transfer.transaction();
            int size = transaction == null ? 0 : transaction.size();
            if (parts.isEmpty() || bytes + size > MAX_BYTES) {
                parts.add(new ArrayList<>());
                bytes = 0;
            }
            parts.getLast().add(transfer);
            bytes += size;
        }
        return parts;
    }

    private void gather(List<Transfer> batch) throws InterruptedException {
        long firstNanos = System.nanoTime();
        for (Duration pause = pause(firstNanos); pause.isPositive(); pause = pause(firstNanos)) {
            TimeUnit.NANOSECONDS.sleep(pause.toNanos());
        }
        outbox.queue().drainTo(batch, Node.MAX_BATCH - 1);
        submittedNanos = System.nanoTime();
        submittedTransfers = batch.size();
    }

    /** The first transfer has left the queue already. */
    private Duration pause(long firstNanos) {
        long now = System.nanoTime();
        return pace.pause(
                1 + outbox.queue().size(),
                submittedTransfers,
                Duration.ofNanos(now - submittedNanos),
                Duration.ofNanos(now - firstNanos));
    }

    private void submit(List<Transfer> batch) {
        Optional<BlockHash> network = nodes.network().map(Network::hash);
        List<Transfer> transfers = batch.stream()
                .filter(transfer -> transfer.transaction() != null)
                .filter(transfer -> network.isPresent() && transfer.network().equals(network.get()))
                .toList();
        if (transfers.isEmpty()) {
            return;
        }
        List<Transaction> transactions =
                transfers.stream().map(Transfer::transaction).toList();
        AtomicReference<@Nullable NodeUnavailableException> failure = new AtomicReference<>();
        Function<Node, BatchView> call = node -> {
            try {
                return node.submit(transactions);
            } catch (NodeUnavailableException e) {
                failure.updateAndGet(other -> other instanceof SubmissionRefusedException ? other : e);
                throw e;
            }
        };
        List<BatchView> answers = isOneNodeEnough() ? submitOnce(transfers, call) : submitToSeveral(call);
        NodeUnavailableException why = failure.get();
        if (!answers.isEmpty()) {
            results.record(report(transfers, answers));
        } else if (why != null) {
            results.record(report(transfers, why));
        }
    }

    /** On a mining network, a missing block says nothing about the node for a long time. */
    private boolean isOneNodeEnough() {
        return nodes.network().filter(Network::isQuorum).isPresent()
                && !outbox.copies().areWanted()
                && nodes.usable().size() > 1;
    }

    /** The refusal of one node does not count, and nobody waits long for one node. */
    private List<BatchView> submitOnce(List<Transfer> transfers, Function<Node, BatchView> call) {
        Optional<BatchView> first = nodes.callBest(ONE_NODE_ALONE, call);
        if (first.isEmpty()) {
            outbox.copies().becomeWary();
        } else if (first.get().rejections().isEmpty()) {
            outbox.copies().sentOnce(transfers);
            return List.of(first.get());
        }
        return Stream.concat(submitToSeveral(call).stream(), first.stream())
                .limit(Nodes.SUBMISSION_COPIES)
                .toList();
    }

    private List<BatchView> submitToSeveral(Function<Node, BatchView> call) {
        return nodes.callSeveral(ONE_NODE_ALONE, answer -> answer.rejections().isEmpty(), call);
    }

    /** No node checked the transactions. */
    private Report report(List<Transfer> transfers, NodeUnavailableException why) {
        String code = why instanceof SubmissionRefusedException refusal ? refusal.code() : NODES_FAILED;
        String detail = String.valueOf(why.getMessage());
        failures.log("no node took " + transfers.size() + " transactions: " + detail);
        return new Report(
                transfers.getFirst().network(),
                0,
                List.of(),
                transfers.stream().map(each -> new Refusal(each, code, detail)).toList());
    }

    /** A transfer counts as submitted if at least one node accepted it. */
    private static Report report(List<Transfer> transfers, List<BatchView> answers) {
        Set<Integer> refused = null;
        for (BatchView answer : answers) {
            Set<Integer> here = answer.rejections().stream()
                    .map(BatchView.RejectedView::index)
                    .collect(Collectors.toCollection(HashSet::new));
            if (refused == null) {
                refused = here;
            } else {
                refused.retainAll(here);
            }
        }
        List<Transfer> taken = new ArrayList<>();
        List<Refusal> refusals = new ArrayList<>();
        for (int i = 0; i < transfers.size(); i++) {
            BatchView.RejectedView rejection =
                    refused != null && refused.contains(i) ? rejection(answers.getFirst(), i) : null;
            if (rejection == null) {
                taken.add(transfers.get(i));
            } else {
                refusals.add(new Refusal(transfers.get(i), rejection.code(), rejection.detail()));
            }
        }
        return new Report(transfers.getFirst().network(), answers.size(), taken, refusals);
    }

    private static BatchView.@Nullable RejectedView rejection(BatchView answer, int index) {
        return answer.rejections().stream()
                .filter(rejection -> rejection.index() == index)
                .findFirst()
                .orElse(null);
    }

    /**
     * What the nodes said.
     *
     * @param nodes how many answered
     */
    public record Report(BlockHash network, int nodes, List<Transfer> taken, List<Refusal> refused) {}

    /** A transfer that no node took. */
    public record Refusal(Transfer transfer, String code, String detail) {

        /** The length of the column for reason codes. */
        private static final int MAX_CODE_LENGTH = 64;

        /** A node's words are input from outside, and must not fail the commit of other transfers. */
        public Refusal {
            code = code.substring(0, Math.min(code.length(), MAX_CODE_LENGTH)).replace('\0', ' ');
            detail = String.valueOf(detail).replace('\0', ' ');
        }
    }
}
