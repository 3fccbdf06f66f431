package dev.rensa.wallet.api.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.wallet.api.event.EventViews;
import dev.rensa.wallet.backup.LostPeriod;
import dev.rensa.wallet.transfer.DivergenceNotice;
import dev.rensa.wallet.transfer.Reconciliation;
import dev.rensa.wallet.transfer.RecoveryPhase;
import dev.rensa.wallet.transfer.RecoveryWait;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.tracking.TrackingProblem;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Response bodies for the state of the service and of its nodes. */
public final class StatusViews {

    private StatusViews() {}

    /**
     * The wallet at a glance.
     *
     * @param ready whether a transfer could be accepted now
     * @param openTransfers transfers that are not final yet
     * @param followedHeight height up to which the wallet has read the chain, absent before its first poll
     * @param access {@code loopback} as long as there is no API key and this machine alone is served, else {@code keys}
     * @param caller the client, as approvals and the audit log name it
     * @param reconciliation how far the wallet and the chain agree
     * @param rules the version of the network's rules; assets exist from 2 on
     * @param ledgerTimeMillis the ledger time at the last check of the nodes
     * @param standstill why no block of a quorum network becomes final; absent if blocks follow
     * @param limited present if the caller's key is limited to some wallets
     * @param recovery present while the wallet does not know its past
     * @param lastRestore absent if no backup was restored into this database
     */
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
            long timeMillis,
            @Nullable ReconciliationView reconciliation,
            @Nullable Integer rules,
            @Nullable Long ledgerTimeMillis,
            @Nullable StandstillView standstill,
            @Nullable Boolean limited,
            @Nullable RecoveryPhaseView recovery,
            @Nullable LostPeriodView lastRestore) {}

    /**
     * What the wallet waits for until it knows its past.
     *
     * @param sinceMillis when the phase began
     * @param waitsFor some of {@code blocks}, {@code old-blocks}, {@code new-block}, {@code sales}, {@code node} and
     *     {@code repayments}
     * @param detail the same as a sentence
     */
    public record RecoveryPhaseView(long sinceMillis, List<String> waitsFor, String detail) {

        static @Nullable RecoveryPhaseView of(RecoveryPhase.State state) {
            List<String> codes =
                    state.waits().stream().sorted().map(RecoveryWait::code).toList();
            return codes.isEmpty()
                    ? null
                    : new RecoveryPhaseView(state.sinceMillis(), codes, RecoveryWait.describe(state.waits()));
        }
    }

    /**
     * The time whose changes a restore has lost.
     *
     * @param lostFromMillis when the backup was made
     * @param lostUntilMillis when it was restored
     * @param step what the operator must repeat
     */
    public record LostPeriodView(long lostFromMillis, long lostUntilMillis, String step) {

        static LostPeriodView of(LostPeriod lost) {
            return new LostPeriodView(lost.fromMillis(), lost.untilMillis(), lost.advice() + ".");
        }
    }

    /**
     * How far the wallet and the chain agree.
     *
     * @param heldTransfers transfers of this replica that wait because an unknown transaction may pay them
     * @param missingBlocks blocks that the wallet has read and the best node lacks
     * @param lastDivergence the latest event {@code chain}, absent if there never was one
     * @param problem why the wallet waits for its operator, if it does
     * @param stuckTransfers ids of up to 20 transfers that have held up their accounts for too long; absent without any
     */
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

    /**
     * Why the wallet waits for its operator.
     *
     * @param code {@code other-ledger}, {@code other-network}, {@code history-missing},
     *     {@code unexplained-nonces}, {@code recovery-stuck} or {@code transfer-stuck}
     * @param step what ends it
     */
    public record TrackingProblemView(String code, String detail, String step) {}

    /** The network that the nodes belong to. */
    public record NetworkView(
            String name, String hash, String addressPrefix, String coinSymbol, boolean development, long minimumFee) {}

    /**
     * A node as the wallet sees it.
     *
     * @param usable whether requests go to it
     * @param state {@code in-use}, {@code lagging}, {@code other-branch}, {@code other-ledger}, {@code other-network},
     *     {@code same-node}, {@code unproven} or {@code unreachable}
     * @param reason why no request goes to it
     * @param work cumulative work of its chain, a decimal number: what nodes are compared by
     * @param miner address that receives its mining rewards
     * @param seenAtMillis when it answered last
     * @param standstill why it gets no final block
     */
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
