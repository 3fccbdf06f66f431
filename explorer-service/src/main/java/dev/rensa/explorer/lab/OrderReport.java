package dev.rensa.explorer.lab;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** The result of a command to one node. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OrderReport(
        String nodeKey,
        String name,
        boolean done,
        @Nullable String code,
        @Nullable String detail) {}
