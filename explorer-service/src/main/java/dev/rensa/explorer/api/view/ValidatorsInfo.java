package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.api.ValidatorsView.VoteView;
import dev.rensa.protocol.api.standstill.StandstillView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The validators of a quorum network: what all nodes say about them, merged.
 *
 * @param epoch number of the set of validators, from 0
 * @param quorum how many must agree
 * @param tolerated how many may be malicious without harm to the ledger
 * @param slot that is being decided
 * @param finalHeight height of the newest final block
 * @param blocks of how many blocks the validators' participation is counted
 * @param standstill whether no block becomes final although one should
 * @param problems what nodes say about why no block becomes final; also of single nodes while the others go on
 * @param validators in the order in which they lead
 * @param evidence validators that contradicted themselves, also former ones
 * @param rules absent while all nodes know only rules 1
 */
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

    /**
     * A node's own words, in English.
     *
     * @param standstill the same with its code and its command; absent from older nodes
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record NodeProblem(
            NodeRef node, String problem, @Nullable StandstillView standstill) {}

    /**
     * One validator.
     *
     * @param connectedNodes how many nodes are connected to it, or are it
     * @param askedNodes of how many that is known
     * @param proposed how many of the counted blocks it proposed
     * @param missed how many slots were skipped that it led
     * @param voted for how many of the counted blocks its vote was among the first at some node
     * @param ballot what it wants to change; absent if nothing
     * @param presence {@code connected}, {@code active} (without a link, but in the newest blocks), {@code absent} or
     *     {@code unknown}
     */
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

    /**
     * A vote for a change of the validators.
     *
     * @param action {@code add} or {@code remove}
     */
    public record BallotInfo(String action, NodeRef node) {}

    /**
     * Two votes of one validator that contradict each other.
     *
     * @param reportedBy the nodes that have them
     */
    public record EvidenceInfo(NodeRef validator, long slot, List<VoteView> votes, List<NodeRef> reportedBy) {}
}
