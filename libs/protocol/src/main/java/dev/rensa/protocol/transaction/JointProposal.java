package dev.rensa.protocol.transaction;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.joint.Ecdsa;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.JointSignatures;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A draft with the signatures so far: {@code draft ‖ u8 count ‖ count × (u8 position ‖ signature)}. Nodes relay it
 * outside the ledger. Only {@link #isSignedFor} says whether its signatures are valid.
 *
 * @param signatures by keys of {@link JointDraft#keys}
 */
public record JointProposal(JointDraft draft, Map<SignerKey, Signature> signatures) {

    /** P-32: how many of an account's next nonces may have proposals in the nodes' queue. */
    public static final int OPEN_NONCES = 32;

    /** Bytes of the largest proposal, at most. */
    public static final int MAX_BYTES = JointDraft.MAX_BYTES + 1 + 2 * JointPolicy.MAX_KEYS * (1 + Signature.LENGTH);

    /**
     * Checks that the keys are the draft's.
     *
     * @throws MalformedException if one is not
     */
    public JointProposal {
        if (!draft.keys().containsAll(signatures.keySet())) {
            throw new MalformedException(
                    RejectionReason.WRONG_SIGNERS, "a key that is not in the policy has signed the proposal");
        }
        signatures = Map.copyOf(signatures);
    }

    public static JointProposal unsigned(JointDraft draft) {
        return new JointProposal(draft, Map.of());
    }

    /**
     * Reads the canonical form; bytes may follow it.
     *
     * @throws MalformedException if the form is not canonical
     */
    public static JointProposal read(ByteReader reader) {
        JointDraft draft = JointDraft.read(reader);
        List<SignerKey> keys = draft.keys();
        Map<SignerKey, Signature> signatures = new HashMap<>();
        int last = -1;
        for (int left = reader.readU8(); left > 0; left--) {
            int position = reader.readU8();
            if (position <= last || position >= keys.size()) {
                throw new MalformedException(
                        RejectionReason.WRONG_SIGNERS, "a proposal names keys of its policies, in their order");
            }
            signatures.put(keys.get(position), reader.readFixed(Signature.LENGTH, Signature::of));
            last = position;
        }
        return new JointProposal(draft, signatures);
    }

    public byte[] toBytes() {
        ByteWriter writer =
                new ByteWriter(draft.blank().size()).writeBytes(draft.toBytes()).writeU8(signatures.size());
        List<SignerKey> keys = draft.keys();
        for (SignerKey signer : signers()) {
            writer.writeU8(keys.indexOf(signer)).writeBytes(signatureOf(signer).toBytes());
        }
        return writer.toBytes();
    }

    /** The keys that have signed, in the order of {@link JointDraft#keys}. */
    public List<SignerKey> signers() {
        return draft.keys().stream().filter(signatures::containsKey).toList();
    }

    /** The keys of one of its policies that have signed, in that policy's order. */
    public List<SignerKey> signersOf(JointPolicy policy) {
        return policy.keys().stream().filter(signatures::containsKey).toList();
    }

    /** How many more keys of one of its policies must sign. */
    public int missingOf(JointPolicy policy) {
        return Math.max(0, policy.required() - signersOf(policy).size());
    }

    /** Whether each signature is valid in the network whose block 0 has the given hash. */
    public boolean isSignedFor(BlockHash network) {
        byte[] digest = draft.digest(network).toBytes();
        return signatures.entrySet().stream().allMatch(it -> Ecdsa.verify(it.getKey(), digest, it.getValue()));
    }

    /**
     * A copy that a key has signed too.
     *
     * @throws MalformedException if the key is not the draft's
     */
    public JointProposal signedBy(PrivateKey key, BlockHash network) {
        return with(
                Map.of(Ecdsa.keyOf(key), Ecdsa.sign(key, draft.digest(network).toBytes())));
    }

    /**
     * A copy with further signatures. A key keeps its first signature.
     *
     * @throws MalformedException if a key is not the draft's
     */
    public JointProposal with(Map<SignerKey, Signature> more) {
        Map<SignerKey, Signature> all = new HashMap<>(more);
        all.putAll(signatures);
        return new JointProposal(draft, all);
    }

    /** A copy with only the signatures of the keys that have not signed another copy. */
    public JointProposal without(JointProposal other) {
        Map<SignerKey, Signature> rest = new HashMap<>(signatures);
        rest.keySet().removeAll(other.signatures.keySet());
        return new JointProposal(draft, rest);
    }

    /** The transaction, with the first signers of each policy. Empty while signatures are missing. */
    public Optional<Transaction> toTransaction() {
        JointPolicy present = draft.policy().policy();
        Optional<JointPolicy> next = draft.nextPolicy();
        return missingOf(present) > 0 || next.map(this::missingOf).orElse(0) > 0
                ? Optional.empty()
                : Optional.of(draft.signedWith(
                        firstOf(present), next.map(this::firstOf).orElse(null)));
    }

    private JointSignatures firstOf(JointPolicy policy) {
        List<SignerKey> chosen = signersOf(policy).subList(0, policy.required());
        return new JointSignatures(
                policy,
                chosen.stream().mapToInt(key -> 1 << policy.keys().indexOf(key)).sum(),
                chosen.stream().map(this::signatureOf).toList());
    }

    /** Takes one of the {@link #signers}. */
    public Signature signatureOf(SignerKey signer) {
        return Objects.requireNonNull(signatures.get(signer));
    }
}
