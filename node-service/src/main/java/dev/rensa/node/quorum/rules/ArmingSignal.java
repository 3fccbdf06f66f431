package dev.rensa.node.quorum.rules;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Schnorr;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.crypto.Signature;
import java.util.function.Function;

/**
 * A validator's signed word that it is armed.
 *
 * <pre>
 * 32 validator | u31 rules | u64 timeMillis | 64 signature
 * </pre>
 *
 * @param rules the newest version that it votes for; 0 withdraws an earlier signal
 * @param timeMillis of its clock. The latest signal of a validator counts
 */
public record ArmingSignal(PublicKey validator, int rules, long timeMillis, Signature signature) {

    /** Width in bytes. */
    public static final int BYTES = PublicKey.LENGTH + Integer.BYTES + Long.BYTES + Signature.LENGTH;

    /**
     * Makes a signal.
     *
     * @param signer signs a hash with the validator's key
     */
    public static ArmingSignal sign(
            PublicKey validator, int rules, long timeMillis, BlockHash network, Function<byte[], Signature> signer) {
        return new ArmingSignal(validator, rules, timeMillis, signer.apply(signingHash(network, rules, timeMillis)));
    }

    /** Reads the canonical form. */
    public static ArmingSignal read(ByteReader reader) {
        return new ArmingSignal(
                reader.readFixed(PublicKey.LENGTH, PublicKey::of),
                reader.readU31(),
                reader.readU63(),
                Signature.of(reader.readBytes(Signature.LENGTH)));
    }

    public void write(ByteWriter writer) {
        writer.writeFixed(validator).writeU31(rules).writeU63(timeMillis).writeBytes(signature.toBytes());
    }

    boolean isSignedFor(BlockHash network) {
        return Schnorr.verify(validator, signingHash(network, rules, timeMillis), signature);
    }

    private static byte[] signingHash(BlockHash network, int rules, long timeMillis) {
        byte[] content = new ByteWriter(Integer.BYTES + Long.BYTES)
                .writeU31(rules)
                .writeU63(timeMillis)
                .toBytes();
        return Sha256.taggedHash("rensa/armed", network.toBytes(), content);
    }
}
