package dev.rensa.cli.terminal;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the command, option or name that a person meant. */
public final class Typos {

    private Typos() {}

    /** The first name from which the word differs by one added, missing, wrong or swapped letter. */
    public static Optional<String> meant(String word, Stream<String> names) {
        return names.filter(name -> !name.equals(word) && isNear(word.toLowerCase(Locale.ROOT), name))
                .findFirst();
    }

    /**
     * Whether a text may be the name of a wallet or a contact: its beginning, or the name with one typo. Another number
     * means another customer, so the digits must be the same.
     */
    public static boolean mayMean(String text, String name) {
        String typed = text.strip().toLowerCase(Locale.ROOT);
        String known = name.toLowerCase(Locale.ROOT);
        return digits(typed).equals(digits(known))
                && (known.startsWith(typed) || (typed.length() > 2 && isNear(typed, known)));
    }

    private static String digits(String text) {
        return text.replaceAll("\\P{Nd}", "");
    }

    private static boolean isNear(String word, String name) {
        int first = Arrays.mismatch(word.toCharArray(), name.toCharArray());
        if (first < 0) {
            return true;
        }
        String typed = word.substring(first);
        String right = name.substring(first);
        return switch (typed.length() - right.length()) {
            case 1 -> typed.endsWith(right);
            case -1 -> right.endsWith(typed);
            case 0 ->
                typed.endsWith(right.substring(1))
                        || typed.equals(right.substring(1, 2) + right.charAt(0) + right.substring(2));
            default -> false;
        };
    }
}
