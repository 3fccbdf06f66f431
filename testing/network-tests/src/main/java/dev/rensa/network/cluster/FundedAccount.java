package dev.rensa.network.cluster;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.joint.Ecdsa;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.JointSignatures;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** An account of a test network that has coins from the beginning. It counts its own nonces. Not thread-safe. */
public final class FundedAccount {

    private final List<PrivateKey> keys;
    private final @Nullable JointPolicy policy;
    private final PublicKey account;
    private long nextNonce;

    /** The account with a number; the same number gives the same key. */
    public FundedAccount(int number) {
        this(List.of(key("test account " + number)), null);
    }

    private FundedAccount(List<PrivateKey> keys, @Nullable JointPolicy policy) {
        this.keys = keys;
        this.policy = policy;
        this.account = policy == null ? keys.getFirst().publicKey() : policy.account();
    }

    /** The joint account with a number, for which {@code required} of {@code count} keys sign. */
    public static FundedAccount joint(int number, int required, int count) {
        List<PrivateKey> keys = IntStream.range(0, count)
                .mapToObj(signer -> key("signer " + signer + " of test account " + number))
                .toList();
        return new FundedAccount(
                keys.subList(0, required),
                JointPolicy.of(required, keys.stream().map(Ecdsa::keyOf).toList()));
    }

    private static PrivateKey key(String name) {
        return PrivateKey.of(Sha256.hash(name.getBytes(StandardCharsets.UTF_8)));
    }

    public PublicKey publicKey() {
        return account;
    }

    /** Signs its next transfer. */
    public Transaction transfer(BlockHash network, PublicKey recipient, Amount amount, Amount fee) {
        TransferBody body = TransferBody.of(Genesis.networkId(network), account, nextNonce++, recipient, amount)
                .withFee(fee);
        return policy == null
                ? body.sign(keys.getFirst(), network, new byte[32])
                : body.withSignatures(JointSignatures.sign(policy, body.jointDigest(network), keys));
    }

    /** Signs its next transaction, with operations on assets. */
    public Transaction operate(BlockHash network, Amount fee, List<AssetOperation> operations) {
        AssetBody body = AssetBody.of(Genesis.networkId(network), account, nextNonce++, operations)
                .withFee(fee);
        return policy == null
                ? body.sign(keys.getFirst(), network, new byte[32])
                : body.withSignatures(JointSignatures.sign(policy, body.jointDigest(network), keys));
    }
}
