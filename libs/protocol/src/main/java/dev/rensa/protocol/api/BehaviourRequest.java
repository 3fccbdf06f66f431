package dev.rensa.protocol.api;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;

/**
 * The requested behaviour of a validator.
 *
 * @param behaviour {@code honest}, {@code silent} (it neither proposes nor votes) or {@code two-faced} (it proposes two
 *     blocks at a time and votes for both)
 */
public record BehaviourRequest(
        @NotNull @Pattern(regexp = "honest|silent|two-faced")
        String behaviour) {}
