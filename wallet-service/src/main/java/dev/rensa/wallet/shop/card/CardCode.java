package dev.rensa.wallet.shop.card;

import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.problem.WalletProblem;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.HexFormat;
import java.util.Locale;

/** The code of a card: 15 random characters of Crockford's base32, and a check character. The form must never change. */
public final class CardCode {

    private static final String ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private static final int LENGTH = 16;

    /** x⁵ + x² + 1. A check in this field finds every wrong character, and every swap of two characters. */
    private static final int POLYNOMIAL = 0b100101;

    private final String characters;

    private CardCode(String characters) {
        this.characters = characters;
    }

    /** Takes five bits from each of the first 15 bytes. */
    static CardCode ofRandom(byte[] bytes) {
        StringBuilder characters = new StringBuilder(LENGTH);
        for (int index = 0; index < LENGTH - 1; index++) {
            characters.append(ALPHABET.charAt(bytes[index] & 31));
        }
        return new CardCode(
                characters.append(ALPHABET.charAt(remainder(characters + "0"))).toString());
    }

    /**
     * Reads what a person typed or a scanner sent. Case, width, spaces and dashes make no difference.
     *
     * @throws ProblemException if it is no code
     */
    public static CardCode parse(String typed) {
        // A Japanese keyboard writes the long vowel mark for a hyphen.
        String characters = Normalizer.normalize(typed, Normalizer.Form.NFKC)
                .replaceAll("[\\s\\p{Pd}ー−]", "")
                .toUpperCase(Locale.ROOT)
                .replace('O', '0')
                .replace('I', '1')
                .replace('L', '1');
        if (characters.length() != LENGTH) {
            throw mistyped(
                    "a card's code has " + LENGTH + " letters and digits, and this one has " + characters.length());
        }
        if (characters.chars().anyMatch(each -> ALPHABET.indexOf(each) < 0) || remainder(characters) != 0) {
            throw mistyped("a character of the card's code is wrong");
        }
        return new CardCode(characters);
    }

    private static ProblemException mistyped(String cause) {
        return new ProblemException(WalletProblem.CARD_MISTYPED, cause + ": scan or type it again");
    }

    private static int remainder(String characters) {
        int sum = 0;
        for (int index = 0; index < characters.length(); index++) {
            sum = (sum << 1) ^ (sum >= 16 ? POLYNOMIAL : 0) ^ ALPHABET.indexOf(characters.charAt(index));
        }
        return sum;
    }

    /** For a QR code. A scanner that acts as a keyboard may send wrong keys for symbols. */
    public String compact() {
        return characters;
    }

    /** For people, in groups of four. */
    public String grouped() {
        return characters.replaceAll("(.{4})(?!$)", "$1-");
    }

    String hash() {
        return HexFormat.of().formatHex(Sha256.taggedHash("rensa/card", characters.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public String toString() {
        return "CardCode[hidden]";
    }
}
