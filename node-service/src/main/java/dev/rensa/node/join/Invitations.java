package dev.rensa.node.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageLimits;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.GenesisEncoding;
import dev.rensa.protocol.member.MemberList;
import dev.rensa.protocol.quorum.TrustedBlock;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Builds this node's answers to nodes that join. From any thread.
 *
 * @param consensus empty on a network that mines
 * @param members the list that is in force, if the node has one
 */
public record Invitations(
        ChainView chain, Optional<VotingConsensus> consensus, Supplier<Optional<MemberList>> members) {

    /** The answer to one of the two requests. */
    public Message answer(Message request) {
        return switch (request) {
            case Message.GetInvitation(long height) -> forBlock(height);
            case Message.GetGenesisPage(int number) ->
                new Message.GenesisPage(ByteBuffer.wrap(GenesisEncoding.page(chain.genesis(), number)));
            default -> throw new IllegalArgumentException("not a request of a node that joins");
        };
    }

    /** The answer to a join text whose block has this height. */
    Message.Invitation forBlock(long height) {
        Optional<TrustedBlock> restore =
                consensus.flatMap(VotingConsensus::trustedBlock).filter(block -> block.slot() > 0);
        // A block before a restore also belongs to the lost history.
        boolean isOutdated = mayBeDeleted(height)
                || restore.filter(block -> height < block.height()).isPresent();
        return new Message.Invitation(
                chain.find(chain.networkHash())
                        .map(BlockEntry::header)
                        .orElseGet(() -> chain.genesis().block0().header()),
                chain.canonicalHash(height).orElse(BlockHash.ZERO),
                restore.filter(block -> block.height() == height)
                        .map(TrustedBlock::slot)
                        .orElse(0L),
                ByteBuffer.wrap(isOutdated ? newestProof() : new byte[0]),
                members.get().map(list -> UTF_8.encode(list.toText())));
    }

    /** A block that is still here may be gone when the new node has started. */
    private boolean mayBeDeleted(long height) {
        return chain.baseHeight() > 0
                && height <= chain.newestCommitted(chain.head().height());
    }

    private byte[] newestProof() {
        long earlier = chain.newestCommitted(chain.head().height());
        long newest = earlier + chain.genesis().checkpointInterval();
        return consensus
                .map(VotingConsensus::bases)
                .flatMap(bases -> bases.prove(chain, newest, 0).or(() -> bases.prove(chain, earlier, 0)))
                .filter(proof -> proof.length <= MessageLimits.MAX_BASE_PROOF_BYTES)
                .orElseGet(() -> new byte[0]);
    }
}
