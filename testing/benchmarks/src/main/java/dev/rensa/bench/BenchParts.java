package dev.rensa.bench;

import java.util.List;
import java.util.stream.IntStream;

/** Parses the command-line selection of benchmarks (parts). Each part has a name and a letter. */
final class BenchParts {

    /** The parts that "all" selects. The other parts take long even with {@code --quick}, or need gigabytes. */
    static final String USUAL = "abcdefghijklmnpqt";

    /** The part names in letter order: a is "throughput". A name takes precedence over a string of part letters. */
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
            "links",
            "exchange",
            "holds");

    private BenchParts() {}

    /**
     * Returns the part letters for "all", for a part name, or for a string of letters such as "acd".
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
        if (!word.matches("[a-x]+")) {
            throw new IllegalArgumentException("bench has no part '" + word + "'.");
        }
        if (mayBeMisspelt(word)) {
            throw new IllegalArgumentException("bench has no part '" + word + "'. If you mean its letters, write "
                    + word.replaceAll("\\B", ",") + ".");
        }
        return word;
    }

    /**
     * Whether a string of valid letters looks like a mistyped part name. The check is stricter if a letter selects an
     * expensive part outside {@link #USUAL}.
     */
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
