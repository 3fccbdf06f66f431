package dev.rensa.wallet.api.request;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.address.InvalidAddressException;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Memo;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.transfer.Order;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Reads the fields of payments. Their errors have codes of their own, and a payout reports them by line. */
public final class RequestReader {

    /** Longest decimal text that is looked at: 2⁶³ − 1 mon takes 20 characters. */
    private static final int MAX_COINS_LENGTH = 40;

    private RequestReader() {}

    /**
     * The content of a payment.
     *
     * @param advice the fee by urgency and size of the transaction in bytes
     * @param lastHeight last height at which it may be mined, when the request does not tell
     */
    static Order order(RequestBodies.NewTransfer request, Network network, FeeAdvice advice, LongSupplier lastHeight) {
        if (isGiven(request.quantity())) {
            throw ProblemException.malformed(
                    "`quantity` is for assets: give `amount` or `coins`, or name the `asset` of a payout");
        }
        String memo = memo(request.memo());
        Amount fee = fee(request, network, advice, memo);
        Amount amount = amount(request.amount(), request.coins());
        requireSum(amount, fee);
        return new Order(
                address(request.recipient(), "recipient", network.addressPrefix()),
                amount,
                fee,
                isGiven(request.validUntil()) ? integer(request.validUntil(), "validUntil", 0) : lastHeight.getAsLong(),
                memo);
    }

    /** Estimates a fee. */
    interface FeeAdvice {
        Amount of(@Nullable String urgency, int bytes);
    }

    /** The fee of a replacement, in mon. */
    public static Amount fee(RequestBodies.NewFee request) {
        if (!isGiven(request.fee())) {
            throw ProblemException.malformed("the field `fee` is missing: give the new fee in mon");
        }
        return Amount.ofMon(integer(request.fee(), "fee", 0));
    }

    private static Amount fee(RequestBodies.NewTransfer request, Network network, FeeAdvice advice, String memo) {
        if (!isGiven(request.fee())) {
            return advice.of(
                    request.urgency(), CoinTransaction.MIN_BYTES + memo.getBytes(StandardCharsets.UTF_8).length);
        }
        if (request.urgency() != null) {
            throw ProblemException.malformed("give either `fee` or `urgency`, not both");
        }
        Amount fee = Amount.ofMon(integer(request.fee(), "fee", 0));
        if (fee.isLessThan(network.minimumFee())) {
            throw new ProblemException(
                    RejectionReason.FEE_BELOW_MINIMUM,
                    "the fee of " + fee + " is below this network's minimum of " + network.minimumFee());
        }
        return fee;
    }

    public static boolean isGiven(@Nullable JsonNode node) {
        return node != null && !node.isNull();
    }

    /** Exactly one of an integer of mon and a decimal text of coins, above zero. */
    public static Amount amount(@Nullable JsonNode mon, @Nullable JsonNode coins) {
        boolean hasMon = mon != null && !mon.isNull();
        boolean hasCoins = coins != null && !coins.isNull();
        if (hasMon == hasCoins) {
            throw ProblemException.malformed(
                    hasMon
                            ? "give either `amount` (an integer of mon) or `coins` (a decimal text), not both"
                            : "give `amount` (an integer of mon) or `coins` (a decimal text such as \"1.5\")");
        }
        long value = mon != null && hasMon ? integer(mon, "amount", Long.MIN_VALUE) : coins(coins);
        if (value <= 0) {
            throw new ProblemException(
                    RejectionReason.AMOUNT_NOT_POSITIVE, "the amount must be at least 1 mon, got " + value + " mon");
        }
        return Amount.ofMon(value);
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

    /**
     * Distinguishes a repeated request from a different one. Omitted fields count as omitted, not as their current
     * defaults.
     */
    static String hash(int account, RequestBodies.NewTransfer request, Order order) {
        String text = String.join(
                "|",
                Integer.toString(account),
                order.recipient().toHex(),
                Long.toString(order.amount().mon()),
                text(request.fee()),
                request.urgency() == null ? "-" : request.urgency(),
                text(request.validUntil()),
                order.memo());
        return HexFormat.of().formatHex(Sha256.hash(text.getBytes(StandardCharsets.UTF_8)));
    }

    static String text(@Nullable JsonNode node) {
        return node == null || node.isNull() ? "-" : node.asText();
    }

    static String memo(@Nullable String memo) {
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

    private static void requireSum(Amount amount, Amount fee) {
        if (amount.mon() > Long.MAX_VALUE - fee.mon()) {
            throw new ProblemException(RejectionReason.AMOUNT_OUT_OF_RANGE, "amount plus fee exceeds 2^63 - 1 mon");
        }
    }

    static long integer(@Nullable JsonNode node, String field, long least) {
        if (node == null) {
            throw ProblemException.malformed("the field `" + field + "` is missing");
        }
        if (!node.isNumber()) {
            throw ProblemException.malformed("the field `" + field + "` must be a JSON integer");
        }
        if (!node.isIntegralNumber()) {
            throw new ProblemException(
                    RejectionReason.AMOUNT_OUT_OF_RANGE,
                    "the field `" + field + "` must be an integer, without a fraction or an exponent: a mon cannot be"
                            + " divided");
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
                    "`coins` has more than " + Amount.COIN_DECIMALS + " decimals or exceeds 2^63 - 1 mon");
        }
    }
}
