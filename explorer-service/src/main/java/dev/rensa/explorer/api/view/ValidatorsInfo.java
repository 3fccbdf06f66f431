package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.api.ValidatorsView.VoteView;
import dev.rensa.protocol.api.standstill.StandstillView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The validators of a quorum network: what all nodes say about them, merged. */
public record ValidatorsInfo(
        long epoch,
        int quorum,
        int tolerated,
        long slot,
        long finalHeight,
        int blocks,
        boolean standstill,
        List<NodeProblem> problems,
        List<ValidatorInfo> validators,
        List<EvidenceInfo> evidence,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable RulesInfo rules) {

    /** How many may be offline while blocks still become final. */
    public int spare() {
        return validators.size() - quorum;
    }

    /** A node's own words, in English. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record NodeProblem(
            NodeRef node, String problem, @Nullable StandstillView standstill) {}

    /** One validator. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ValidatorInfo(
            NodeRef node,
            int connectedNodes,
            int askedNodes,
            long proposed,
            long missed,
            long voted,
            @Nullable BallotInfo ballot,
            String presence) {}

    /** A vote for a change of the validators. */
    public record BallotInfo(String action, NodeRef node) {}

    /** Two votes of one validator that contradict each other. */
    public record EvidenceInfo(NodeRef validator, long slot, List<VoteView> votes, List<NodeRef> reportedBy) {}
}
