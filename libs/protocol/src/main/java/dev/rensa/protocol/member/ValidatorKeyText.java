package dev.rensa.protocol.member;

import static dev.rensa.protocol.member.InvalidMemberException.malformed;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.address.InvalidAddressException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.text.Printable;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A node's public key as organisations exchange it: an address with the prefix {@code validator}. No error repeats the
 * text, because it may be a private key.
 */
public final class ValidatorKeyText {

    private static final String PREFIX = "validator";
    private static final Pattern HEX_KEY = Pattern.compile("[0-9a-fA-F]{64}");
    private static final Pattern MOST_OF_HEX_KEY = Pattern.compile("[0-9a-fA-F]{60}");
    private static final String EXPECTED =
            " Give the text that ./rensa validator-key prints, which begins with " + PREFIX + "1p.";

    private ValidatorKeyText() {}

    /** The form {@code validator1p…}. */
    public static String of(PublicKey key) {
        return new Address(PREFIX, key).toString();
    }

    /**
     * Reads {@code validator1p…} or 64 hexadecimal digits.
     *
     * @throws InvalidMemberException for any other text, and for the zero key
     */
    public static PublicKey parse(String text) {
        return HEX_KEY.matcher(text).matches()
                ? nonZero(PublicKey.fromHex(text.toLowerCase(Locale.ROOT)), "The key")
                : parseAddress(text, "The key");
    }

    /**
     * Reads only the form with a checksum. In hexadecimal digits a mistyped key or a private key would look valid, and
     * a genesis can never be corrected.
     *
     * @param subject begins the message of an error
     * @throws InvalidMemberException for any other text, and for the zero key
     */
    public static PublicKey parseChecked(String text, String subject) {
        if (MOST_OF_HEX_KEY.matcher(text).find()) {
            throw malformed(subject + " consists of hexadecimal digits, as a private key does." + EXPECTED
                    + " If a private key has left its organisation, that organisation must create a new one.");
        }
        return parseAddress(text, subject);
    }

    private static PublicKey parseAddress(String text, String subject) {
        if (!text.toLowerCase(Locale.ROOT).startsWith(PREFIX + "1")) {
            throw malformed(subject + " is not a validator's public key." + EXPECTED);
        }
        try {
            return nonZero(Address.parse(text, PREFIX).key(), subject);
        } catch (InvalidAddressException e) {
            throw malformed(Printable.line(
                    subject + " is mistyped: " + e.getMessage() + ". Ask its organisation for it again."));
        }
    }

    private static PublicKey nonZero(PublicKey key, String subject) {
        if (key.isZero()) {
            throw malformed(subject + " is the zero key, which nobody has." + EXPECTED);
        }
        return key;
    }
}
