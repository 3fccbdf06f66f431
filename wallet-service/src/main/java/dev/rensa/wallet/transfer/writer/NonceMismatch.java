package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.PublicKey;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * The nodes and the database disagree about the used nonces of an account. A transaction that the wallet has not seen may
 * have paid any request, so the account gets no new nonce. An account normally has no mismatch. Owned by the writer
 * thread.
 */
public interface NonceMismatch {

    /**
     * Ends the mismatch if the wallet has a transaction for each used nonce of a current view. Does not commit.
     *
     * @param mayPayWithoutHistory whether the account may pay without its older transactions
     * @return the lowest nonce whose transaction must be searched in older blocks
     */
    OptionalLong check(WriterState state, PublicKey sender, AccountView view, BooleanSupplier mayPayWithoutHistory);

    /** The search has found the transaction with the nonce that {@link #check} returned. */
    void found(long nonce);

    /** The search cannot go on with the present nodes. Commits that reason for the waiting transfers. */
    void notFound(WriterState state, PublicKey sender);

    /** Whether the search has failed. */
    boolean isUnexplained();
}
