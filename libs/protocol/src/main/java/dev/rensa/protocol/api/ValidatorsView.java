package dev.rensa.protocol.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.api.standstill.StandstillView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The validators of a quorum network, as one node sees them.
 *
 * @param epoch number of the set of validators, from 0
 * @param epochId identifies that set, for {@code ./rensa verify --trust}
 * @param quorum how many must agree
 * @param tolerated how many may be malicious without harm to the ledger
 * @param slot that is being decided, as far as this node knows
 * @param finalHeight height of the newest final block
 * @param blocks number of blocks over which the validators' participation is counted
 * @param problem why no block becomes final although one should, as readable text; absent if all is well
 * @param validators in the order in which they lead
 * @param evidence validators that contradicted themselves
 * @param rules the version of the rules, and the state of a switch
 * @param standstill the problem with its code and its command; absent if all is well
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ValidatorsView(
        long epoch,
        @Nullable String epochId,
        int quorum,
        int tolerated,
        long slot,
        long finalHeight,
        int blocks,
        @Nullable String problem,
        List<ValidatorView> validators,
        List<EvidenceView> evidence,
        @Nullable RulesView rules,
        @Nullable StandstillView standstill) {

    /**
     * The rules of the network. It switches to the next version when all validators are armed.
     *
     * @param current the version of the newest final block
     * @param known the newest version that this node's program knows
     * @param needed the version that this node must know to follow the network again; absent while it follows
     * @param requested the version for which this node's operator has armed it; absent if no switch is ahead
     * @param armed node keys of the validators that are armed for the next version
     * @param tooOld connected nodes that do not know the next version, or the current one if there is no next
     * @param waiting what a switch that some validator is armed for waits for, as readable text
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record RulesView(
            int current,
            int known,
            @Nullable Integer needed,
            @Nullable Integer requested,
            List<String> armed,
            List<OldNodeView> tooOld,
            @Nullable String waiting) {}

    /**
     * A connected node whose program is too old.
     *
     * @param agent its software and version
     * @param known the newest version of the rules that it knows
     */
    public record OldNodeView(String nodeKey, String name, String agent, int known) {}

    /**
     * One validator.
     *
     * @param self whether it is this node
     * @param connected whether this node is connected to it, or is it
     * @param proposed how many of the counted blocks it proposed
     * @param missed how many of its slots as leader were skipped
     * @param voted for how many of the counted blocks its vote was part of the first quorum
     * @param ballot what it wants to change; absent if nothing
     * @param name its name in this node's list of members; absent if it is not listed
     * @param claimedName what it called itself at its last connection, which proves nothing; absent if it is listed
     * @param presence {@code connected}, {@code active} (this node has no link to it, and votes or the newest blocks
     *     show that it takes part), {@code absent} or {@code unknown}
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ValidatorView(
            String nodeKey,
            boolean self,
            boolean connected,
            long proposed,
            long missed,
            long voted,
            @Nullable BallotView ballot,
            @Nullable String name,
            @Nullable String claimedName,
            @Nullable String presence) {

        public static final String CONNECTED = "connected";
        public static final String ACTIVE = "active";
        public static final String ABSENT = "absent";
        public static final String UNKNOWN = "unknown";
    }

    /**
     * A vote for a change of the validators.
     *
     * @param action {@code add} or {@code remove}
     */
    public record BallotView(String action, String nodeKey) {}

    /**
     * Two votes of one validator that contradict each other.
     *
     * @param validator its node key
     * @param votes the two
     */
    public record EvidenceView(String validator, long slot, List<VoteView> votes) {}

    /**
     * A signed vote.
     *
     * @param kind {@code notarize}, {@code skip} or {@code finalize}
     * @param block hash; 64 zeros in a vote to skip
     * @param bytes the whole vote in its canonical form, hexadecimal
     */
    public record VoteView(String kind, String block, String bytes) {}
}
