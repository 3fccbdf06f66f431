package dev.rensa.protocol.member;

import static dev.rensa.protocol.member.InvalidMemberException.malformed;

import dev.rensa.protocol.crypto.PublicKey;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A member of a network: {@code bank=validator1p…@ledger.bank.example:7400}. Everything here throws
 * {@link InvalidMemberException} for a malformed part.
 *
 * @param name see {@link #isName}
 * @param key the key of the member's node
 * @param address its peer port; empty for a member that only dials others
 */
public record MemberLine(String name, PublicKey key, Optional<Endpoint> address) {

    /** Shorter than both forms of a key, so a command can take either a name or a key. */
    public static final int MAX_NAME_LENGTH = 40;

    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]*");

    public MemberLine {
        if (!isName(name)) {
            throw malformed("A member's name has 1 to " + MAX_NAME_LENGTH + " characters: a to z in lower case, digits,"
                    + " and after the first also dots, hyphens and underscores.");
        }
    }

    /** Names have one spelling, and are safe in shells, logs and labels of metrics. */
    public static boolean isName(String text) {
        return text.length() <= MAX_NAME_LENGTH && NAME.matcher(text).matches();
    }

    /** Reads a line with the key in either form. Spaces around it are ignored. */
    public static MemberLine parse(String text) {
        return parse(text, ValidatorKeyText::parse);
    }

    private static MemberLine parse(String text, Function<String, PublicKey> keyReader) {
        String[] nameAndRest = text.strip().split("=", 2);
        if (nameAndRest.length < 2) {
            throw malformed("A member line has the form NAME=validator1p…@HOST:PORT, but this one has no \"=\".");
        }
        String[] keyAndAddress = nameAndRest[1].split("@", 2);
        return new MemberLine(
                nameAndRest[0],
                keyReader.apply(keyAndAddress[0]),
                keyAndAddress.length < 2 ? Optional.empty() : Optional.of(parseAddress(keyAndAddress[1])));
    }

    /** Reads a line whose key must have a checksum, see {@link ValidatorKeyText#parseChecked}. */
    public static MemberLine parseChecked(String text) {
        return parse(text, key -> ValidatorKeyText.parseChecked(key, "The key"));
    }

    /** Reads the part after the {@code @}. */
    public static Endpoint parseAddress(String text) {
        try {
            return Endpoint.parse(text);
        } catch (IllegalArgumentException e) {
            throw malformed("The address is invalid: " + e.getMessage() + ".");
        }
    }

    /** The text that {@link #parse} reads. */
    @Override
    public String toString() {
        return name + "=" + ValidatorKeyText.of(key)
                + address.map(it -> "@" + it).orElse("");
    }
}
