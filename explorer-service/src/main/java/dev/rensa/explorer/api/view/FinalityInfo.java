package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How validators made a block final. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FinalityInfo(
        NodeRef proposer,
        long slot,
        long finalSlot,
        long epoch,
        List<NodeRef> voters,
        List<NodeRef> missed,
        @Nullable NodeRef wish,
        @Nullable Long latencyMillis) {}
