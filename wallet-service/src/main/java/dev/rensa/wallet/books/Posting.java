package dev.rensa.wallet.books;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import org.jspecify.annotations.Nullable;

/**
 * One change of one book.
 *
 * @param place orders all postings of the chain. It does not depend on which accounts the wallet has
 * @param amount signed, in mon or in units of the asset
 * @param memo NUL is replaced by U+FFFD, because PostgreSQL stores none
 */
public record Posting(
        long place,
        BookKey book,
        EntryKind kind,
        long amount,
        @Nullable PublicKey counterparty,
        @Nullable TransactionId transaction,
        String memo) {

    /** More than the postings of the largest block, and than the entries of the largest genesis. */
    public static final long PLACES_PER_BLOCK = 1 << 24;

    public static long firstPlace(long height) {
        return height * PLACES_PER_BLOCK;
    }

    public long height() {
        return place / PLACES_PER_BLOCK;
    }
}
