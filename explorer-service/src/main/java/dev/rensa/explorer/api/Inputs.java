package dev.rensa.explorer.api;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.address.InvalidAddressException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.http.ProblemException;
import java.util.regex.Pattern;

/** Parses client input. Errors state the expected format. */
final class Inputs {

    /** Heights of up to 18 digits fit a long; at a block a second that lasts 30 billion years. */
    private static final Pattern HEIGHT = Pattern.compile("[0-9]{1,18}");

    static final long MAX_HEIGHT = 999_999_999_999_999_999L;

    static final int MAX_POSITION = 999_999_999;

    private static final Pattern WHOLE = Pattern.compile("-?[0-9]{1,18}");

    private static final Pattern SHARE = Pattern.compile("[0-9]{0,3}\\.?[0-9]{1,30}([eE]-?[0-9]{1,3})?");

    private static final Pattern HASH = Pattern.compile("[0-9a-fA-F]{64}");

    /** Longest piece of a wrong input that is repeated in its refusal. */
    private static final int MAX_QUOTED = 80;

    private Inputs() {}

    static long height(String text) {
        if (!HEIGHT.matcher(text).matches()) {
            throw new ProblemException(
                    ExplorerProblem.INVALID_HEIGHT, quote(text) + " is not a height: expected a whole number, 0 or more.");
        }
        return Long.parseLong(text);
    }

    static int position(String text) {
        if (text.length() > 9 || !HEIGHT.matcher(text).matches()) {
            throw new ProblemException(
                    ExplorerProblem.INVALID_POSITION,
                    quote(text) + " is not a position in a block: expected a whole number, 0 or more.");
        }
        return Integer.parseInt(text);
    }

    static int inRange(String name, int value, int least, int most) {
        if (value < least || value > most) {
            throw new ProblemException(
                    ExplorerProblem.OUT_OF_RANGE, name + " must be from " + least + " to " + most + ", not " + value + ".");
        }
        return value;
    }

    /** A whole number in its decimal digits, which the caller gives as the parameter of this name. */
    static int whole(String name, String text, int least, int most) {
        return (int) whole(name, text, (long) least, (long) most);
    }

    /** The same for larger numbers. */
    static long whole(String name, String text, long least, long most) {
        long value = WHOLE.matcher(text).matches() ? Long.parseLong(text) : Long.MIN_VALUE;
        if (value < least || value > most) {
            throw new ProblemException(
                    ExplorerProblem.OUT_OF_RANGE,
                    name + " must be a whole number from " + least + " to " + most + ", not " + quote(text) + ".");
        }
        return value;
    }

    /** A number from 0 to 1 in decimal digits. */
    static double share(String name, String text) {
        double value = SHARE.matcher(text).matches() ? Double.parseDouble(text) : -1;
        if (value < 0 || value > 1) {
            throw new ProblemException(
                    ExplorerProblem.OUT_OF_RANGE, name + " must be a number from 0 to 1, not " + quote(text) + ".");
        }
        return value;
    }

    static BlockHash blockHash(String text) {
        return BlockHash.fromHex(hash(text, "block hash"));
    }

    static TransactionId transactionId(String text) {
        return TransactionId.fromHex(hash(text, "transaction id"));
    }

    static PublicKey account(String text, String addressPrefix) {
        try {
            return Address.parse(text, addressPrefix).key();
        } catch (InvalidAddressException e) {
            throw new ProblemException(
                    ExplorerProblem.INVALID_ADDRESS, quote(text) + " is not an address: " + e.getMessage() + ".");
        }
    }

    private static String hash(String text, String what) {
        if (!HASH.matcher(text).matches()) {
            throw new ProblemException(
                    ExplorerProblem.INVALID_HASH,
                    quote(text) + " is not a " + what + ": expected 64 hexadecimal digits, got " + text.length()
                            + " characters.");
        }
        return text;
    }

    /** Returns a quoted excerpt of the input. */
    static String quote(String text) {
        return "`" + (text.length() <= MAX_QUOTED ? text : text.substring(0, MAX_QUOTED) + "…") + "`";
    }
}
