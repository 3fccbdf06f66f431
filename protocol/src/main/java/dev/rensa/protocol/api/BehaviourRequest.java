package dev.rensa.protocol.api;

import org.jspecify.annotations.Nullable;

/**
 * The requested behaviour of a validator.
 *
 * @param behaviour {@code honest}, {@code silent} (it neither proposes nor votes) or {@code two-faced} (it proposes two
 *     blocks at a time and votes for both)
 */
public record BehaviourRequest(@Nullable String behaviour) {}
