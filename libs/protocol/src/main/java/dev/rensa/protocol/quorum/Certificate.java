package dev.rensa.protocol.quorum;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Schnorr;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * A quorum of equal votes. A certificate that finalizes a block proves that the block and all its ancestors are final.
 *
 * @param statement what was voted for
 * @param signers bit n for the nth validator of the epoch
 * @param signatures of the signers, in their order
 */
public record Certificate(VoteStatement statement, long signers, List<Signature> signatures) {

    /** Longest canonical form. */
    public static final int MAX_BYTES = VoteStatement.BYTES + Long.BYTES + Validators.MAX_SIZE * Signature.LENGTH;

    public Certificate {
        signatures = List.copyOf(signatures);
    }

    /** Combines valid votes for the same statement from different validators of this epoch. */
    public static Certificate of(Collection<Vote> votes, Validators validators) {
        List<Vote> sorted = votes.stream()
                .sorted(Comparator.comparing(Vote::validator))
                .limit(validators.quorum())
                .toList();
        long signers = 0;
        List<Signature> signatures = new ArrayList<>(sorted.size());
        for (Vote vote : sorted) {
            signers |= 1L << validators.indexOf(vote.validator());
            signatures.add(vote.signature());
        }
        return new Certificate(sorted.getFirst().statement(), signers, signatures);
    }

    /** Reads the canonical form. */
    public static Certificate read(ByteReader reader) {
        VoteStatement statement = VoteStatement.read(reader);
        long signers = reader.readU63();
        int count = Long.bitCount(signers);
        if (count == 0) {
            throw new MalformedException(RejectionReason.NOT_CANONICAL, "a certificate has no signers");
        }
        List<Signature> signatures = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            signatures.add(Signature.of(reader.readBytes(Signature.LENGTH)));
        }
        return new Certificate(statement, signers, signatures);
    }

    public void write(ByteWriter writer) {
        statement.write(writer);
        writer.writeU63(signers);
        signatures.forEach(signature -> writer.writeBytes(signature.toBytes()));
    }

    public byte[] toBytes() {
        ByteWriter writer = new ByteWriter(VoteStatement.BYTES + Long.BYTES + signatures.size() * Signature.LENGTH);
        write(writer);
        return writer.toBytes();
    }

    /** The individual votes. Bits beyond the last validator are ignored. */
    public List<Vote> votes(Validators validators) {
        List<Vote> votes = new ArrayList<>(signatures.size());
        int next = 0;
        for (int i = 0; i < validators.size(); i++) {
            if ((signers >> i & 1) == 1) {
                votes.add(new Vote(statement, validators.keys().get(i), signatures.get(next++)));
            }
        }
        return votes;
    }

    /** Whether a quorum of the validators of an epoch made this block final. */
    public boolean finalizes(BlockHash block, Validators validators, long epoch, BlockHash networkHash) {
        return statement.kind() == VoteKind.FINALIZE
                && statement.block().equals(block)
                && statement.epoch().equals(validators.epochId(epoch))
                && isValid(validators, networkHash);
    }

    /** Whether a quorum of these validators signed. */
    public boolean isValid(Validators validators, BlockHash networkHash) {
        if (signers >>> validators.size() != 0
                || Long.bitCount(signers) != signatures.size()
                || signatures.size() < validators.quorum()) {
            return false;
        }
        byte[] hash = statement.signingHash(networkHash);
        int next = 0;
        for (int i = 0; i < validators.size(); i++) {
            PublicKey key = validators.keys().get(i);
            if ((signers >> i & 1) == 1 && !Schnorr.verify(key, hash, signatures.get(next++))) {
                return false;
            }
        }
        return true;
    }
}
