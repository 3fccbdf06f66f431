package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.api.MiningView;
import org.jspecify.annotations.Nullable;

/**
 * A node as this explorer sees it. What it says of itself is absent before its first answer, and is its last answer
 * while it cannot be reached.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record NodeInfo(
        @Nullable String nodeKey,
        String url,
        boolean reachable,
        @Nullable String trouble,
        String followedBy,
        @Nullable Long firstSeenMillis,
        @Nullable Long lastSeenMillis,
        @Nullable Double latencyMillis,
        @Nullable Long clockOffsetMillis,
        @Nullable Boolean sameNetwork,
        @Nullable Long lag,
        @Nullable Boolean onBestChain,
        @Nullable ReportInfo report) {

    /** What a node says of itself; the fields are those of its own status. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ReportInfo(
            String name,
            String version,
            String network,
            String networkHash,
            long height,
            String tip,
            long tipTimestampMillis,
            String work,
            boolean ready,
            String sync,
            int peers,
            int mempoolTransactions,
            long mempoolBytes,
            MiningView mining,
            long startedAtMillis,
            @Nullable String role) {}
}
