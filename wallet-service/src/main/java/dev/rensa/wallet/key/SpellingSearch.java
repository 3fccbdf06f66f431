package dev.rensa.wallet.key;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the stored references that have one plain spelling. Ten digits can be written in 1,024 ways, so the search
 * extends only those beginnings that a stored reference has. It tries them in ascending order, and reads the index only
 * when it has passed the reference that it read last. Not thread-safe.
 */
final class SpellingSearch {

    private final WalletStore store;
    private final String plain;
    private final int[] letters;
    private final List<String> found = new ArrayList<>();

    /** The first stored reference that the search has not passed; null after the last one. */
    private @Nullable String next;

    private SpellingSearch(String plain, WalletStore store) {
        this.store = store;
        this.plain = plain;
        this.letters = plain.codePoints().toArray();
        this.next = "";
    }

    static List<String> find(TypedReference reference, WalletStore store) {
        SpellingSearch search = new SpellingSearch(reference.plain(), store);
        search.extend("", 0);
        return search.found;
    }

    private void extend(String beginning, int length) {
        if (next != null && isBefore(next, beginning)) {
            next = store.firstReferenceFrom(beginning).orElse(null);
        }
        if (next == null || !next.startsWith(beginning)) {
            return;
        }
        if (length < letters.length) {
            TypedReference.formsOf(letters[length])
                    .forEach(form -> extend(beginning + Character.toString(form), length + 1));
        } else if (next.equals(beginning)
                && new TypedReference(beginning).plain().equals(plain)) {
            found.add(beginning);
        }
    }

    /** The database compares UTF-8, whose order differs from that of {@link String#compareTo}. */
    private static boolean isBefore(String one, String other) {
        return Arrays.compare(one.codePoints().toArray(), other.codePoints().toArray()) < 0;
    }
}
