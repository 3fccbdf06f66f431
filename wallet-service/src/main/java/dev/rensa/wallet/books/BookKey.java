package dev.rensa.wallet.books;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.LotKey;
import org.jspecify.annotations.Nullable;

/**
 * Names a book: the coins of an account, or one of its lots.
 *
 * @param asset null for coins
 */
public record BookKey(PublicKey account, @Nullable AssetId asset, Day lastDay) {

    static BookKey ofCoins(PublicKey account) {
        return new BookKey(account, null, Day.NEVER);
    }

    static BookKey of(LotKey lot) {
        return new BookKey(lot.holder(), lot.asset(), lot.lastDay());
    }
}
