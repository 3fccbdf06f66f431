package dev.rensa.node.quorum;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.finality.EpochState;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.node.quorum.rules.RulesSwitch;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Handles the CONSENSUS messages of peers (docs/internals/protocol-peers.md §9). Writer thread only. */
final class ConsensusInbox {
    private final Detours detours;
    private final ChainView chain;
    private final VotingConsensus consensus;
    private final Validator validator;
    private final Proposals proposals;
    private final RulesSwitch rules;
    private final Optional<LabClock> labClock;
    private final RandomGenerator random;

    ConsensusInbox(
            ChainView chain,
            VotingConsensus consensus,
            Validator validator,
            Proposals proposals,
            RulesSwitch rules,
            Optional<LabClock> labClock,
            RandomGenerator random,
            Detours detours) {
        this.detours = detours;
        this.rules = rules;
        this.labClock = labClock;
        this.chain = chain;
        this.consensus = consensus;
        this.validator = validator;
        this.proposals = proposals;
        this.random = random;
    }

    /** Returns whether the validator may have something to do now. */
    boolean received(PeerLink link, QuorumPeer peer, Message.Consensus message, long nowMillis) {
        QuorumMessage content;
        try {
            content = QuorumMessage.of(message);
        } catch (MalformedException e) {
            link.penalise(100, e.rejection());
            return false;
        }
        long milestones = validator.slots().milestones();
        switch (content) {
            case QuorumMessage.Votes(var votes) ->
                requireSigned(link, validator.received(votes, counted -> passOn(counted, link)));
            case QuorumMessage.Unreached(var validators) -> detours.received(link, validators);
            case QuorumMessage.Certificates(var certificates) -> {
                peer.forgetUsed(block -> chain.find(block).isPresent());
                certificates.forEach(peer::offers);
                requireSigned(link, certificates.stream().allMatch(validator::received));
            }
            case QuorumMessage.GetProposal(var block) ->
                validator
                        .candidates()
                        .find(block)
                        .filter(found -> isValidator(link) && canRead(link, found.block) && peer.takeAnswer(nowMillis))
                        .ifPresent(found -> link.send(proposals.compact(found.block, chain.head())));
            case QuorumMessage.Armed(var signals) ->
                requireSigned(link, signals.stream().allMatch(rules::received));
            case QuorumMessage.LabTime(long aheadMillis) ->
                labClock.filter(_ -> isValidator(link)).ifPresent(clock -> clock.moveAhead(aheadMillis));
            case QuorumMessage.Position position -> {
                validator.heard(link.key().key(), position);
                if (!position.isAnswer() && peer.takeAnswer(nowMillis)) {
                    answer(link, position);
                }
            }
        }
        boolean isTallied = content instanceof QuorumMessage.Votes || content instanceof QuorumMessage.Certificates;
        return !isTallied || !validator.isVoting() || validator.slots().milestones() != milestones;
    }

    private void passOn(Vote vote, PeerLink from) {
        for (PeerLink link : detours.needing(vote.validator(), from.key().key())) {
            link.send(new QuorumMessage.Votes(List.of(vote)).toMessage());
        }
    }

    private boolean isValidator(PeerLink link) {
        return consensus.state().validators().contains(link.key().key());
    }

    /**
     * A proposal is passed on before it is judged. A validator disconnects the sender of bytes that it cannot decode or
     * that exceed its limits, so a malicious leader could otherwise cut the links between honest validators.
     */
    boolean canRead(PeerLink link, Block block) {
        int known = link.info().knownRules();
        return block.header().version() <= known
                && block.transactionBytes() <= chain.genesis().maxBlockBytes()
                && (known >= RulesVersion.NEWEST
                        || block.transactions().stream().allMatch(it -> RulesVersion.of(it) <= known));
    }

    private static void requireSigned(PeerLink link, boolean isSigned) {
        if (!isSigned) {
            link.penalise(100, new Rejection(RejectionReason.INVALID_CERTIFICATE, "the peer sent a forged vote"));
        }
    }

    /** Sends the certificates that the peer may lack, its newest vote, and this node's position. */
    private void answer(PeerLink link, QuorumMessage.Position position) {
        EpochState state = consensus.state();
        // The peer may be waiting in a slot that this node has discarded, or have a body that this node lacks.
        if (position.slot() <= state.tipSlot() || !chain.head().hash().equals(state.tip())) {
            send(link, consensus.certificate(state.tip()).stream().toList());
        }
        send(link, validator.slots().certificatesFor(position.slot(), random));
        List<Vote> votes = validator.slots().votesOf(link.key().key());
        if (!votes.isEmpty()) {
            link.send(new QuorumMessage.Votes(List.of(votes.getLast())).toMessage());
        }
        sendPosition(link, true);
    }

    private static void send(PeerLink link, List<Certificate> certificates) {
        if (!certificates.isEmpty()) {
            link.send(new QuorumMessage.Certificates(certificates).toMessage());
        }
    }

    /** Tells a new peer who is armed. */
    void sendSignals(PeerLink link) {
        if (!rules.signals().isEmpty()) {
            link.send(new QuorumMessage.Armed(rules.signals()).toMessage());
        }
    }

    /** Asks the validators whose votes do not arrive in time where they are. */
    void askQuietValidators(QuorumPeers peers, long nowMillis) {
        for (PeerLink link : peers.validators()) {
            QuorumPeer peer = peers.find(link);
            if (peer != null && validator.misses(link.key().key()) && peer.takeQuestion(nowMillis)) {
                sendPosition(link, false);
            }
        }
    }

    void sendPosition(PeerLink link, boolean isAnswer) {
        // Other empty validators would take an answer from block 0 as a reason to begin a second ledger.
        boolean isMisleading =
                isAnswer && validator.permit().hasLostLedger(chain.head().height(), consensus.trustedHeight());
        if (!validator.isSilent() && !isMisleading) {
            link.send(validator.position(isAnswer).toMessage());
        }
    }
}
