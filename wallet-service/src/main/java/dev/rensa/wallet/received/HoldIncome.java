package dev.rensa.wallet.received;

import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.HoldOperation.Take;
import dev.rensa.protocol.transaction.HoldTerms;
import java.util.List;
import java.util.Locale;

/**
 * Where received coins come from, if the take of a hold has paid them.
 *
 * @param transaction the one with the take
 * @param hold the hold's id
 */
public record HoldIncome(Origin origin, TransactionId transaction, Hash hold) {

    /** How the coins arrive. That decides which other event tells of them. */
    public enum Origin {
        /** The account has taken held coins. The take is also a transfer of this service. */
        TAKE,
        /** The same for an account that this service only watches, so there is no transfer. */
        WATCHED_TAKE,
        /** The price of the account's offer. The take is also a received operation, and both have one row and one id. */
        PRICE;

        /** The name in the database. */
        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }

        public static Origin ofCode(String code) {
            return valueOf(code.toUpperCase(Locale.ROOT));
        }
    }

    /** The takes that pay coins to the sender of the operations. */
    static List<Take> takesOfCoins(List<AssetOperation> operations) {
        return takes(operations).stream()
                .filter(take -> take.terms().held().isCoins())
                .toList();
    }

    /** The holds whose takes pay a price in coins to their payers. */
    static List<HoldTerms> pricedInCoins(List<AssetOperation> operations) {
        return takes(operations).stream()
                .map(Take::terms)
                .filter(terms -> terms.hasPrice() && terms.price().isCoins())
                .toList();
    }

    private static List<Take> takes(List<AssetOperation> operations) {
        return operations.stream()
                .filter(Take.class::isInstance)
                .map(Take.class::cast)
                .toList();
    }

    /** The id of taken coins. One transaction can take the holds of many payers. The derivation must never change. */
    Hash idOfTake() {
        byte[] both = new ByteWriter(2 * Hash.LENGTH)
                .writeFixed(transaction)
                .writeFixed(hold)
                .toBytes();
        return Hash.of(Sha256.taggedHash("rensa/received-take", both));
    }
}
