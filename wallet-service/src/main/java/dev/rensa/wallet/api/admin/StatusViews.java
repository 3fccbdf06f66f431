package dev.rensa.wallet.api.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.api.StalledTaskView;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.wallet.api.event.EventViews;
import dev.rensa.wallet.backup.LostPeriod;
import dev.rensa.wallet.transfer.DivergenceNotice;
import dev.rensa.wallet.transfer.Reconciliation;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.recovery.Mempools;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import dev.rensa.wallet.transfer.recovery.RecoveryWait;
import dev.rensa.wallet.transfer.tracking.TrackingProblem;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Response bodies for the state of the service and of its nodes. */
public final class StatusViews {

    private StatusViews() {}

    /** The wallet at a glance. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Schema(name = "StatusView")
    public record WalletStatusView(
            boolean ready,
            @Nullable NetworkView network,
            List<NodeHealthView> nodes,
            int openTransfers,
            @Nullable Long followedHeight,
            int confirmations,
            @Nullable String faucetAddress,
            String access,
            String caller,
            List<String> roles,
            long timeMillis,
            @Nullable ReconciliationView reconciliation,
            @Nullable Integer rules,
            @Nullable Long ledgerTimeMillis,
            @Nullable StandstillView standstill,
            @Nullable Boolean limited,
            @Nullable RecoveryPhaseView recovery,
            @Nullable LostPeriodView lastRestore,
            @Nullable List<StalledTaskView> stalledTasks,
            @Nullable List<ObstacleView> obstacles) {}

    /** One reason why the wallet cannot pay. */
    public record ObstacleView(String code, String detail) {

        static ObstacleView of(Obstacle obstacle) {
            return new ObstacleView(obstacle.code(), obstacle.detail());
        }
    }

    /** What the recovery phase waits for. */
    public record RecoveryPhaseView(long sinceMillis, List<String> waitsFor, String detail, List<String> missingNodes) {

        static @Nullable RecoveryPhaseView of(RecoveryPhase.State state, Mempools mempools) {
            List<String> codes =
                    state.waits().stream().sorted().map(RecoveryWait::code).toList();
            return codes.isEmpty()
                    ? null
                    : new RecoveryPhaseView(
                            state.sinceMillis(),
                            codes,
                            RecoveryWait.describe(state.waits()) + mempools.advice(),
                            mempools.missingNodes());
        }
    }

    /** The time whose changes a restore has lost. */
    public record LostPeriodView(long lostFromMillis, long lostUntilMillis, String step) {

        static LostPeriodView of(LostPeriod lost) {
            return new LostPeriodView(
                    lost.fromMillis(),
                    lost.untilMillis(),
                    lost.describe() + ". `rensa wallet review` shows what to check.");
        }
    }

    /** How far the wallet and the chain agree. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ReconciliationView(
            int heldTransfers,
            long missingBlocks,
            EventViews.@Nullable DivergenceView lastDivergence,
            @Nullable TrackingProblemView problem,
            @Nullable List<String> stuckTransfers) {

        public static ReconciliationView of(Reconciliation state, @Nullable TrackingProblem problem) {
            DivergenceNotice last = state.last();
            return new ReconciliationView(
                    state.heldTransfers(),
                    state.missingBlocks(),
                    last == null ? null : EventViews.DivergenceView.of(last),
                    problem == null ? null : new TrackingProblemView(problem.code(), problem.detail(), problem.step()),
                    state.stuck().isEmpty()
                            ? null
                            : state.stuck().stream().map(TransferId::value).toList());
        }
    }

    /** Why the wallet waits for its operator. */
    public record TrackingProblemView(String code, String detail, String step) {}

    /** The network that the nodes belong to. */
    public record NetworkView(
            String name, String hash, String addressPrefix, String coinSymbol, boolean development, long minimumFee) {}

    /** A node as the wallet sees it. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Schema(name = "NodeView")
    public record NodeHealthView(
            String url,
            boolean usable,
            String state,
            @Nullable String reason,
            @Nullable String name,
            @Nullable Long height,
            @Nullable String tip,
            @Nullable String work,
            @Nullable String miner,
            @Nullable Long seenAtMillis,
            @Nullable StandstillView standstill) {}
}
