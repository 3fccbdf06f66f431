package dev.rensa.node.quorum;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.peer.link.PeerEvents;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import java.util.List;

/** Hands each message of a peer to the consensus or to the rest of the node. Writer thread only. */
final class QuorumRouter {

    private final ChainView chain;
    private final VotingConsensus consensus;
    private final QuorumPeers peers;
    private final Candidates candidates;
    private final Proposals proposals;
    private final ConsensusInbox inbox;
    private final RestoreWatch restores;
    private final PeerEvents node;

    QuorumRouter(
            ChainView chain,
            VotingConsensus consensus,
            QuorumPeers peers,
            Candidates candidates,
            Proposals proposals,
            ConsensusInbox inbox,
            RestoreWatch restores,
            PeerEvents node) {
        this.chain = chain;
        this.consensus = consensus;
        this.peers = peers;
        this.candidates = candidates;
        this.proposals = proposals;
        this.inbox = inbox;
        this.restores = restores;
        this.node = node;
    }

    /** Returns whether the consensus may have something to do now. */
    boolean received(PeerLink link, QuorumPeer peer, Message message, long nowMillis) {
        switch (message) {
            // These are most of the messages. The pacemaker hears of a transaction once the mempool has taken it.
            case Message.AnnounceTransactions _,
                    Message.GetTransactions _,
                    Message.Transactions _,
                    Message.PushedTransactions _,
                    Message.SharedProposal _ -> {
                node.received(peer.certified(), message);
                return false;
            }
            case Message.Consensus content -> {
                return inbox.received(link, peer, content, nowMillis);
            }
            // A stopped node takes no further block of any history.
            case Message.AnnounceTip _, Message.CompactBlock _
            when restores.isAbandoned() || chain.needsNewerRules() -> {}
            case Message.CompactBlock compact
            when isProposal(peer, compact) -> {
                // A validator may not know yet that it was removed.
                if (peers.isValidator(link) && isReadable(compact)) {
                    proposals.received(link, compact);
                }
                return proposals.isSearching();
            }
            // This program cannot judge the body, and must not blame its sender.
            case Message.CompactBlock compact
            when !isReadable(compact) ->
                passOn(peer, new Message.AnnounceTip(compact.header(), compact.work()), nowMillis);
            case Message.BlockTransactions answer when proposals.received(link, answer) -> {}
            case Message.GetBlockTransactions request
            when peers.isValidator(link) && candidates.contains(request.block()) ->
                link.send(Proposals.answer(
                        request, candidates.find(request.block()).orElseThrow().block));
            case Message.Headers(var headers)
            when peer.forkSearch().isWaiting() -> {
                peer.forkSearch().answered(headers, hash -> chain.find(hash).isPresent());
                restores.received(headers, peer);
            }
            default -> passOn(peer, message, nowMillis);
        }
        return true;
    }

    private void passOn(QuorumPeer peer, Message message, long nowMillis) {
        List<BlockHeader> headers = headersIn(message);
        restores.received(headers, peer);
        if (message instanceof Message.AnnounceTip || message instanceof Message.CompactBlock) {
            restores.announced(peer, headers.getLast(), nowMillis);
        }
        // A compact block proves nothing. Its sender may propose it again, and not know that it is final.
        if (message instanceof Message.AnnounceTip tip) {
            peer.certified().announced(tip.header().hash());
        }
        consensus.offer(peer.offered());
        node.received(peer.certified(), message);
    }

    private static List<BlockHeader> headersIn(Message message) {
        return switch (message) {
            case Message.Headers(var headers) -> headers;
            case Message.AnnounceTip tip -> List.of(tip.header());
            case Message.CompactBlock compact -> List.of(compact.header());
            default -> List.of();
        };
    }

    private static boolean isReadable(Message.CompactBlock compact) {
        return RulesVersion.isKnown(compact.header().version());
    }

    /** A block without a certificate, which a validator proposes. */
    private boolean isProposal(QuorumPeer peer, Message.CompactBlock compact) {
        BlockHash hash = compact.header().hash();
        return !peer.offered().containsKey(hash) && chain.find(hash).isEmpty();
    }
}
