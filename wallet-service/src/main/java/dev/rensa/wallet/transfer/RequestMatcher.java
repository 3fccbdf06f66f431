package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.BlockHash;
import java.util.List;
import java.util.Set;

/** Knows the requests that an application of the wallet makes with its own idempotency keys. Thread-safe. */
public interface RequestMatcher {

    /** The part of a key that its signatures depend on. It is the whole key of a client. */
    String markedPart(String idempotencyKey);

    /** Whether the application may use the key of this transfer for other content after it has lost commits. */
    boolean mayReuseKey(Transfer transfer);

    /**
     * Those of these transfers whose operations a forgotten transaction has carried out under another key. It runs on the
     * writer thread, and throws like {@code Signer} if it needs a key that is unavailable.
     *
     * @param hasForgotten false if the database is known to have no forgotten transaction
     */
    Set<TransferId> repeating(List<Transfer> unsigned, boolean hasForgotten);

    /** The number of forgotten transactions that the application still has to examine. */
    long unexamined(BlockHash network);
}
