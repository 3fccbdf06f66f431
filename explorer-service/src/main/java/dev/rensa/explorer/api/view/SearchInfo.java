package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a search found. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SearchInfo(
        String query, List<Match> results, @Nullable String addressProblem) {

    /** One match. */
    public record Match(String kind, String id, String label, String path) {}
}
