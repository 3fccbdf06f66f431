package dev.rensa.node.quorum;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.TrustedBlock;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the ledger was restored from a backup while this node kept later blocks of the lost history. The proof
 * is a certificate from after a restore, for a block that cannot be on this node's chain. Writer thread only.
 *
 * <p>Example: this node has blocks up to 90, and the operators have restored a backup that ends at 80.
 *
 * <ol>
 *   <li>A peer shows another block 81, whose certificate has a slot that only a restore can reach.
 *   <li>The certificate is verified against the validators who decided this node's block 81.
 *   <li>If those are the present validators, the node stops following and voting. Former validators only cause a
 *       warning, because their keys may have leaked.
 * </ol>
 */
final class RestoreWatch {

    private static final String ADVICE = " Save its blocks with the command backup, into a new folder. Then delete its"
            + " chain, and start it with the rensa.trusted-block of the other nodes.";

    private final Chain chain;
    private final VotingConsensus consensus;

    private Optional<StandstillView> problem = Optional.empty();
    private boolean isAbandoned;

    RestoreWatch(Chain chain, VotingConsensus consensus) {
        this.chain = chain;
        this.consensus = consensus;
    }

    /** Whether the present validators have given up this node's chain. The node must then neither serve nor vote. */
    boolean isAbandoned() {
        return isAbandoned;
    }

    Optional<StandstillView> problem() {
        return problem;
    }

    /** Examines the headers of a peer, with the certificates that it has offered. */
    void received(List<BlockHeader> headers, QuorumPeer peer) {
        Map<BlockHash, Certificate> offered = peer.offered();
        if (isAbandoned
                || headers.isEmpty()
                || !isAfterRestore(offered.get(headers.getLast().hash()))) {
            return;
        }
        List<BlockHeader> unknown = headers.stream()
                .dropWhile(header -> header.height() < chain.lowestHeight()
                        || chain.find(header.hash()).isPresent())
                .toList();
        if (unknown.isEmpty() || !isOffTheChain(unknown.getFirst())) {
            return;
        }
        long height = unknown.getFirst().height();
        BlockHash parent = unknown.getFirst().parent();
        for (BlockHeader header : unknown) {
            if (!header.parent().equals(parent)) {
                return;
            }
            parent = header.hash();
            Certificate certificate = offered.get(parent);
            if (certificate != null && isAfterRestore(certificate)) {
                verify(height, certificate, header, peer);
                return;
            }
        }
    }

    /** A certificate of other validators than those at the fork may be true, and costs no verification. */
    private void verify(long height, Certificate certificate, BlockHeader header, QuorumPeer peer) {
        long epoch = consensus.epochs().endsBelow(height).size();
        if (consensus.isSignedByValidatorsAt(height, certificate, header)) {
            report(epoch);
        } else if (certificate
                .statement()
                .epoch()
                .equals(consensus.epochs().validatorsAt(height).epochId(epoch))) {
            peer.certified()
                    .penalise(100, new Rejection(RejectionReason.INVALID_CERTIFICATE, "the peer forged a restore"));
        }
    }

    /**
     * Asks for the headers from the fork on, if a peer announces a shorter history from after a restore. The
     * synchronisation ignores shorter ones, and after a change of the validators the announcement alone proves nothing.
     */
    void announced(QuorumPeer peer, BlockHeader tip, long nowMillis) {
        if (!isAbandoned
                && tip.height() < chain.head().height()
                && isAfterRestore(peer.offered().get(tip.hash()))) {
            peer.forkSearch().ask(peer.certified(), chain.locatorFrom(tip.height()), nowMillis);
        }
    }

    /** Below its trusted block, a node could be shown a restore that a later one has given up. */
    private boolean isAfterRestore(@Nullable Certificate certificate) {
        return certificate != null
                && chain.bestHeader().height() >= chain.trustedHeight()
                && TrustedBlock.isRestoreBetween(
                        consensus.state().tipSlot(), certificate.statement().slot());
    }

    private boolean isOffTheChain(BlockHeader unknown) {
        return unknown.height() <= chain.bestHeader().height() + 1
                && !unknown.parent().equals(consensus.state().tip());
    }

    /** The keys of former validators may have leaked, so their word must not stop a node. */
    private void report(long signingEpoch) {
        isAbandoned = signingEpoch == consensus.state().epoch();
        problem = Optional.of(StandstillView.of(
                isAbandoned ? StandstillCode.HISTORY_ABANDONED : StandstillCode.OTHER_HISTORY,
                isAbandoned
                        ? "The ledger was restored from a backup, and this node has later blocks of the lost history."
                                + " It has stopped." + ADVICE
                        : "Former validators have signed another history. Their keys have leaked, or the ledger was"
                                + " restored from a backup. After a restore this node has blocks of the lost history."
                                + ADVICE));
    }
}
