package dev.rensa.protocol.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.joint.JointSignatures;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.protocol.transaction.Transaction;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The policy of a joint account, and who has signed a transaction.
 *
 * @param required how many of the keys must sign
 * @param keys all keys of the policy in its order, 66 hexadecimal digits each
 * @param signers the keys that have signed, in the same order
 * @param signatures one for each signer, 128 hexadecimal digits
 * @param revision how often the account had changed its policy before; null for never
 * @param next only if the transaction replaces the policy
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record JointView(
        int required,
        List<String> keys,
        List<String> signers,
        List<String> signatures,
        @Nullable Long revision,
        @Nullable NextPolicyView next) {

    /** The policy that a transaction gives its account, and the keys of it that have signed. */
    public record NextPolicyView(int required, List<String> keys, List<String> signers, List<String> signatures) {

        static NextPolicyView of(JointSignatures next) {
            return new NextPolicyView(
                    next.policy().required(), digits(next.policy().keys()), digits(next.signers()), signaturesOf(next));
        }
    }

    /** Empty if the sender is no joint account. */
    public static Optional<JointView> of(Transaction transaction) {
        return transaction
                .joint()
                .map(joint -> new JointView(
                        joint.policy().required(),
                        digits(joint.policy().keys()),
                        digits(joint.signers()),
                        signaturesOf(joint),
                        transaction
                                .policy()
                                .filter(policy -> !policy.isFirst())
                                .map(PolicyRevision::number)
                                .orElse(null),
                        transaction.nextSigners().map(NextPolicyView::of).orElse(null)));
    }

    private static List<String> digits(List<SignerKey> keys) {
        return keys.stream().map(SignerKey::toHex).toList();
    }

    private static List<String> signaturesOf(JointSignatures joint) {
        return joint.signatures().stream().map(Signature::toHex).toList();
    }
}
