package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * A node by its key.
 *
 * @param name its name in the list of members, or else what it calls itself; absent if no asked node knows one
 * @param claimed whether the name proves nothing: a peer has chosen it for itself, or the asked nodes' lists disagree
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record NodeRef(String nodeKey, @Nullable String name, boolean claimed) {}
