package dev.rensa.protocol.api.asset;

/**
 * An asset and its totals now.
 *
 * @param issuer address of the present issuer
 * @param today the asset's day at {@code timeMillis}
 * @param height of the block that this was read at
 * @param timeMillis the ledger time that this was read at
 */
public record AssetView(
        String id,
        DefinitionView definition,
        String issuer,
        TotalsView totals,
        String today,
        long height,
        long timeMillis) {}
