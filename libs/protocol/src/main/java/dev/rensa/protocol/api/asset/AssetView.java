package dev.rensa.protocol.api.asset;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * An asset and its totals now.
 *
 * @param issuer address of the present issuer
 * @param today the asset's day at {@code timeMillis}
 * @param height of the block that this was read at
 * @param timeMillis the ledger time that this was read at
 * @param guardian address of the account that can replace the issuer; absent if there is none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AssetView(
        String id,
        DefinitionView definition,
        String issuer,
        TotalsView totals,
        String today,
        long height,
        long timeMillis,
        @Nullable String guardian) {}
