package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a search found.
 *
 * @param onlySimilar whether nothing matches, and the results are memos that only begin with the query
 * @param more whether further results are left out
 * @param incomplete whether the search has reached a limit before it has seen all that could match
 * @param next {@code after} for the older transactions with this memo; absent if there are none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SearchInfo(
        String query,
        List<Match> results,
        boolean onlySimilar,
        boolean more,
        boolean incomplete,
        @Nullable String next,
        @Nullable String addressProblem) {

    /** One match. */
    public record Match(String kind, String id, String label, String path) {}
}
