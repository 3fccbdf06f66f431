package dev.rensa.cli;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the command or option that a person meant. */
final class Typos {

    private Typos() {}

    /** The first name from which the word differs by one added, missing, wrong or swapped letter. */
    static Optional<String> meant(String word, Stream<String> names) {
        return names.filter(name -> !name.equals(word) && isNear(word.toLowerCase(Locale.ROOT), name))
                .findFirst();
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
