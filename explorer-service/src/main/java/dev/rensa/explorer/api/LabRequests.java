package dev.rensa.explorer.api;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** What the lab is told to do; nodes are named by their keys. */
public final class LabRequests {

    private LabRequests() {}

    /**
     * Partitions two groups of nodes.
     *
     * @param forSeconds after what time the cuts heal by themselves, 1 to 86,400; never when left out
     */
    public record SplitRequest(
            @Schema(minItems = 1, required = true) @Nullable List<String> left,
            @Schema(minItems = 1, required = true) @Nullable List<String> right,

            @Schema(minimum = "1", maximum = "86400") @Nullable
            Long forSeconds) {}

    /**
     * Disturb, or heal, the link between two nodes, on both of its sides.
     *
     * @param heal whether to heal it; then nothing else is looked at
     * @param cut whether to close it and make none; stands alone
     * @param delayMillis how long to hold back each message, 0 to 10,000
     * @param jitterMillis how much longer at most, 0 to 10,000
     * @param lossPercent of how many messages in a hundred not to send, 0 to 100
     * @param seed of the draws; the nodes choose one when left out
     * @param forSeconds after what time it heals by itself, 1 to 86,400; never when left out
     */
    public record LinkRequest(
            @Schema(required = true) @Nullable String a,
            @Schema(required = true) @Nullable String b,
            @Nullable Boolean heal,
            @Nullable Boolean cut,

            @Schema(minimum = "0", maximum = "10000") @Nullable
            Integer delayMillis,

            @Schema(minimum = "0", maximum = "10000") @Nullable
            Integer jitterMillis,

            @Schema(minimum = "0", maximum = "100") @Nullable
            Integer lossPercent,

            @Nullable Long seed,

            @Schema(minimum = "1", maximum = "86400") @Nullable
            Long forSeconds) {}

    /**
     * Command miners.
     *
     * @param action {@code start}, {@code stop} or {@code mine}
     * @param blocks how many {@code mine} is to find on each node, 1 to 20; 1 when left out
     * @param forSeconds time after which miners resume after {@code stop}, 1 to 86,400; never when left out
     */
    public record MiningRequest(
            @Schema(minItems = 1, required = true) @Nullable List<String> nodes,

            @Schema(
                    required = true,
                    enumeration = {"start", "stop", "mine"})
            @Nullable
            String action,

            @Schema(minimum = "1", maximum = "20") @Nullable Integer blocks,

            @Schema(minimum = "1", maximum = "86400") @Nullable
            Long forSeconds) {}

    /**
     * Let a validator lie, or end that.
     *
     * @param node key of a validator with a lab
     * @param behaviour {@code honest}, {@code silent} (it neither proposes nor votes) or {@code two-faced} (it proposes two
     *     blocks at a time and votes for both)
     */
    public record BehaviourOrder(
            @Schema(required = true) @Nullable String node,

            @Schema(
                    required = true,
                    enumeration = {"honest", "silent", "two-faced"})
            @Nullable
            String behaviour) {}

    /**
     * Begin the story of a double spend.
     *
     * @param honest nodes on the merchant's side
     * @param attackers nodes on the attacker's side; together all nodes of the network
     * @param confirmations that the merchant waits for, 1 to 20; 2 when left out
     * @param attackerBlocks that the attacker mines meanwhile, 1 to 20; one more than {@code confirmations} when left out
     */
    public record StoryRequest(
            @Schema(minItems = 1, required = true) @Nullable List<String> honest,
            @Schema(minItems = 1, required = true) @Nullable List<String> attackers,
            @Schema(minimum = "1", maximum = "20") @Nullable Integer confirmations,
            @Schema(minimum = "1", maximum = "20") @Nullable Integer attackerBlocks) {}
}
