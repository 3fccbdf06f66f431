package dev.rensa.service.books;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.transaction.Leg;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Names a book: the coins of an account, or one of its lots.
 *
 * @param asset null for coins
 */
public record BookKey(PublicKey account, @Nullable AssetId asset, Day lastDay) implements Comparable<BookKey> {

    private static final Comparator<BookKey> ORDER = Comparator.comparing(BookKey::account)
            .thenComparing(BookKey::asset, Comparator.nullsFirst(Comparator.naturalOrder()))
            .thenComparing(BookKey::lastDay);

    /** A hash map needs an order to stay fast when a sender chooses colliding keys. */
    @Override
    public int compareTo(BookKey other) {
        return ORDER.compare(this, other);
    }

    public static BookKey ofCoins(PublicKey account) {
        return new BookKey(account, null, Day.NEVER);
    }

    /** The book from which a side of a hold is paid, or into which it is paid. */
    public static BookKey of(PublicKey account, Leg leg) {
        return new BookKey(account, leg.isCoins() ? null : leg.asset(), leg.lastDay());
    }

    public static BookKey of(LotKey lot) {
        return new BookKey(lot.holder(), lot.asset(), lot.lastDay());
    }
}
