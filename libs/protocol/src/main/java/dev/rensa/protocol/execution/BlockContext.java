package dev.rensa.protocol.execution;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.genesis.Genesis;

/**
 * What a transaction may depend on besides the state.
 *
 * @param rules the {@link RulesVersion} of its block
 * @param timeMillis the time of its block
 * @param coinSymbol of the genesis. No asset may take it
 */
public record BlockContext(int rules, long timeMillis, String coinSymbol) {

    public static BlockContext of(BlockHeader header, Genesis genesis) {
        return new BlockContext(header.version(), header.timestampMillis(), genesis.coinSymbol());
    }

    public boolean hasAssets() {
        return rules >= RulesVersion.ASSETS;
    }
}
