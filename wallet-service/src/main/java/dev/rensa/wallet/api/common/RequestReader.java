package dev.rensa.wallet.api.common;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.address.InvalidAddressException;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Memo;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import java.math.BigDecimal;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the fields of payments. Their errors have codes of their own, and a payout reports them by line. */
public final class RequestReader {

    /** Longest decimal text that is looked at: 2⁶³ − 1 mon takes 20 characters. */
    private static final int MAX_COINS_LENGTH = 40;

    private RequestReader() {}

    public static boolean isGiven(@Nullable JsonNode node) {
        return node != null && !node.isNull();
    }

    /** Refuses amounts that are null where no amount means everything. A client's failed calculation can give null. */
    public static void requireLeftOut(@Nullable JsonNode... amounts) {
        if (Stream.of(amounts).anyMatch(Objects::nonNull)) {
            throw ProblemException.malformed("the amount is null: give an amount, or leave its fields out to mean all");
        }
    }

    /** Exactly one of an integer of mon and a decimal text of coins, above zero. */
    public static Amount amount(@Nullable JsonNode mon, @Nullable JsonNode coins) {
        boolean hasMon = mon != null && !mon.isNull();
        boolean hasCoins = coins != null && !coins.isNull();
        if (hasMon == hasCoins) {
            throw ProblemException.malformed(
                    hasMon
                            ? "give either `amount` (an integer of mon) or a decimal text of coins, not both"
                            : "give `amount` (an integer of mon) or `coins` (a decimal text such as \"1.5\")");
        }
        long value = mon != null && hasMon ? integer(mon, "amount", Long.MIN_VALUE) : coins(coins);
        if (value <= 0) {
            throw new ProblemException(RejectionReason.AMOUNT_NOT_POSITIVE, "the amount must be above zero");
        }
        return Amount.ofMon(value);
    }

    /** Returns a {@code quantity} of the coin as a value of {@code coins}. Its refusals are those of an asset. */
    public static @Nullable JsonNode asCoins(@Nullable JsonNode quantity, @Nullable JsonNode coins) {
        if (quantity == null || quantity.isNull()) {
            return coins;
        }
        if (isGiven(coins)) {
            throw ProblemException.malformed("give either `quantity` or `coins`, not both");
        }
        String text = quantity.isTextual() ? quantity.textValue().strip() : "";
        if (!text.matches("-?[0-9]{1,30}([.][0-9]{1,30})?")) {
            throw ProblemException.malformed("the field `quantity` must be a decimal text such as \"1.5\"");
        }
        if (new BigDecimal(text).stripTrailingZeros().scale() > Amount.COIN_DECIMALS) {
            throw new ProblemException(
                    RejectionReason.TOO_MANY_DECIMALS, "the coin has at most " + Amount.COIN_DECIMALS + " decimals");
        }
        return quantity;
    }

    public static PublicKey address(@Nullable String text, String field, String prefix) {
        if (text == null) {
            throw ProblemException.malformed("the field `" + field + "` is missing: give an address");
        }
        try {
            return Address.parse(text.strip(), prefix).key();
        } catch (InvalidAddressException e) {
            throw new ProblemException(
                    RejectionReason.INVALID_ADDRESS, "`" + field + "` is not valid: " + e.getMessage());
        }
    }

    public static int index(@Nullable JsonNode node) {
        long value = node == null || node.isNull() ? 0 : integer(node, "account", 0);
        if (value > Integer.MAX_VALUE) {
            throw ProblemException.malformed("the field `account` must be the index of an account of this wallet");
        }
        return (int) value;
    }

    /** A fee in mon; null if it was left out. */
    public static @Nullable Amount optionalFee(@Nullable JsonNode node) {
        return isGiven(node) ? Amount.ofMon(integer(node, "fee", 0)) : null;
    }

    /** An integer from 0 on; null if it was left out. */
    public static @Nullable Long optionalInteger(@Nullable JsonNode node, String field) {
        return isGiven(node) ? integer(node, field, 0) : null;
    }

    /** The units of a decimal text, from 0 on. */
    public static long quantity(String text, String field, AssetDefinition asset) {
        if (!text.strip().matches("[0-9]{1,40}([.][0-9]{1,40})?")) {
            throw ProblemException.malformed(
                    "the field `" + field + "` must be a decimal text without a sign, such as \"1.5\"");
        }
        try {
            return asset.toUnits(new BigDecimal(text.strip()));
        } catch (MalformedException e) {
            throw new ProblemException(e.rejection());
        }
    }

    public static String memo(@Nullable String memo) {
        String text = memo == null ? "" : memo;
        if (PlainText.isForbidden(text)) {
            throw ProblemException.malformed("the field `memo` " + PlainText.FORBIDDEN);
        }
        try {
            Memo.encode(text);
            return text;
        } catch (MalformedException e) {
            throw new ProblemException(e.rejection().reason(), e.rejection().detail());
        }
    }

    public static long integer(@Nullable JsonNode node, String field, long least) {
        if (node == null) {
            throw ProblemException.malformed("the field `" + field + "` is missing");
        }
        if (!node.isNumber()) {
            throw ProblemException.malformed("the field `" + field + "` must be a JSON integer");
        }
        if (!node.isIntegralNumber()) {
            throw new ProblemException(
                    RejectionReason.AMOUNT_OUT_OF_RANGE,
                    "the field `" + field + "` must be an integer, without a fraction or an exponent");
        }
        if (!node.canConvertToLong()) {
            throw new ProblemException(
                    RejectionReason.AMOUNT_OUT_OF_RANGE, "the field `" + field + "` exceeds 2^63 - 1");
        }
        if (node.longValue() < least) {
            throw new ProblemException(
                    RejectionReason.AMOUNT_OUT_OF_RANGE, "the field `" + field + "` must not be below " + least);
        }
        return node.longValue();
    }

    private static long coins(@Nullable JsonNode node) {
        String text = node != null && node.isTextual() ? node.textValue().strip() : "";
        if (!text.matches("-?[0-9]+(\\.[0-9]+)?") || text.length() > MAX_COINS_LENGTH) {
            throw ProblemException.malformed("the field `coins` must be a decimal text such as \"1.5\"");
        }
        try {
            return new BigDecimal(text).movePointRight(Amount.COIN_DECIMALS).longValueExact();
        } catch (ArithmeticException e) {
            throw new ProblemException(
                    RejectionReason.AMOUNT_OUT_OF_RANGE,
                    "the number of coins has more than " + Amount.COIN_DECIMALS + " decimals or exceeds 2^63 - 1 mon");
        }
    }
}
