package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The status of a block.
 *
 * @param next hash of the canonical block above it; absent at the tip and off the canonical chain
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BlockStatusInfo(
        boolean canonical, long height, @Nullable String next) {}
