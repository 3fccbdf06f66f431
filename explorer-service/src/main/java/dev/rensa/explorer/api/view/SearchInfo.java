package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a search found.
 *
 * @param results at most 20, exact matches first
 * @param addressProblem why a query that looks like a complete address is invalid, such as a wrong checksum
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SearchInfo(
        String query, List<Match> results, @Nullable String addressProblem) {

    /**
     * One match.
     *
     * @param kind {@code block}, {@code transaction}, {@code account}, {@code node} or {@code asset}
     * @param id hash, transaction id, address, node key or asset id
     * @param label a short text for people; the memo, if that was found
     * @param path of its page on this explorer
     */
    public record Match(String kind, String id, String label, String path) {}
}
