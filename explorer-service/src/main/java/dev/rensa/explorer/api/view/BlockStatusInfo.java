package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** The status of a block. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BlockStatusInfo(
        boolean canonical, long height, @Nullable String next) {}
