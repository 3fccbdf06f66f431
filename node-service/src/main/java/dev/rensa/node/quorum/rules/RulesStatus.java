package dev.rensa.node.quorum.rules;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PublicKey;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What one node knows about the next switch of the rules.
 *
 * @param current the version of the head
 * @param requested the later version that its operator has ordered
 * @param armed the validators that are armed for the next version
 * @param tooOld peers that do not know the next version, or the current one if this program knows no next
 * @param waiting what a switch that has begun waits for, as readable text
 */
public record RulesStatus(
        int current, OptionalInt requested, List<PublicKey> armed, List<PeerInfo> tooOld, Optional<String> waiting) {

    /** The version that a node must know to follow its network again; empty while it follows. */
    public static Optional<Integer> needed(ChainView chain) {
        return chain.needsNewerRules() ? Optional.of(chain.bestHeader().header().version()) : Optional.empty();
    }

    /** The same for the operator. */
    public static Optional<StandstillView> outdated(ChainView chain) {
        return needed(chain)
                .map(version -> "The network has switched to rules " + version
                        + ", and this program knows the rules up to " + RulesVersion.NEWEST
                        + ". This node has stopped at block " + chain.head().height()
                        + ", and only answers reads. Upgrade it to a release that knows rules " + version + ".")
                .map(message -> StandstillView.of(StandstillCode.NODE_TOO_OLD, message));
    }
}
