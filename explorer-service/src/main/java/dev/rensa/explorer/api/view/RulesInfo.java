package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rules of a quorum network. It switches to the next version when all validators are armed.
 *
 * @param current the version of the newest final block
 * @param next the version that some node knows beyond it; absent if none does
 * @param armed the validators that are armed for the next version
 * @param unarmed the other validators; empty without a next version
 * @param waiting what a switch waits for, in a node's own words
 * @param tooOld connected nodes whose programs do not know the next version, or the current one if there is no next
 * @param stopped nodes that no longer follow the network, because they do not know its rules
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RulesInfo(
        int current,
        @Nullable Integer next,
        List<NodeRef> armed,
        List<NodeRef> unarmed,
        @Nullable String waiting,
        List<OldNodeInfo> tooOld,
        List<StoppedNodeInfo> stopped) {

    /**
     * A node whose program is too old.
     *
     * @param agent its software and version
     * @param known the newest version of the rules that it knows
     */
    public record OldNodeInfo(NodeRef node, String agent, int known) {}

    /**
     * A node that has stopped.
     *
     * @param known the newest version of the rules that it knows
     * @param needed the version that it must know
     */
    public record StoppedNodeInfo(NodeRef node, int known, int needed) {}
}
