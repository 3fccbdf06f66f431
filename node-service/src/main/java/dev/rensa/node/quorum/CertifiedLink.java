package dev.rensa.node.quorum;

import dev.rensa.node.peer.link.ForwardingLink;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Proposal;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * P-21: sends certificates before the headers that they prove, so code that sends headers needs no special case for
 * quorum networks. Only the writer thread may send tips, and any thread other messages.
 */
final class CertifiedLink extends ForwardingLink {
    private final VotingConsensus consensus;
    private final IntSupplier rules;
    private final int knownRules;
    private BlockHash notUrgent = BlockHash.ZERO;
    private BlockHash theirTip = BlockHash.ZERO;
    private Message.@Nullable AnnounceTip postponed;

    /**
     * Wraps a link.
     *
     * @param rules the version of this node's head
     */
    CertifiedLink(PeerLink link, VotingConsensus consensus, IntSupplier rules) {
        super(link);
        this.rules = rules;
        this.knownRules = link.info().knownRules();
        this.consensus = consensus;
    }

    @Override
    public boolean send(Message message) {
        return switch (message) {
            case Message.Headers(var headers) when !headers.isEmpty() -> sendHeaders(headers);
            case Message.AnnounceTip tip -> sendTip(tip, message);
            // P-22: of later rules, a peer gets only the headers. They tell it to stop.
            case Message.CompactBlock compact
            when compact.header().version() > knownRules ->
                send(new Message.AnnounceTip(compact.header(), compact.work()));
            case Message.AnnounceTransactions _, Message.Transactions _, Message.PushedTransactions _
            when rules.getAsInt() > knownRules -> true;
            case Message.CompactBlock compact ->
                sendTip(new Message.AnnounceTip(compact.header(), compact.work()), message);
            default -> link.send(message);
        };
    }

    /** The peer says that this final block is its tip. A false claim harms only the peer. */
    void announced(BlockHash tip) {
        theirTip = tip;
    }

    /** Whether the certificate of a header can tell the peer something. One of a later slot also ends that slot. */
    boolean lacks(Certificate certificate, BlockHeader header) {
        return !certificate.statement().block().equals(theirTip)
                || certificate.statement().slot() != Proposal.of(header).slot();
    }

    /** Lets the announcement of this block wait for {@link #sendPostponedTip}. A later tip replaces it. */
    void postponeTip(BlockHash block) {
        notUrgent = block;
    }

    void sendPostponedTip() {
        Message.AnnounceTip tip = postponed;
        if (tip != null && sendWithProof(tip.header(), tip)) {
            postponed = null;
        }
    }

    private boolean sendTip(Message.AnnounceTip tip, Message message) {
        postponed = tip.header().hash().equals(notUrgent) ? tip : null;
        return postponed != null || sendWithProof(tip.header(), message);
    }

    private boolean sendWithProof(BlockHeader tip, Message message) {
        Optional<Certificate> proof = consensus.certificate(tip.hash()).filter(it -> lacks(it, tip));
        return sendAfter(proof.stream().toList(), message);
    }

    /** The last header of a response needs a certificate, so the response ends at the last certified header. */
    private boolean sendHeaders(List<BlockHeader> headers) {
        List<BlockHeader> proven = consensus.provenPart(upToSwitch(headers));
        return sendAfter(consensus.certificatesFor(proven), new Message.Headers(proven));
    }

    /** P-22: the peer would take a seal for a ballot, so it gets no more of later rules than it needs to stop. */
    private List<BlockHeader> upToSwitch(List<BlockHeader> headers) {
        for (int i = 0; i < headers.size(); i++) {
            BlockHeader header = headers.get(i);
            if (header.version() > knownRules
                    && consensus.certificate(header.hash()).isPresent()) {
                return headers.subList(0, i + 1);
            }
        }
        return headers;
    }

    private boolean sendAfter(List<Certificate> certificates, Message message) {
        return (certificates.isEmpty() || link.send(new QuorumMessage.Certificates(certificates).toMessage()))
                && link.send(message);
    }
}
