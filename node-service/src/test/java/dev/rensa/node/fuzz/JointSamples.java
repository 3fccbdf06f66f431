package dev.rensa.node.fuzz;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.joint.Ecdsa;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.JointSignatures;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;

/** A joint account of 2 of 3 keys. */
public final class JointSamples {

    private static final List<PrivateKey> KEYS =
            IntStream.rangeClosed(1, 3).mapToObj(JointSamples::key).toList();
    private static final JointPolicy POLICY =
            JointPolicy.of(2, KEYS.stream().map(Ecdsa::keyOf).toList());

    public static final PublicKey ACCOUNT = POLICY.account();

    public static final PolicyRevision FIRST = PolicyRevision.first(POLICY);

    /** Key 4 has replaced key 1. */
    public static final PolicyRevision SECOND = FIRST.followedBy(policy(2, 2, 3, 4));

    private JointSamples() {}

    private static PrivateKey key(int number) {
        return PrivateKey.of(ByteBuffer.allocate(32).putInt(number).array());
    }

    /** Takes the numbers of the keys, from 1. */
    public static JointPolicy policy(int required, int... keys) {
        return JointPolicy.of(
                required,
                IntStream.of(keys).mapToObj(it -> Ecdsa.keyOf(key(it))).toList());
    }

    /** Signs with the keys of these numbers. */
    public static JointProposal propose(JointDraft draft, BlockHash network, int... keys) {
        JointProposal proposal = JointProposal.unsigned(draft);
        for (int number : keys) {
            proposal = proposal.signedBy(key(number), network);
        }
        return proposal;
    }

    /** A payment of 1,000 mon with a fee of 10. */
    public static TransferBody payment(BlockHash network, long nonce, PublicKey recipient) {
        return TransferBody.of(Genesis.networkId(network), ACCOUNT, nonce, recipient, Amount.ofMon(1_000))
                .withFee(Amount.ofMon(10));
    }

    /** Signs with two keys in a row, from key 0 or key 1 on. */
    public static Transaction sign(TransferBody body, BlockHash network, int first) {
        return body.withSignatures(
                JointSignatures.sign(POLICY, body.jointDigest(network), KEYS.subList(first, first + 2)));
    }

    /** The same for operations on assets. */
    public static Transaction sign(AssetBody body, BlockHash network, int first) {
        return body.withSignatures(
                JointSignatures.sign(POLICY, body.jointDigest(network), KEYS.subList(first, first + 2)));
    }
}
