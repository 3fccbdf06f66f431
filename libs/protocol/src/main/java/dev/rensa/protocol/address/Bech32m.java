package dev.rensa.protocol.address;

import java.util.Arrays;
import java.util.Locale;

/**
 * The text encoding of BIP-350, with the rules that it inherits from BIP-173: a readable prefix, the separator
 * {@code 1}, symbols of five bits each, and a checksum of six symbols that finds any four mistyped ones.
 *
 * <p>Parsing has two steps, {@link #split} and {@link #symbols()}, so that a caller can report a wrong prefix before a
 * wrong checksum.
 */
final class Bech32m {

    /** Longest text, in characters, for which the checksum guarantees error detection. */
    static final int MAX_LENGTH = 90;

    /** Characters of the checksum. */
    static final int CHECKSUM_LENGTH = 6;

    private static final String CHARSET = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
    private static final char SEPARATOR = '1';
    private static final int CHECKSUM_CONSTANT = 0x2bc830a3;
    private static final int[] GENERATOR = {0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3};
    private static final int[] GENERATOR_SUMS = generatorSums();
    private static final byte NOT_A_SYMBOL = -1;
    private static final byte[] SYMBOL_BY_CHARACTER = symbolByCharacter();

    private final String text;
    private final String prefix;

    private Bech32m(String text, String prefix) {
        this.text = text;
        this.prefix = prefix;
    }

    /**
     * Writes symbols of five bits each after a prefix.
     *
     * @throws IllegalArgumentException if prefix, symbols or the length of the text break the rules of BIP-173
     */
    static String encode(String prefix, byte[] symbols) {
        requirePrefix(prefix);
        int length = prefix.length() + 1 + symbols.length + CHECKSUM_LENGTH;
        if (length > MAX_LENGTH) {
            throw new IllegalArgumentException("the text would have " + length + " characters, at most 90 are allowed");
        }
        StringBuilder text = new StringBuilder(length).append(prefix).append(SEPARATOR);
        for (byte symbol : symbols) {
            text.append(CHARSET.charAt(symbol));
        }
        int checksum = checksum(prefix, symbols, symbols.length);
        for (int i = CHECKSUM_LENGTH - 1; i >= 0; i--) {
            text.append(CHARSET.charAt((checksum >>> (5 * i)) & 31));
        }
        return text.toString();
    }

    /** Checks that a prefix has 1 to 83 printable ASCII characters, none of them an upper-case letter. */
    static void requirePrefix(String prefix) {
        if (prefix.isEmpty() || prefix.length() > MAX_LENGTH - 1 - CHECKSUM_LENGTH) {
            throw new IllegalArgumentException("an address prefix has 1 to 83 characters, got " + prefix.length());
        }
        for (int i = 0; i < prefix.length(); i++) {
            char character = prefix.charAt(i);
            if (!isPrintable(character) || isUpperCase(character)) {
                throw new IllegalArgumentException("an address prefix consists of printable ASCII characters in lower"
                        + " case; character " + (i + 1) + " is " + quote(character));
            }
        }
    }

    /**
     * Finds the prefix and checks what can be checked before it is known to be ours: length, characters, one case only.
     *
     * @throws InvalidAddressException if one of them is wrong
     */
    static Bech32m split(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new InvalidAddressException(
                    "the text has " + text.length() + " characters; an address has at most " + MAX_LENGTH);
        }
        String lowerCase = toLowerCase(text);
        // Only the prefix may contain the separator's character, so the last one separates.
        int separator = text.lastIndexOf(SEPARATOR);
        if (separator < 0) {
            throw new InvalidAddressException("the text has no separator `1` after the network prefix");
        }
        if (separator == 0) {
            throw new InvalidAddressException("the text has no prefix before the separator `1`");
        }
        return new Bech32m(lowerCase, lowerCase.substring(0, separator));
    }

    /** The text before the separator, in lower case. */
    String prefix() {
        return prefix;
    }

    /**
     * The symbols between separator and checksum, five bits each.
     *
     * @throws InvalidAddressException if a character is not a symbol, or the checksum does not match
     */
    byte[] symbols() {
        int start = prefix.length() + 1;
        byte[] symbols = new byte[text.length() - start];
        for (int i = 0; i < symbols.length; i++) {
            symbols[i] = SYMBOL_BY_CHARACTER[text.charAt(start + i)];
            if (symbols[i] == NOT_A_SYMBOL) {
                throw notASymbol(text, start + i);
            }
        }
        int length = symbols.length - CHECKSUM_LENGTH;
        if (length < 0) {
            throw new InvalidAddressException("the text is too short to hold a checksum");
        }
        int expected = checksum(prefix, symbols, length);
        for (int i = 0; i < CHECKSUM_LENGTH; i++) {
            if (symbols[length + i] != ((expected >>> (5 * (CHECKSUM_LENGTH - 1 - i))) & 31)) {
                throw new InvalidAddressException("the checksum does not match; a character is mistyped");
            }
        }
        return Arrays.copyOf(symbols, length);
    }

    /** The error for an invalid character after the prefix; positions are counted from 1. */
    static InvalidAddressException notASymbol(String text, int index) {
        return new InvalidAddressException("character " + (index + 1) + " is " + quote(text.charAt(index))
                + ", which is not allowed after the prefix of an address");
    }

    /** Also checks that the text is printable and has only one case. */
    private static String toLowerCase(String text) {
        boolean upper = false;
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (!isPrintable(character)) {
                throw new InvalidAddressException(
                        "character " + (i + 1) + " is " + quote(character) + ", which is not allowed in an address");
            }
            upper |= isUpperCase(character);
        }
        if (!upper) {
            return text;
        }
        if (!text.equals(text.toUpperCase(Locale.ROOT))) {
            throw new InvalidAddressException(
                    "the text mixes upper and lower case; an address must use only one of them");
        }
        return text.toLowerCase(Locale.ROOT);
    }

    /**
     * The thirty bits that follow the given symbols: the remainder of BIP-173's polynomial, with BIP-350's constant.
     */
    private static int checksum(String prefix, byte[] symbols, int length) {
        int remainder = 1;
        for (int i = 0; i < prefix.length(); i++) {
            remainder = step(remainder, prefix.charAt(i) >>> 5);
        }
        remainder = step(remainder, 0);
        for (int i = 0; i < prefix.length(); i++) {
            remainder = step(remainder, prefix.charAt(i) & 31);
        }
        for (int i = 0; i < length; i++) {
            remainder = step(remainder, symbols[i]);
        }
        for (int i = 0; i < CHECKSUM_LENGTH; i++) {
            remainder = step(remainder, 0);
        }
        return remainder ^ CHECKSUM_CONSTANT;
    }

    private static int step(int remainder, int symbol) {
        return ((remainder & 0x1ffffff) << 5) ^ symbol ^ GENERATOR_SUMS[remainder >>> 25];
    }

    /** For each value of five bits, the sum of the generators that its bits select. */
    private static int[] generatorSums() {
        int[] sums = new int[1 << GENERATOR.length];
        for (int bits = 1; bits < sums.length; bits++) {
            sums[bits] = sums[bits & (bits - 1)] ^ GENERATOR[Integer.numberOfTrailingZeros(bits)];
        }
        return sums;
    }

    private static boolean isPrintable(char character) {
        return character >= 33 && character <= 126;
    }

    /** One comparison, whose result is predictable in a text that mixes digits and lower-case letters. */
    private static boolean isUpperCase(char character) {
        return (char) (character - 'A') <= 'Z' - 'A';
    }

    /**
     * Quotes visible characters and gives the code of others, so that a pasted space or control character is noticed.
     */
    private static String quote(char character) {
        return isPrintable(character) ? "`" + character + "`" : String.format(Locale.ROOT, "U+%04X", (int) character);
    }

    private static byte[] symbolByCharacter() {
        byte[] symbols = new byte[128];
        Arrays.fill(symbols, NOT_A_SYMBOL);
        for (byte i = 0; i < CHARSET.length(); i++) {
            symbols[CHARSET.charAt(i)] = i;
        }
        return symbols;
    }
}
