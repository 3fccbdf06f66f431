package dev.rensa.protocol.quorum;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Schnorr;
import dev.rensa.protocol.crypto.Signature;

/** A signed {@link VoteStatement} of one validator. */
public record Vote(VoteStatement statement, PublicKey validator, Signature signature) {

    /** Width in bytes. */
    public static final int BYTES = VoteStatement.BYTES + PublicKey.LENGTH + Signature.LENGTH;

    /** The same vote always has the same bytes, so that a repeated one is recognised. BIP-340 permits this. */
    private static final byte[] NO_RANDOMNESS = new byte[32];

    /** Signs a statement. */
    public static Vote sign(VoteStatement statement, BlockHash networkHash, PrivateKey key) {
        return new Vote(
                statement, key.publicKey(), Schnorr.sign(key, statement.signingHash(networkHash), NO_RANDOMNESS));
    }

    /** Reads the canonical form. */
    public static Vote read(ByteReader reader) {
        return new Vote(
                VoteStatement.read(reader),
                reader.readFixed(PublicKey.LENGTH, PublicKey::of),
                Signature.of(reader.readBytes(Signature.LENGTH)));
    }

    public void write(ByteWriter writer) {
        statement.write(writer);
        writer.writeFixed(validator).writeBytes(signature.toBytes());
    }

    public boolean isSignedFor(BlockHash networkHash) {
        return Schnorr.verify(validator, statement.signingHash(networkHash), signature);
    }

    /**
     * Whether the two prove that their validator is malicious or was copied. An honest validator notarizes one block
     * per slot, finalizes one, and never both finalizes and skips a slot.
     */
    public boolean contradicts(Vote other) {
        VoteStatement one = statement;
        VoteStatement two = other.statement;
        if (!validator.equals(other.validator) || !one.epoch().equals(two.epoch()) || one.slot() != two.slot()) {
            return false;
        }
        return one.kind() == two.kind()
                ? !one.block().equals(two.block())
                : one.kind() != VoteKind.NOTARIZE && two.kind() != VoteKind.NOTARIZE;
    }
}
