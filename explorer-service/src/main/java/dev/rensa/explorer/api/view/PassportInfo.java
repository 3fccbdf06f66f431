package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.api.ExplanationView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What became of a transaction, node by node. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PassportInfo(
        String id, @Nullable Long firstSeenMillis, List<NodePages> nodes, List<NodeExplanation> explanations) {

    /** A node's stamps. */
    public record NodePages(String nodeKey, String name, long delayMillis, List<StampInfo> stamps) {}

    /** A stamp. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record StampInfo(
            long timeMillis,
            String state,
            @Nullable String code,
            @Nullable String successor,
            @Nullable String block) {}

    /** What a node answers now. */
    public record NodeExplanation(String nodeKey, String name, ExplanationView explanation) {}
}
