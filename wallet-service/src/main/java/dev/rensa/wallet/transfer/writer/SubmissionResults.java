package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Records the responses of nodes to submitted transfers. A late response may concern a transaction that was replaced
 * meanwhile. It is ignored, because the replacement must still be submitted. Owned by the broadcaster thread.
 */
public final class SubmissionResults {

    /** Several blocks of a new quorum network. */
    private static final long DEFER_NANOS = TimeUnit.MILLISECONDS.toNanos(750);

    private record Deferred(TransactionBroadcaster.Report report, long dueNanos) {}

    private final TransferWriter writer;
    private final Queue<Deferred> deferred = new ArrayDeque<>();

    public SubmissionResults(TransferWriter writer) {
        this.writer = writer;
    }

    boolean isWriterGathering() {
        return writer.isGathering();
    }

    /**
     * Takes a report; it is durable some time later. In a busy shop, a success is recorded with its block, which saves a
     * commit. Until then the transfer is {@code signed}, as it is while a response is late.
     */
    void record(TransactionBroadcaster.Report report) {
        if (writer.isGathering() && report.refused().isEmpty()) {
            report.taken().forEach(each -> writer.deliveries().add(idOf(each), report.nodes()));
            deferred.add(new Deferred(report, System.nanoTime() + DEFER_NANOS));
        } else {
            // An earlier success must not erase the reason of a later refusal.
            recordDeferred(System.nanoTime() + DEFER_NANOS);
            write(report);
        }
    }

    /** Records the successes whose blocks have not come in time. Returns the nanoseconds until the next call. */
    long recordOverdue() {
        long now = System.nanoTime();
        recordDeferred(now);
        return deferred.isEmpty() ? DEFER_NANOS : deferred.element().dueNanos() - now;
    }

    private void recordDeferred(long untilNanos) {
        while (!deferred.isEmpty() && deferred.element().dueNanos() - untilNanos <= 0) {
            TransactionBroadcaster.Report report = deferred.remove().report();
            List<Transfer> left = report.taken().stream()
                    .filter(each -> writer.deliveries().take(idOf(each)).isPresent())
                    .toList();
            if (!left.isEmpty()) {
                write(new TransactionBroadcaster.Report(report.network(), report.nodes(), left, List.of()));
            }
        }
    }

    private static TransactionId idOf(Transfer signed) {
        return Objects.requireNonNull(signed.transaction()).id();
    }

    private void write(TransactionBroadcaster.Report report) {
        var _ = writer.submit(report.network(), state -> {
            report.taken().forEach(transfer -> taken(state.journal(), transfer, report.nodes()));
            report.refused().forEach(refusal -> refused(state.journal(), refusal));
            state.journal().commit();
            return true;
        });
    }

    private static void taken(TransferJournal journal, Transfer delivered, int nodes) {
        Transfer current = journal.open().current(delivered.id());
        if (current == null || !isPresent(current, delivered)) {
            return;
        }
        if (current.state() == TransferState.SIGNED || current.reasonCode() != null) {
            journal.submitted(current, nodes);
        }
    }

    private static void refused(TransferJournal journal, TransactionBroadcaster.Refusal refusal) {
        Transfer current = journal.open().current(refusal.transfer().id());
        if (current == null || !isPresent(current, refusal.transfer())) {
            return;
        }
        // A node can refuse a transaction and still pass it on. A transfer therefore ends only when its nonce is used
        // or its deadline has passed.
        if (!Objects.equals(current.reasonCode(), refusal.code())) {
            // Recorded once per reason, not per attempt, so that the audit log does not grow while a node is full.
            journal.step(
                    current,
                    current.waiting(refusal.code(), refusal.detail(), journal.now()),
                    "every node refused it for now: " + refusal.code());
        }
    }

    private static boolean isPresent(Transfer current, Transfer delivered) {
        return current.state().isUnderWay() && Objects.equals(current.transaction(), delivered.transaction());
    }
}
