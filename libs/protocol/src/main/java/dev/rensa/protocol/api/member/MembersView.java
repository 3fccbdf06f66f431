package dev.rensa.protocol.api.member;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Who may connect to one node.
 *
 * @param listed whether the node has a list of members ({@code rensa.members-file})
 * @param restricted whether {@code rensa.peer.allowed-keys} is set, which no vote changes
 * @param members the listed nodes, then the other present and former validators
 */
public record MembersView(boolean listed, boolean restricted, List<MemberView> members) {

    /**
     * A listed node, or a present or former validator.
     *
     * @param name absent if it is not listed
     * @param line its member line; absent if it is not listed
     * @param role {@code validator}, {@code reader} or {@code voted-out}; {@code member} where blocks are mined
     * @param permitted whether it may connect to this node
     * @param connected whether this node is connected to it, or is it
     * @param removedAt height of the block that removed it from the validators; absent if it is one, or never was
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record MemberView(
            String nodeKey,
            @Nullable String name,
            @Nullable String line,
            String role,
            boolean permitted,
            boolean connected,
            @Nullable Long removedAt) {

        public static final String VALIDATOR = "validator";
        public static final String READER = "reader";
        public static final String VOTED_OUT = "voted-out";
        public static final String MEMBER = "member";
    }

    /**
     * Whether the members admit a node.
     *
     * @param state {@code member}, or {@code refused} or {@code voted-out}, in which the node is not ready
     * @param message why it is not admitted and what to do, as readable text; absent for a member
     * @param line the node's own member line
     * @param listProblem why the list's file is not in force, as readable text; absent if it is
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record MembershipView(
            String state,
            @Nullable String message,
            String line,
            @Nullable String listProblem) {

        public static final String MEMBER = "member";
        public static final String REFUSED = "refused";
        public static final String VOTED_OUT = "voted-out";
    }
}
