package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.address.InvalidAddressException;
import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.http.ProblemException;
import java.util.regex.Pattern;

/** Parses the input of the API and the pages. Errors state the expected format. */
public final class Inputs {

    /** Heights of up to 18 digits fit a long; at a block a second that lasts 30 billion years. */
    private static final Pattern HEIGHT = Pattern.compile("[0-9]{1,18}");

    public static final long MAX_NUMBER = 999_999_999_999_999_999L;

    private static final Pattern HASH = Pattern.compile(TextFormats.HASH);

    /** Longest piece of a wrong input that is repeated in its refusal. */
    private static final int MAX_QUOTED = 80;

    private Inputs() {}

    public static long height(String text) {
        if (!HEIGHT.matcher(text).matches()) {
            throw new ProblemException(
                    ExplorerProblem.INVALID_HEIGHT,
                    quote(text) + " is not a height: expected a whole number, 0 or more.");
        }
        return Long.parseLong(text);
    }

    public static int position(String text) {
        if (text.length() > 9 || !HEIGHT.matcher(text).matches()) {
            throw new ProblemException(
                    ExplorerProblem.INVALID_POSITION,
                    quote(text) + " is not a position in a block: expected a whole number, 0 or more.");
        }
        return Integer.parseInt(text);
    }

    /** A number of blocks for statistics. */
    public static int blocks(String text) {
        long blocks = HEIGHT.matcher(text).matches() ? Long.parseLong(text) : 0;
        if (blocks < 1 || blocks > Statistics.MAX_BLOCKS) {
            throw new ProblemException(
                    ExplorerProblem.OUT_OF_RANGE,
                    "blocks must be a whole number from 1 to " + Statistics.MAX_BLOCKS + ", not " + quote(text) + ".");
        }
        return (int) blocks;
    }

    public static BlockHash blockHash(String text) {
        return BlockHash.fromHex(hash(text, "block hash"));
    }

    public static TransactionId transactionId(String text) {
        return TransactionId.fromHex(hash(text, "transaction id"));
    }

    public static Hash holdId(String text) {
        return Hash.fromHex(hash(text, "hold id"));
    }

    public static PublicKey account(String text, String addressPrefix) {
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
