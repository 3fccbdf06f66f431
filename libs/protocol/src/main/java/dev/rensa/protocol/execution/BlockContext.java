package dev.rensa.protocol.execution;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Optional;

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

    /** R-J5: a joint account sends only in blocks that know the version of its transaction. */
    public Optional<Rejection> checkJoint(Transaction transaction) {
        return transaction
                .joint()
                .map(_ -> RulesVersion.of(transaction))
                .filter(needed -> rules < needed)
                .map(needed ->
                        needsRules(needed, needed == RulesVersion.JOINT ? "a joint account" : "a change of signers"));
    }

    /** The rejection of something that this block's rules do not have. */
    Rejection needsRules(int needed, String subject) {
        return new Rejection(
                RejectionReason.UNKNOWN_VERSION,
                subject + " needs rules " + needed + ", and this network has rules " + rules
                        + ". Upgrade all nodes, then arm every validator with `rensa validators arm` or PUT /validators/rules/"
                        + needed + " (docs/operate/upgrades.md)");
    }
}
