package dev.rensa.node.setup;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.address.InvalidAddressException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Validators;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A validator's public key as organisations exchange it: an address with the prefix {@code validator}. In hexadecimal
 * digits a mistyped key or a private key would look valid, and the genesis could never be corrected.
 */
final class ValidatorKeyText {

    private static final String PREFIX = "validator";
    private static final Pattern HEX_KEY = Pattern.compile("[0-9a-fA-F]{60}");

    private ValidatorKeyText() {}

    static String of(PublicKey key) {
        return new Address(PREFIX, key).toString();
    }

    /** Reads the values of {@code --validator-key}. No message repeats one, because it may be a secret. */
    static List<PublicKey> readAll(List<String> texts) {
        if (texts.isEmpty() || texts.size() > Validators.MAX_SIZE) {
            throw new SetupException(
                    "A network has 1 to " + Validators.MAX_SIZE + " validators, not " + texts.size() + ".");
        }
        List<PublicKey> keys = new ArrayList<>();
        for (String text : texts) {
            String place = "--validator-key number " + (keys.size() + 1);
            PublicKey key = read(text.strip(), place);
            if (keys.contains(key)) {
                throw new SetupException(place + " is the same as number " + (keys.indexOf(key) + 1)
                        + ". Each validator needs its own key.");
            }
            keys.add(key);
        }
        return keys;
    }

    private static PublicKey read(String text, String place) {
        String expected = " Give the text that ./rensa validator-key prints, which begins with " + PREFIX + "1p.";
        if (HEX_KEY.matcher(text).find()) {
            throw new SetupException(place + " consists of hexadecimal digits, as a private key does." + expected
                    + " If a private key has left its organisation, that organisation must create a new one.");
        }
        if (!text.toLowerCase(Locale.ROOT).startsWith(PREFIX + "1")) {
            throw new SetupException(place + " is not a validator's public key." + expected);
        }
        try {
            PublicKey key = Address.parse(text, PREFIX).key();
            if (key.isZero()) {
                throw new SetupException(place + " is the zero key, which nobody has." + expected);
            }
            return key;
        } catch (InvalidAddressException e) {
            throw new SetupException(
                    place + " is mistyped: " + e.getMessage() + ". Ask its organisation for it again.");
        }
    }
}
