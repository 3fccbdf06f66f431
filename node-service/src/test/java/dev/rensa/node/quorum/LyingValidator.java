package dev.rensa.node.quorum;

import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.ShortIds;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * What a malicious validator sends instead of its messages: to some it proposes another block, to some it votes for another
 * block, and some it tells to skip a slot in which it votes for finality. What goes to whom is up to chance.
 */
public final class LyingValidator {
    private final PrivateKey key;
    private final BlockHash networkHash;
    private final Random random;

    /** The second block of each slot in which it proposed two. */
    private final Map<BlockHash, BlockHash> twins;

    public LyingValidator(PrivateKey key, BlockHash networkHash, Random random) {
        this(key, networkHash, random, new HashMap<>());
    }

    /** One that knows the twins of others, too. */
    public LyingValidator(PrivateKey key, BlockHash networkHash, Random random, Map<BlockHash, BlockHash> twins) {
        this.key = key;
        this.networkHash = networkHash;
        this.random = random;
        this.twins = twins;
    }

    /** Tells the truth, or the same of the twin of each block. */
    public Message tell(Message message, boolean ofTwins) {
        return switch (message) {
            case Message.CompactBlock block
            when block.prefilled().isEmpty() -> {
                Message twin = twinOf(block);
                yield ofTwins ? twin : block;
            }
            case Message.Consensus consensus
            when ofTwins && QuorumMessage.of(consensus) instanceof QuorumMessage.Votes(var votes) ->
                new QuorumMessage.Votes(votes.stream()
                                .filter(vote -> vote.validator().equals(key.publicKey()))
                                .map(this::ofTwin)
                                .toList())
                        .toMessage();
            default -> message;
        };
    }

    private Vote ofTwin(Vote vote) {
        BlockHash twin = twins.get(vote.statement().block());
        return twin == null ? vote : sign(vote.statement(), vote.statement().kind(), twin);
    }

    /** What one receiver gets. */
    public Optional<Message> alter(Message message) {
        return switch (message) {
            case Message.CompactBlock block
            when block.prefilled().isEmpty() && random.nextBoolean() -> Optional.of(twinOf(block));
            case Message.Consensus consensus
            when QuorumMessage.of(consensus) instanceof QuorumMessage.Votes(var votes) ->
                random.nextInt(10) == 0
                        ? Optional.empty()
                        : Optional.of(new QuorumMessage.Votes(votes.stream()
                                        .flatMap(vote -> lie(vote).stream())
                                        .toList())
                                .toMessage());
            default -> Optional.of(message);
        };
    }

    /** Its own lies come back to it, and it takes no notice. */
    public Message hear(Message message) {
        return message instanceof Message.Consensus consensus
                        && QuorumMessage.of(consensus) instanceof QuorumMessage.Votes(var votes)
                ? new QuorumMessage.Votes(votes.stream()
                                .filter(vote -> !vote.validator().equals(key.publicKey()))
                                .toList())
                        .toMessage()
                : message;
    }

    /** Another valid block for the same slot: the empty one. */
    private Message twinOf(Message.CompactBlock block) {
        BlockHeader h = block.header();
        BlockHeader twin = new BlockHeader(
                h.version(),
                h.height(),
                h.parent(),
                Block.transactionsRoot(List.of()),
                h.stateRoot(),
                h.timestampMillis() + 1,
                h.target(),
                h.miner(),
                h.nonce());
        twins.put(h.hash(), twin.hash());
        return new Message.CompactBlock(twin, block.work(), block.salt(), ShortIds.of(), List.of());
    }

    private List<Vote> lie(Vote vote) {
        if (!vote.validator().equals(key.publicKey())) {
            return List.of(vote);
        }
        VoteStatement statement = vote.statement();
        List<Vote> told = new ArrayList<>();
        if (random.nextBoolean()) {
            told.add(vote);
        }
        BlockHash twin = twins.get(statement.block());
        if (twin != null && random.nextBoolean()) {
            told.add(sign(statement, statement.kind(), twin));
        }
        if (statement.kind() == VoteKind.FINALIZE && random.nextBoolean()) {
            told.add(sign(statement, VoteKind.SKIP, BlockHash.ZERO));
        }
        return told;
    }

    private Vote sign(VoteStatement statement, VoteKind kind, BlockHash block) {
        return Vote.sign(new VoteStatement(statement.epoch(), statement.slot(), kind, block), networkHash, key);
    }
}
