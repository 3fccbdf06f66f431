package dev.rensa.protocol.api;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A request to mine blocks.
 *
 * @param miner address that receives subsidy and fees; the node's own when left out
 * @param blocks  1 when left out
 */
public record MineRequest(
        @Schema(pattern = TextFormats.ADDRESS) @Nullable String miner,
        @Min(1) @Max(1_000) @Nullable Integer blocks) {}
