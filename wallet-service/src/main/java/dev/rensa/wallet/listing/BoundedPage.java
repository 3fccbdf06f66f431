package dev.rensa.wallet.listing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A page of payments that fits into memory. A payment can have a hundred operations, so a page also ends once it has
 * {@link #MAX_OPERATIONS} of them.
 *
 * @param isFull whether more entries may follow
 */
public record BoundedPage<T>(List<T> entries, boolean isFull) {

    /** A few megabytes of JSON. Fifty payments, the default of a page, never have more. */
    static final int MAX_OPERATIONS = 5_000;

    private static final int READ_AT_ONCE = 100;

    /** Reads a list in its order. */
    public interface Source<T> {

        /** Up to {@code limit} entries after one, or the page's first entries. */
        List<T> read(@Nullable T previous, int limit);
    }

    /** Reads up to {@code limit} entries. */
    public static <T> BoundedPage<T> read(int limit, ToIntFunction<T> operationsOf, Source<T> source) {
        List<T> entries = new ArrayList<>();
        int operations = 0;
        while (true) {
            int wanted = Math.min(READ_AT_ONCE, limit - entries.size());
            List<T> some = source.read(entries.isEmpty() ? null : entries.getLast(), wanted);
            for (T entry : some) {
                entries.add(entry);
                operations += operationsOf.applyAsInt(entry);
                if (entries.size() == limit || operations >= MAX_OPERATIONS) {
                    return new BoundedPage<>(entries, true);
                }
            }
            if (some.size() < wanted) {
                return new BoundedPage<>(entries, false);
            }
        }
    }

    /** The entry after which the next page begins; empty on the last page. */
    public Optional<T> last() {
        return isFull ? Optional.of(entries.getLast()) : Optional.empty();
    }
}
