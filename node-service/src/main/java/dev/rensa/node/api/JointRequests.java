package dev.rensa.node.api;

import static dev.rensa.node.api.TransactionRequests.required;

import dev.rensa.protocol.api.JointView;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.JointSignatures;
import dev.rensa.protocol.joint.SignerKey;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the field {@code joint} of a submitted transaction, in the form in which the node shows it. */
final class JointRequests {

    private static final Pattern KEY = Pattern.compile("[0-9a-fA-F]{" + 2 * SignerKey.LENGTH + "}");

    private JointRequests() {}

    static JointSignatures signatures(JointView joint) {
        JointPolicy policy = new JointPolicy(joint.required(), keys("joint.keys", joint.keys()));
        int bits = 0;
        int last = -1;
        for (SignerKey signer : keys("joint.signers", joint.signers())) {
            int position = policy.keys().indexOf(signer);
            if (position <= last) {
                throw RequestChecks.malformed("`joint.signers` must name keys of `joint.keys`, in their order");
            }
            bits |= 1 << position;
            last = position;
        }
        return new JointSignatures(
                policy,
                bits,
                required("joint.signatures", joint.signatures()).stream()
                        .map(text -> TransactionRequests.signature(required("joint.signatures", text)))
                        .toList());
    }

    private static List<SignerKey> keys(String field, @Nullable List<String> texts) {
        return required(field, texts).stream().map(text -> key(field, text)).toList();
    }

    private static SignerKey key(String field, @Nullable String text) {
        if (text == null || !KEY.matcher(text).matches()) {
            throw RequestChecks.malformed("each key of `" + field + "` must be 66 hexadecimal digits");
        }
        return SignerKey.read(new ByteReader(HexFormat.of().parseHex(text)));
    }
}
