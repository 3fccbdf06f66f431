package dev.rensa.wallet.node;

import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.crypto.BlockHash;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of a node's last health check.
 *
 * @param reason why no request goes to it, a sentence
 * @param status its last answer, of whatever age
 * @param work its cumulative work, zero before the first answer
 * @param seenAtMillis when it answered last, milliseconds since 1970-01-01 UTC; 0 for never
 */
public record NodeHealth(
        String url,
        NodeState state,
        @Nullable String reason,
        @Nullable StatusView status,
        BigInteger work,
        long seenAtMillis) {

    /** Orders synced nodes first, then by most work, then by the lower tip, as in the nodes' fork choice. */
    static final Comparator<NodeHealth> BEST_FIRST = Comparator.comparing(NodeHealth::ready)
            .thenComparing(NodeHealth::work)
            .reversed()
            .thenComparing(NodeHealth::tip);

    static NodeHealth unseen(String url) {
        return new NodeHealth(url, NodeState.UNREACHABLE, "it has not answered yet", null, BigInteger.ZERO, 0);
    }

    static NodeHealth answered(String url, StatusView status, long nowMillis) {
        BlockHash.fromHex(status.networkHash());
        BlockHash.fromHex(status.tip());
        return new NodeHealth(url, NodeState.IN_USE, null, status, new BigInteger(status.work()), nowMillis);
    }

    NodeHealth left(NodeState why, String sentence) {
        return new NodeHealth(url, why, sentence, status, work, seenAtMillis);
    }

    /** Whether requests go to it. */
    public boolean usable() {
        return state == NodeState.IN_USE;
    }

    /** Why it gets no final block; empty if it does not answer for this network. */
    public Optional<StandstillView> standstill() {
        return Optional.ofNullable(status)
                .filter(_ -> isReporting())
                .map(StatusView::standstill)
                .map(StandstillView::withoutConfirmation);
    }

    /**
     * The cause, if all validators with the newest block report a standstill. Followers notice it later, so they count
     * only where no such validator is known.
     */
    public static Optional<StandstillView> standstillOf(List<NodeHealth> nodes) {
        List<NodeHealth> reporting =
                nodes.stream().filter(NodeHealth::isReporting).toList();
        long height =
                reporting.stream().mapToLong(it -> it.answer().height()).max().orElse(0);
        List<NodeHealth> newest =
                reporting.stream().filter(it -> it.answer().height() == height).toList();
        List<NodeHealth> validators = newest.stream()
                .filter(it -> "validator".equals(it.answer().role()))
                .toList();
        List<NodeHealth> witnesses = validators.isEmpty() ? newest : validators;
        return witnesses.stream().allMatch(it -> it.standstill().isPresent())
                ? witnesses.stream().flatMap(it -> it.standstill().stream()).min(StandstillView.CAUSES_FIRST)
                : Optional.empty();
    }

    /**
     * Whether a standstill is certain enough to refuse requests. The first usable node must report it too, because any
     * other may lie about its height and role. A validator whose own clock is wrong reports that while blocks go on.
     */
    public static boolean isStandstillConfirmed(List<NodeHealth> nodes) {
        List<NodeHealth> usable = nodes.stream().filter(NodeHealth::usable).toList();
        long reports = usable.stream().filter(it -> it.standstill().isPresent()).count();
        return standstillOf(nodes).isPresent()
                && usable.stream()
                        .findFirst()
                        .flatMap(NodeHealth::standstill)
                        .filter(own -> reports > 1 || !own.hasCode(StandstillCode.CLOCKS_DISAGREE))
                        .isPresent();
    }

    private boolean isReporting() {
        return status != null
                && state != NodeState.UNREACHABLE
                && state != NodeState.UNPROVEN
                && state != NodeState.OTHER_NETWORK
                && state != NodeState.OTHER_LEDGER;
    }

    /** Whether it is synced and has reached a height. */
    boolean keepsUp(long height) {
        return ready() && answer().height() >= height;
    }

    boolean isOf(BlockHash network) {
        return status != null && network.toHex().equals(status.networkHash());
    }

    StatusView answer() {
        if (status == null) {
            throw new IllegalStateException("the node has no status");
        }
        return status;
    }

    private boolean ready() {
        return status != null && status.ready();
    }

    private String tip() {
        return status == null ? "" : status.tip();
    }
}
