package dev.rensa.explorer.api.view;

import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.SignerKey;
import java.util.List;

/** The keys of a joint account, and how many of them must sign. */
public record JointSigners(int required, List<String> keys) {

    public static JointSigners of(JointPolicy policy) {
        return new JointSigners(
                policy.required(), policy.keys().stream().map(SignerKey::toHex).toList());
    }
}
