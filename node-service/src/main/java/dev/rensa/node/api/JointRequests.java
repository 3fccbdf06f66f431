package dev.rensa.node.api;

import static dev.rensa.node.api.TransactionRequests.required;

import dev.rensa.protocol.api.JointView;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.JointSignatures;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the field {@code joint} of a submitted transaction, in the form in which the node shows it. */
final class JointRequests {

    private static final Pattern KEY = Pattern.compile("[0-9a-fA-F]{" + 2 * SignerKey.LENGTH + "}");

    private JointRequests() {}

    static Transaction sign(TransferBody body, JointView joint) {
        long revision = Objects.requireNonNullElse(joint.revision(), 0L);
        if (revision < 0 || joint.next() != null) {
            throw RequestChecks.malformed("a payment has no `joint.next`, and its `joint.revision` is not negative");
        }
        JointSignatures signatures = signatures(joint);
        return JointDraft.of(body, new PolicyRevision(revision, signatures.policy()))
                .signedWith(signatures, null);
    }

    private static JointSignatures signatures(JointView joint) {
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
        return SignerKey.fromHex(text);
    }
}
