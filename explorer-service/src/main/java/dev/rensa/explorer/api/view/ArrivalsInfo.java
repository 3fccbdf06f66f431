package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** When each node that was watched took a block for its tip. */
public record ArrivalsInfo(String hash, long height, List<Arrival> arrivals) {

    /** A node and its time. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Arrival(String nodeKey, @Nullable String name, long timeMillis, long delayMillis) {}
}
