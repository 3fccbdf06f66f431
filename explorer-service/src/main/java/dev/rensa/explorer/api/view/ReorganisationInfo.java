package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.explorer.tree.Reorganisation;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A node left a branch for another one. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ReorganisationInfo(
        String nodeKey,
        String name,
        long timeMillis,
        String fork,
        long forkHeight,
        String from,
        long fromHeight,
        String to,
        long toHeight,
        int depth,
        @Nullable Integer returnedTransactions) {

    /** A page, newest first. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Schema(name = "Page")
    public record ReorganisationPage(
            List<ReorganisationInfo> reorganisations,
            @Nullable String next) {}

    public static ReorganisationInfo of(Reorganisation change) {
        return new ReorganisationInfo(
                change.nodeKey(),
                change.node(),
                change.timeMillis(),
                change.fork().toHex(),
                change.forkHeight(),
                change.from().toHex(),
                change.fromHeight(),
                change.to().toHex(),
                change.toHeight(),
                change.depth(),
                change.returned());
    }
}
