package dev.rensa.service.proof;

import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.service.node.NodeUnavailableException;
import java.util.HexFormat;
import java.util.Objects;
import java.util.stream.Stream;

/** Replaces what a status claims about network and tip with what is proven. */
final class StatusClaims {

    private StatusClaims() {}

    /** Checks the form, so that one node's answer cannot fail the code that compares all nodes. */
    static StatusView wellFormed(StatusView claim) {
        boolean isComplete = Stream.of(claim.nodeKey(), claim.name(), claim.sync(), claim.snapshot(), claim.mining())
                .allMatch(Objects::nonNull);
        boolean hasHashes = Stream.of(claim.networkHash(), claim.tip())
                .allMatch(hash -> hash != null && hash.matches(TextFormats.HASH));
        if (!isComplete || !hasHashes || claim.height() < 0) {
            throw new NodeUnavailableException("its status is malformed");
        }
        return claim;
    }

    static StatusView corrected(StatusView claim, KnownLedger ledger, ProvenHeader tip, boolean isReady) {
        return new StatusView(
                claim.nodeKey(),
                claim.name(),
                claim.version(),
                ledger.rules().name(),
                ledger.hash().toHex(),
                HexFormat.of().toHexDigits(Genesis.networkId(ledger.hash())),
                ledger.rules().addressPrefix(),
                ledger.rules().coinSymbol(),
                ledger.isOpenToAll(),
                claim.lab(),
                tip.height(),
                tip.hash().toHex(),
                tip.header().timestampMillis(),
                tip.work().toString(),
                isReady,
                claim.sync(),
                claim.snapshot(),
                claim.peers(),
                claim.mempoolTransactions(),
                claim.mempoolBytes(),
                claim.mining(),
                claim.startedAtMillis(),
                claim.timeMillis(),
                claim.clock(),
                ledger.isQuorum() ? StatusView.QUORUM : StatusView.WORK,
                ledger.isQuorum() ? Long.valueOf(tip.height()) : null,
                claim.role(),
                claim.ledger(),
                claim.standstill(),
                claim.membership(),
                claim.stalledTasks());
    }
}
