package dev.rensa.wallet.transfer.tracking;

import dev.rensa.service.progress.Dependency;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Task;
import dev.rensa.service.progress.Wait;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.NodeHealth;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.recovery.Mempools;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import dev.rensa.wallet.transfer.writer.OpenTransfers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The tasks of the {@link Tracker}, and the problems that follow from their ages. Thread-safe. */
final class TrackingProgress {

    /** Longer than the wallet needs to confirm that the ledger went back. */
    private static final Duration LONG_RECOVERY = Duration.ofMinutes(2);

    /** A healthy quorum network needs less than a second for a transfer. */
    private static final Duration LONG_TRANSFER = Duration.ofMinutes(1);

    /** The patience with a transfer where blocks are slow, in block intervals. */
    private static final int SPACINGS = 10;

    /** Enough to find the cause. */
    private static final int MAX_LISTED = 20;

    private final Progress progress;
    private final RecoveryPhase phase;
    private final Task payments;
    private final Task mining;
    private final Task recovery;

    /** The last round without a node, or during a standstill. Those have their own problem codes and alerts. */
    private volatile long outageAtMillis;

    private volatile long standstillAtMillis;

    private volatile Set<TransferId> lastHeads = Set.of();

    TrackingProgress(Progress progress, RecoveryPhase phase) {
        this.progress = progress;
        this.phase = phase;
        this.payments = progress.task("payments");
        this.mining = progress.task("mining");
        this.recovery = progress.task("recovery");
        this.outageAtMillis = progress.nowMillis();
    }

    void noteNodes(Nodes nodes) {
        boolean isStandstill = NodeHealth.isStandstillConfirmed(nodes.health());
        if (isStandstill) {
            standstillAtMillis = progress.nowMillis();
        }
        if (isStandstill || nodes.usable().isEmpty()) {
            outageAtMillis = progress.nowMillis();
        }
    }

    /** A phase that begins again before it has ended keeps its age. */
    void noteRecovery() {
        recovery.setBacklog(phase.allows(RecoveryNeed.EVERYTHING) ? Map.of() : Map.of(phase, recoveryWait()));
    }

    private Wait recoveryWait() {
        Mempools mempools = phase.mempools();
        return new Wait(
                mempools.missingNodes().isEmpty() ? Dependency.LEDGER : Dependency.NODES,
                phase.explanation() + mempools.advice());
    }

    boolean isRecoveringTooLong() {
        return !phase.allows(RecoveryNeed.EVERYTHING)
                && since(outageAtMillis, recovery.waitingMillis()) >= LONG_RECOVERY.toMillis();
    }

    /** Notes the transfers that are or were the first of their accounts, and returns the present first ones of the stuck accounts. */
    List<TransferId> noteHeads(OpenTransfers open, Network network) {
        Map<TransferId, Transfer> heads = headsOf(open);
        lastHeads = Set.copyOf(heads.keySet());
        long slowBlocks = SPACINGS * network.spacingMillis();
        Duration patience = Duration.ofMillis(Math.max(Progress.PATIENCE.toMillis(), slowBlocks));
        // Miners may pause or prefer higher fees, so a transaction that they have accepted needs no operator.
        Map<TransferId, Wait> atMiners = new HashMap<>();
        Map<TransferId, Wait> others = new HashMap<>();
        for (Transfer head : heads.values()) {
            boolean isAtMiners =
                    !network.isQuorum() && head.state() == TransferState.SUBMITTED && head.reasonCode() == null;
            (isAtMiners ? atMiners : others).put(head.id(), waitOf(open.firstOf(head)));
        }
        mining.withPatience(patience).setBacklog(atMiners);
        payments.withPatience(patience).setBacklog(others);
        long limit = Math.max(LONG_TRANSFER.toMillis(), slowBlocks);
        return others.keySet().stream()
                .filter(id -> since(standstillAtMillis, payments.waitingMillis(id)) >= limit)
                .map(id -> open.firstOf(Objects.requireNonNull(heads.get(id))).id())
                .distinct()
                .sorted()
                .limit(MAX_LISTED)
                .toList();
    }

    /** A head stays one until it is mined or ends. So it keeps its age when another transfer gets ahead of it. */
    private Map<TransferId, Transfer> headsOf(OpenTransfers open) {
        Map<TransferId, Transfer> heads = new HashMap<>();
        open.heads().forEach(head -> heads.put(head.id(), head));
        for (TransferId id : lastHeads) {
            Transfer head = open.current(id);
            if (head != null && head.state() != TransferState.MINED) {
                heads.put(id, head);
            }
        }
        return heads;
    }

    /** The part of an age that lies after a moment. */
    private long since(long momentMillis, long ageMillis) {
        return Math.min(ageMillis, progress.nowMillis() - momentMillis);
    }

    private static Wait waitOf(Transfer head) {
        String reason = head.reasonCode();
        Dependency dependency =
                head.state() == TransferState.RESERVED && reason == null ? Dependency.VAULT : Dependency.LEDGER;
        return new Wait(
                dependency,
                "transfer " + head.id().value() + " is " + head.state().code()
                        + (reason == null ? "" : " (" + reason + ")"));
    }
}
