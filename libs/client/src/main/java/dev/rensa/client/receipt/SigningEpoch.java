package dev.rensa.client.receipt;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The validators between two changes (docs/internals/protocol.md, 11).
 *
 * @param validators their keys in ascending order
 */
record SigningEpoch(TrustedNetwork network, long number, List<String> validators) {

    private static final int MAX_VALIDATORS = 63;
    private static final int STATEMENT_BYTES = 73;
    private static final int FINALIZE = 3;

    String id() {
        byte[] keys = ProofBytes.unhex(String.join("", validators));
        return ProofBytes.hex(ProofBytes.tagged(
                "rensa/epoch", ProofBytes.number(number, 8), ProofBytes.number(validators.size(), 4), keys));
    }

    /** R-Q3: a quorum of these validators voted to finalize the block. */
    void requireFinal(ProofHeader header, String certificate) {
        String otherwise = "no quorum of the validators made block " + header.height() + " final";
        ProofBytes in = new ProofBytes(ProofBytes.unhex(certificate));
        byte[] statement = in.bytes(STATEMENT_BYTES);
        ProofBytes said = new ProofBytes(statement);
        ProofBytes.require(ProofBytes.hex(said.hash32()).equals(id()), otherwise);
        // The slot.
        said.u64();
        ProofBytes.require(
                said.unsigned(1) == FINALIZE && ProofBytes.hex(said.hash32()).equals(header.hash()), otherwise);
        long signers = in.u64();
        int count = validators.size();
        int quorum = (count + (count - 1) / 3) / 2 + 1;
        ProofBytes.require(signers >>> count == 0 && Long.bitCount(signers) >= quorum, otherwise);
        byte[] message = ProofBytes.tagged("rensa/vote", ProofBytes.unhex(network.hash()), statement);
        for (int i = 0; i < count; i++) {
            if (((signers >>> i) & 1) == 1) {
                ProofBytes.require(
                        Bip340.verify(
                                ProofBytes.unhex(validators.get(i)), message, in.bytes(ProofBytes.SIGNATURE_BYTES)),
                        otherwise);
            }
        }
        in.end();
    }

    /** R-Q2: the epoch after a final block that added or removed a validator. */
    SigningEpoch after(ProofHeader header, String certificate) {
        requireFinal(header, certificate);
        Set<String> next = new TreeSet<>(validators);
        if (!next.remove(header.ballot())) {
            next.add(header.ballot());
        }
        boolean checkpoint = header.height() > 0 && header.height() % network.checkpointInterval() == 0;
        ProofBytes.require(
                header.endsEpoch()
                        && !checkpoint
                        && !header.ballot().matches("0+")
                        && !next.isEmpty()
                        && next.size() <= MAX_VALIDATORS,
                "block " + header.height() + " did not change the validators");
        return new SigningEpoch(network, number + 1, List.copyOf(next));
    }
}
