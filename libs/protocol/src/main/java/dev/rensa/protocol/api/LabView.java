package dev.rensa.protocol.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The lab of a node: the link faults that its operator has set, and its validator's behaviour.
 *
 * @param enabled whether the node has a lab ({@code rensa.lab.enabled})
 * @param links the links with faults, in the order in which these were set
 * @param behaviour of its validator, see {@link BehaviourRequest}; absent if the node has no lab or is not a validator
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LabView(
        boolean enabled,
        List<LinkFaultView> links,

        @Schema(pattern = "honest|silent|two-faced") @Nullable
        String behaviour) {

    /**
     * One disturbed link. Delay and loss apply only to the messages that this node sends.
     *
     * @param nodeKey the node at the other end
     * @param cut whether the link is cut
     * @param delayMillis how long each message is held back
     * @param jitterMillis maximum additional random delay for each message
     * @param lossPercent percentage of dropped messages
     * @param seed for the random decisions
     * @param untilMillis when it heals by itself; absent if only a command heals it
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record LinkFaultView(
            String nodeKey,
            boolean cut,
            int delayMillis,
            int jitterMillis,
            int lossPercent,
            long seed,
            @Nullable Long untilMillis) {}
}
