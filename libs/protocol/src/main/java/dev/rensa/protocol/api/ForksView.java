package dev.rensa.protocol.api;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * Tips of all known branches.
 *
 * @param forks the canonical one first, then by work
 */
public record ForksView(List<ForkView> forks) {

    /**
     * The tip of a branch.
     *
     * @param work cumulative work, a decimal number
     * @param state {@code canonical}, {@code valid} (was connected once), {@code headers-only} (bodies not validated
     *     yet) or {@code invalid}
     * @param forkHeight height of the last block it shares with the canonical chain
     * @param length blocks after that one
     */
    public record ForkView(
            String tip,
            long height,
            String work,

            @Schema(pattern = "canonical|valid|headers-only|invalid")
            String state,

            long forkHeight,
            long length) {}
}
