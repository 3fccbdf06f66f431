package dev.rensa.node.quorum;

import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.peer.link.PeerEvents;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.protocol.api.ValidatorBehaviour;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteStatement;
import dev.rensa.protocol.verdict.Rejection;
import java.nio.charset.StandardCharsets;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;

/**
 * Makes this node's validator misbehave, to demonstrate how the others react. It sits between the connections and
 * {@link QuorumNode}. That class stays honest: it stores its votes on disk and never sees the conflicting ones. This
 * class is used only if the lab is enabled, and a restart ends the misbehaviour. Writer thread only, except
 * {@link #behaviour}.
 */
public final class ValidatorLab implements PeerEvents {

    private static final byte[] LIES_KEY = "quorum-lies".getBytes(StandardCharsets.US_ASCII);

    private final QuorumNode node;
    private final VotingConsensus consensus;
    private final QuorumNode.Self self;
    private final ChainStorage storage;
    private final IdentityHashMap<PeerLink, TwoFacedLink> links = new IdentityHashMap<>();
    private volatile ValidatorBehaviour behaviour = ValidatorBehaviour.HONEST;

    /**
     * Highest slot in which this validator may have contradicted itself. It is stored, because peers repeat the
     * conflicting votes after a restart.
     */
    private long liedUpTo;

    /** Starts with honest behaviour. */
    public ValidatorLab(QuorumNode node, VotingConsensus consensus, QuorumNode.Self self, ChainStorage storage) {
        this.node = node;
        this.consensus = consensus;
        this.self = self;
        this.storage = storage;
        byte[] stored = storage.get(Column.META, LIES_KEY);
        this.liedUpTo = stored == null ? 0 : ByteReader.decodeAll(stored, ByteReader::readU63);
    }

    /** From any thread. */
    public ValidatorBehaviour behaviour() {
        return behaviour;
    }

    /** Whether this node is one of the present validators. From any thread. */
    public boolean isValidator() {
        return validators().contains(self.key());
    }

    public void behave(ValidatorBehaviour wanted) {
        behaviour = wanted;
        node.beSilent(wanted == ValidatorBehaviour.SILENT);
    }

    @Override
    public void connected(PeerLink link) {
        TwoFacedLink faced = new TwoFacedLink(link, this);
        links.put(link, faced);
        node.connected(faced);
    }

    @Override
    public void received(PeerLink link, Message message) {
        TwoFacedLink faced = links.get(link);
        if (faced == null) {
            return;
        }
        List<Vote> votes = votesOf(message);
        node.received(faced, votes.stream().anyMatch(this::isOwnLie) ? withoutLies(votes) : message);
        if (isTwoFaced()) {
            faced.agreeWith(votes);
        }
    }

    @Override
    public void disconnected(PeerLink link, Rejection rejection) {
        TwoFacedLink faced = links.remove(link);
        if (faced != null) {
            node.disconnected(faced, rejection);
        }
    }

    /** The votes in a message. Empty if the message has another type or is malformed. */
    static List<Vote> votesOf(Message message) {
        try {
            return message instanceof Message.Consensus consensusMessage
                            && QuorumMessage.of(consensusMessage) instanceof QuorumMessage.Votes(var votes)
                    ? votes
                    : List.of();
        } catch (MalformedException e) {
            return List.of();
        }
    }

    /**
     * Peers relay this validator's conflicting votes back to it. Without this filter it would assume that another
     * process uses its key.
     */
    private Message withoutLies(List<Vote> votes) {
        return new QuorumMessage.Votes(
                        votes.stream().filter(vote -> !isOwnLie(vote)).toList())
                .toMessage();
    }

    private boolean isOwnLie(Vote vote) {
        return isOwn(vote) && vote.statement().slot() <= liedUpTo;
    }

    boolean isTwoFaced() {
        return behaviour == ValidatorBehaviour.TWO_FACED && isValidator();
    }

    boolean isOwn(Vote vote) {
        return vote.validator().equals(self.key());
    }

    boolean isLeader(long slot) {
        return validators().leader(slot).equals(self.key());
    }

    /** Whether a block is not final yet, and this validator made it. */
    boolean isOwnProposal(BlockHeader header) {
        return header.parent().equals(consensus.state().tip())
                && isLeader(Proposal.of(header).slot());
    }

    /** The validators of odd index see the second block of a slot. */
    boolean seesTwin(PublicKey validator) {
        return validators().indexOf(validator) % 2 == 1;
    }

    /** Hash of the second block for a proposed one. */
    Optional<BlockHash> twinOf(BlockHash proposed) {
        return node.candidate(proposed).map(block -> twinOf(block.header()).hash());
    }

    /** Another valid block for the same slot: an empty one, a millisecond later. */
    static BlockHeader twinOf(BlockHeader header) {
        return new BlockHeader(
                header.version(),
                header.height(),
                header.parent(),
                Block.transactionsRoot(List.of()),
                header.stateRoot(),
                header.timestampMillis() + 1,
                header.target(),
                header.miner(),
                header.nonce());
    }

    boolean isOfThisEpoch(VoteStatement statement) {
        return statement.epoch().equals(consensus.state().epochId());
    }

    /** Signs a statement that may contradict other votes of this validator. */
    Vote lie(VoteStatement statement) {
        if (statement.slot() > liedUpTo) {
            liedUpTo = statement.slot();
            byte[] slot = new ByteWriter(Long.BYTES).writeU63(liedUpTo).toBytes();
            storage.commit(new StorageBatch().put(Column.META, LIES_KEY, slot));
        }
        return self.signer().apply(statement);
    }

    private Validators validators() {
        return consensus.state().validators();
    }
}
