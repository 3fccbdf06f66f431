package dev.rensa.wallet.key;

import java.text.Normalizer;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The words by which a search finds a name, without case, width, accents and punctuation.
 *
 * <p>A name is found by the text from each of its words on. {@code Anne-Marie Roux} has the terms {@code annemarieroux},
 * {@code marieroux} and {@code roux}. It matches a query if each word of the query begins one of the terms. Japanese,
 * Chinese, Korean and Thai names often have no spaces, so each of their letters begins a word.
 *
 * <p>The database stores the terms, so a change of these rules needs a migration that indexes all names again.
 */
public final class NameWords {
    private static final Pattern QUERY_SEPARATORS = Pattern.compile("[\\s\\p{Z},、・]+");

    /** Accents of Latin, Greek and Cyrillic letters, optional vowels of Hebrew and Arabic, and invisible characters. */
    private static final Pattern IGNORED = Pattern.compile(
            "[\\x{300}-\\x{36f}\\x{5b0}-\\x{5bd}\\x{640}\\x{64b}-\\x{652}\\p{Cf}\\x{fe00}-\\x{fe0f}\\x{e0100}-\\x{e01ef}]");

    private static final Pattern NO_LETTERS = Pattern.compile("[^\\p{L}\\p{M}\\p{N}\\p{So}]+");
    private static final Set<Character.UnicodeScript> WITHOUT_SPACES = EnumSet.of(
            Character.UnicodeScript.HAN,
            Character.UnicodeScript.KATAKANA,
            Character.UnicodeScript.HANGUL,
            Character.UnicodeScript.THAI,
            Character.UnicodeScript.LAO,
            Character.UnicodeScript.KHMER,
            Character.UnicodeScript.MYANMAR);

    private NameWords() {}

    /** The terms of a wallet's label and reference. */
    public static Set<String> of(String label, @Nullable String reference) {
        Set<String> terms = new HashSet<>();
        addTerms(label, terms);
        if (reference != null) {
            addTerms(reference, terms);
        }
        return terms;
    }

    /** The words of a query, the longest first. */
    public static List<String> ofQuery(String query) {
        return QUERY_SEPARATORS
                .splitAsStream(fold(query))
                .map(word -> NO_LETTERS.matcher(word).replaceAll(""))
                .filter(word -> !word.isEmpty())
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    private static void addTerms(String name, Set<String> terms) {
        List<String> words = NO_LETTERS.splitAsStream(fold(name)).toList();
        String letters = String.join("", words);
        int index = 0;
        for (String word : words) {
            boolean beginsWord = true;
            for (int letter : word.codePoints().toArray()) {
                boolean standsAlone = WITHOUT_SPACES.contains(Character.UnicodeScript.of(letter));
                if (beginsWord || standsAlone) {
                    terms.add(letters.substring(index));
                }
                beginsWord = standsAlone;
                index += Character.charCount(letter);
            }
        }
    }

    /** Upper case makes {@code ß} and {@code ss} equal, and also both forms of sigma. */
    private static String fold(String text) {
        String upper = Normalizer.normalize(text, Normalizer.Form.NFKD)
                .toLowerCase(Locale.ROOT)
                .toUpperCase(Locale.ROOT);
        StringBuilder folded = new StringBuilder();
        IGNORED.matcher(upper)
                .replaceAll("")
                .codePoints()
                .map(letter -> letter >= 'ぁ' && letter <= 'ゖ' ? letter + 'ァ' - 'ぁ' : Character.toLowerCase(letter))
                .forEach(folded::appendCodePoint);
        return Normalizer.normalize(folded, Normalizer.Form.NFC);
    }
}
