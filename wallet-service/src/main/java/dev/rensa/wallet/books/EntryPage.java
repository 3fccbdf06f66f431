package dev.rensa.wallet.books;

import dev.rensa.wallet.entry.Entry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of entries, the newest first.
 *
 * @param next where the next page begins; null on the last one
 * @param isSettled whether the list of this period can gain or lose no entry any more
 * @param isComplete whether the books have read the past of all accounts of the list
 * @param openedHeight the highest block up to which some entries are summed up in opening balances
 */
public record EntryPage(
        List<Entry> entries,
        @Nullable EntryPosition next,
        boolean isSettled,
        boolean isComplete,
        @Nullable Long openedHeight) {}
