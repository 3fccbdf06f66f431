package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * A node by its key.
 *
 * @param name its self-reported name; absent if neither this explorer nor a node that it asks is connected to it
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record NodeRef(String nodeKey, @Nullable String name) {}
