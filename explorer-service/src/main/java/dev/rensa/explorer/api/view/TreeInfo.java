package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The recent blocks of all nodes on all branches. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TreeInfo(long lowestHeight, @Nullable String best, List<TreeBlockInfo> blocks) {

    /** A block that some node has. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record TreeBlockInfo(
            String hash,
            String parent,
            long height,
            long timestampMillis,
            String work,
            String miner,
            int transactionCount,
            boolean canonical,
            List<NodeName> heads,
            @Nullable Long firstSeenMillis,
            @Nullable String firstSeenBy,
            Map<String, Long> arrivals) {}

    /** A node and its self-reported name. */
    public record NodeName(String nodeKey, String name) {}
}
