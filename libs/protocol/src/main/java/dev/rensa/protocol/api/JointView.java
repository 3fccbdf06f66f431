package dev.rensa.protocol.api;

import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.joint.JointSignatures;
import dev.rensa.protocol.joint.SignerKey;
import java.util.List;

/**
 * The policy of a joint account, and who has signed a transaction.
 *
 * @param required how many of the keys must sign
 * @param keys all keys of the policy in its order, 66 hexadecimal digits each
 * @param signers the keys that have signed, in the same order
 * @param signatures one for each signer, 128 hexadecimal digits
 */
public record JointView(int required, List<String> keys, List<String> signers, List<String> signatures) {

    public static JointView of(JointSignatures joint) {
        return new JointView(
                joint.policy().required(),
                joint.policy().keys().stream().map(SignerKey::toHex).toList(),
                joint.signers().stream().map(SignerKey::toHex).toList(),
                joint.signatures().stream().map(Signature::toHex).toList());
    }
}
