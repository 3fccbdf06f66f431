package dev.rensa.protocol.api.joint;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.joint.SignerKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The open proposals of a joint account that one node has, with the account at that node's head.
 *
 * @param balance in mon
 * @param changedPolicy null while the account has the policy whose hash it is
 * @param proposals by nonce, and then the oldest first
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ProposalsView(
        long height,
        long balance,
        long nextNonce,
        @Nullable ChangedPolicyView changedPolicy,
        List<ProposalView> proposals) {

    /** The present policy of an account that has changed it {@code revision} times. */
    public record ChangedPolicyView(long revision, int required, List<String> keys) {

        public static ChangedPolicyView of(PolicyRevision present) {
            return new ChangedPolicyView(
                    present.number(),
                    present.policy().required(),
                    present.policy().keys().stream().map(SignerKey::toHex).toList());
        }

        /** Decodes it, and throws like {@link ProposalView#toProposal}. */
        public PolicyRevision toRevision() {
            return new PolicyRevision(
                    revision,
                    new JointPolicy(
                            required, keys.stream().map(SignerKey::fromHex).toList()));
        }
    }
}
