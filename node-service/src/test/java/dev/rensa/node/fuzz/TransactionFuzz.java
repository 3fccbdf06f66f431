package dev.rensa.node.fuzz;

import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.Transaction;

/** Transactions as clients and peers send them; random bytes must never have a valid signature. */
public final class TransactionFuzz {
    private static final BlockHash NETWORK = DevelopmentGenesis.get().networkHash();

    private TransactionFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        FuzzCheck.roundTrip(input, Transaction::decode, TransactionFuzz::encode);
        try {
            if (Transaction.decode(input).isSignedFor(NETWORK)) {
                throw new AssertionError("a forged signature");
            }
        } catch (MalformedException e) {
            FuzzCheck.requireSentence(e);
        }
    }

    /** A transaction keeps its bytes, so only its parts show what was read of a policy. */
    private static byte[] encode(Transaction read) {
        return JointDraft.of(read)
                .map(draft -> draft.signedWith(
                        read.joint().orElseThrow(), read.nextSigners().orElse(null)))
                .orElse(read)
                .toBytes();
    }
}
