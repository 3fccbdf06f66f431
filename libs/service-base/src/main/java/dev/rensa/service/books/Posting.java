package dev.rensa.service.books;

import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.OperationLabel;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One change of one book. {@code amount + held} is what the account has gained or lost.
 *
 * @param place orders all postings of the chain. It does not depend on which accounts a service has
 * @param amount the change of what the account can spend, in mon or in units of the asset
 * @param held the change of what the account has on hold for others
 * @param memo without a shop's mark. NUL is replaced by U+FFFD, because PostgreSQL stores none
 * @param hold the id of the hold that the posting belongs to
 * @param isEarning whether it is an issue whose memo has a shop's mark
 */
public record Posting(
        long place,
        BookKey book,
        EntryKind kind,
        long amount,
        long held,
        @Nullable PublicKey counterparty,
        @Nullable TransactionId transaction,
        String memo,
        @Nullable Hash hold,
        boolean isEarning) {

    /** More than the postings of the largest block, and than the entries of the largest genesis. */
    public static final long PLACES_PER_BLOCK = 1 << 24;

    /** A posting that no transaction has caused. */
    public static Posting of(long place, BookKey book, EntryKind kind, long amount, long held) {
        return new Posting(place, book, kind, amount, held, null, null, "", null, false);
    }

    public static long firstPlace(long height) {
        return height * PLACES_PER_BLOCK;
    }

    public long height() {
        return place / PLACES_PER_BLOCK;
    }

    /** How people see its kind and memo. */
    public OperationLabel label() {
        return isEarning ? new OperationLabel("earning", memo, false) : OperationLabel.of(kind.code(), memo);
    }

    public Posting asEarning() {
        return new Posting(place, book, kind, amount, held, counterparty, transaction, memo, hold, true);
    }

    Posting at(long otherPlace) {
        return new Posting(otherPlace, book, kind, amount, held, counterparty, transaction, memo, hold, isEarning);
    }

    /**
     * What the posting means in a block of some time. Points that return from a hold to an expired lot expire at once.
     *
     * @param lotEndMillis when the lot expires; {@link Long#MAX_VALUE} for coins and for lots that last
     * @return empty if it changes nothing, such as an expired lot in a genesis that was copied from another network
     */
    public Optional<Posting> countedAt(long blockMillis, long lotEndMillis) {
        if (blockMillis < lotEndMillis) {
            return Optional.of(this);
        }
        EntryKind counted = kind == EntryKind.RELEASE ? EntryKind.EXPIRY : kind;
        return held == 0
                ? Optional.empty()
                : Optional.of(new Posting(place, book, counted, 0, held, counterparty, transaction, memo, hold, false));
    }
}
