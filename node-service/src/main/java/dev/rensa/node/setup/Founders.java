package dev.rensa.node.setup;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.InvalidMemberException;
import dev.rensa.protocol.member.ValidatorKeyText;
import dev.rensa.protocol.quorum.Validators;
import java.util.ArrayList;
import java.util.List;

/** Reads the options that name the first validators. */
final class Founders {

    private Founders() {}

    /** Reads the values of {@code --validator-key}. No message repeats one, because it may be a secret. */
    static List<PublicKey> keys(List<String> texts) {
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
        try {
            return ValidatorKeyText.parseChecked(text, place);
        } catch (InvalidMemberException e) {
            throw new SetupException(e.getMessage());
        }
    }
}
