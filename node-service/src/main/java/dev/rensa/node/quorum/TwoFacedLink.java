package dev.rensa.node.quorum;

import dev.rensa.node.peer.link.ForwardingLink;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.ShortIds;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The link from a two-faced validator to one peer. As leader, the validator sends a second block to half of the
 * validators. Otherwise it waits for the peer's vote and casts the same vote. Two such validators support the same two
 * blocks without coordination. Only the writer thread sends proposals and votes. Any thread may send other messages.
 */
final class TwoFacedLink extends ForwardingLink {

    /** More statements than one validator makes about the slots that are open. */
    private static final int MAX_REMEMBERED = 512;

    private final ValidatorLab lab;

    /** The statements already echoed. This prevents an endless loop between two two-faced validators. */
    private final Set<VoteStatement> agreed = new LinkedHashSet<>();

    /**
     * Blocks for which the peer received the second block instead. A request for the original also returns the second
     * block.
     */
    private final Set<BlockHash> replaced = new LinkedHashSet<>();

    TwoFacedLink(PeerLink link, ValidatorLab lab) {
        super(link);
        this.lab = lab;
    }

    @Override
    public boolean send(Message message) {
        if (!lab.isTwoFaced()) {
            return link.send(message);
        }
        if (message instanceof Message.CompactBlock block && lab.isOwnProposal(block.header())) {
            return link.send(
                    lab.seesTwin(key().key())
                                    && remember(replaced, block.header().hash())
                            ? twin(block)
                            : block);
        }
        List<Vote> votes = ValidatorLab.votesOf(message);
        return votes.isEmpty()
                ? link.send(message)
                : sendVotes(votes.stream().flatMap(this::face).toList());
    }

    private static Message.CompactBlock twin(Message.CompactBlock block) {
        BlockHeader twin = ValidatorLab.twinOf(block.header());
        return new Message.CompactBlock(twin, block.work(), block.salt(), ShortIds.of(), List.of());
    }

    /**
     * A leader's vote identifies its proposal, so it is sent first. All other votes of this validator echo the
     * receiver's votes.
     */
    private Stream<Vote> face(Vote vote) {
        VoteStatement statement = vote.statement();
        if (!lab.isOwn(vote)) {
            return Stream.of(vote);
        }
        if (statement.kind() != VoteKind.NOTARIZE || !lab.isLeader(statement.slot())) {
            return Stream.empty();
        }
        return lab.seesTwin(key().key())
                ? lab.twinOf(statement.block()).stream()
                        .map(twin -> lab.lie(
                                new VoteStatement(statement.epoch(), statement.slot(), VoteKind.NOTARIZE, twin)))
                : Stream.of(vote);
    }

    /** Casts the same vote as the peer. */
    void agreeWith(List<Vote> votes) {
        sendVotes(votes.stream()
                .filter(vote -> vote.validator().equals(key().key()))
                .map(Vote::statement)
                .filter(statement -> lab.isOfThisEpoch(statement) && remember(agreed, statement))
                .map(lab::lie)
                .toList());
    }

    private boolean sendVotes(List<Vote> votes) {
        return votes.isEmpty() || link.send(new QuorumMessage.Votes(votes).toMessage());
    }

    private static <T> boolean remember(Set<T> known, T one) {
        boolean isNew = known.add(one);
        if (known.size() > MAX_REMEMBERED) {
            known.remove(known.iterator().next());
        }
        return isNew;
    }
}
