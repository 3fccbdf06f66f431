package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** A node by its key. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record NodeRef(String nodeKey, @Nullable String name, boolean claimed) {}
