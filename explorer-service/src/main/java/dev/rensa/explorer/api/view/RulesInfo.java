package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rules of a quorum network. It switches to the next version when all validators are armed. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RulesInfo(
        int current,
        @Nullable Integer next,
        List<NodeRef> armed,
        List<NodeRef> unarmed,
        @Nullable String waiting,
        List<OldNodeInfo> tooOld,
        List<StoppedNodeInfo> stopped) {

    /** A node whose program is too old. */
    public record OldNodeInfo(NodeRef node, String agent, int known) {}

    /** A node that has stopped. */
    public record StoppedNodeInfo(NodeRef node, int known, int needed) {}
}
