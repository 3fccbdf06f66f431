package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The events of a time range, in publication order. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ReplayInfo(
        long fromMillis,
        long toMillis,
        @Nullable Long heldFromMillis,
        @Nullable ReplayEvent start,
        List<ReplayEvent> events,
        @Nullable String next) {

    /** An event. */
    public record ReplayEvent(
            long timeMillis,
            String name,
            @Schema(type = SchemaType.OBJECT) @JsonRawValue String data) {}
}
