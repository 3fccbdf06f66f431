package dev.rensa.explorer.api;

import static dev.rensa.protocol.api.LinkFaultRequest.MAX_DELAY_MILLIS;
import static dev.rensa.protocol.api.LinkFaultRequest.MAX_SECONDS;

import dev.rensa.explorer.api.query.LabReader;
import dev.rensa.explorer.lab.StoryPlan;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** What the lab is told to do; nodes are named by their keys. */
public final class LabRequests {

    private static final String EITHER_FORM = "([0-9a-f]{64}|validator1[ac-hj-np-z02-9]{59})";
    private static final String KEY = "^" + EITHER_FORM + "$";

    static final String KEYS = "^" + EITHER_FORM + "(," + EITHER_FORM + ")*$";

    /** {@link LabReader} checks the keys against the reachable nodes. */
    @Retention(RetentionPolicy.RUNTIME)
    @Schema(required = true, minItems = 1, pattern = KEY)
    @interface NodeKeys {}

    private LabRequests() {}

    /** Partitions two groups of nodes. */
    public record SplitRequest(
            @NodeKeys @Nullable List<String> left,
            @NodeKeys @Nullable List<String> right,
            @Min(1) @Max(MAX_SECONDS) @Nullable Long forSeconds) {}

    /** Disturb, or heal, the link between two nodes, on both of its sides. */
    public record LinkRequest(
            @Schema(required = true, pattern = KEY) @Nullable
            String a,

            @Schema(required = true, pattern = KEY) @Nullable
            String b,

            @Nullable Boolean heal,
            @Nullable Boolean cut,
            @Min(0) @Max(MAX_DELAY_MILLIS) @Nullable Integer delayMillis,
            @Min(0) @Max(MAX_DELAY_MILLIS) @Nullable Integer jitterMillis,
            @Min(0) @Max(100) @Nullable Integer lossPercent,
            @Nullable Long seed,
            @Min(1) @Max(MAX_SECONDS) @Nullable Long forSeconds) {}

    /** Command miners. */
    public record MiningRequest(
            @NodeKeys @Nullable List<String> nodes,

            @Schema(required = true, pattern = "start|stop|mine") @Nullable
            String action,

            @Min(1) @Max(StoryPlan.MAX_BLOCKS) @Nullable Integer blocks,
            @Min(1) @Max(MAX_SECONDS) @Nullable Long forSeconds) {}

    /** Let a validator lie, or end that. */
    public record BehaviourOrder(
            @Schema(required = true, pattern = KEY) @Nullable
            String node,

            @Schema(required = true, pattern = "honest|silent|two-faced") @Nullable
            String behaviour) {}

    /** Begin the story of a double spend. */
    public record StoryRequest(
            @NodeKeys @Nullable List<String> honest,
            @NodeKeys @Nullable List<String> attackers,
            @Min(1) @Max(StoryPlan.MAX_BLOCKS) @Nullable Integer confirmations,
            @Min(1) @Max(StoryPlan.MAX_BLOCKS) @Nullable Integer attackerBlocks) {}

    /** Move the ledger's clock forward. Exactly one field is given. */
    public record ClockOrder(
            @Min(1) @Max(3_650) @Nullable Integer days,
            @Min(1) @Max(120) @Nullable Integer months,
            @Min(0) @Max(4_102_444_800_000L) @Nullable Long timeMillis) {}
}
