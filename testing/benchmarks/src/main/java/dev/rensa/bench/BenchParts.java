package dev.rensa.bench;

import java.util.List;
import java.util.stream.IntStream;

/** The names and letters of the parts. */
final class BenchParts {

    /** The other parts take long even with {@code --quick}, or need gigabytes. They run only when they are named. */
    static final String USUAL = "abcdefghijklmnpqt";

    /** The name of each part, from a on. A name is never taken for a row of letters. */
    static final List<String> NAMES = List.of(
            "throughput",
            "catch-up",
            "propagation",
            "growth",
            "start",
            "submission",
            "explorer",
            "events",
            "wallet",
            "assets",
            "books",
            "till",
            "operations",
            "payout",
            "soak",
            "disk",
            "finality",
            "history",
            "backup",
            "sales",
            "up",
            "links");

    private BenchParts() {}

    /**
     * The letters of a name, or of a row of letters.
     *
     * @throws IllegalArgumentException for any other word
     */
    static String letters(String word) {
        if (word.equals("all")) {
            return USUAL;
        }
        if (NAMES.contains(word)) {
            return Character.toString('a' + NAMES.indexOf(word));
        }
        if (!word.matches("[a-v]+")) {
            throw new IllegalArgumentException("bench has no part '" + word + "'.");
        }
        if (mayBeMisspelt(word)) {
            throw new IllegalArgumentException("bench has no part '" + word + "'. If you mean its letters, write "
                    + word.replaceAll("\\B", ",") + ".");
        }
        return word;
    }

    /** Many words consist of the parts' letters. The rule is stricter where a mistake costs hours or gigabytes. */
    private static boolean mayBeMisspelt(String word) {
        if (word.length() < 3) {
            return false;
        }
        if (word.chars().allMatch(letter -> USUAL.indexOf(letter) >= 0)) {
            return beginsAName(word);
        }
        boolean isAlphabetical = IntStream.range(1, word.length()).allMatch(i -> word.charAt(i - 1) < word.charAt(i));
        return !isAlphabetical || beginsAName(word.substring(0, 2));
    }

    private static boolean beginsAName(String letters) {
        return NAMES.stream().anyMatch(name -> name.startsWith(letters));
    }
}
