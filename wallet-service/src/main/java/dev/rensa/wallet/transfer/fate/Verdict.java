package dev.rensa.wallet.transfer.fate;

import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.TransferState;

/** What is to become of a transfer. */
public sealed interface Verdict {

    /** Nothing has paid it, so it may get a nonce. */
    record Sign() implements Verdict {}

    /** The evidence is not enough, so it stays as it is. */
    record Keep() implements Verdict {}

    /** It stays open, and shows why. */
    record Hold(String code, String detail) implements Verdict {}

    /** It takes a transaction that the database had forgotten. */
    record Adopt(Transaction transaction) implements Verdict {}

    record Mined(Transaction transaction, FollowedBlock block) implements Verdict {}

    /**
     * It ends unpaid. Its client may then pay in another way.
     *
     * @param freesNonce whether the next transfer must take its nonce, because the chain allows no gaps
     */
    record End(TransferState state, String code, String detail, boolean freesNonce) implements Verdict {}
}
