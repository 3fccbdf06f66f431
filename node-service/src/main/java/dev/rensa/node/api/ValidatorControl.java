package dev.rensa.node.api;

import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.api.FinalityView;
import dev.rensa.protocol.api.ValidatorsView;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.receipt.Receipt;
import dev.rensa.service.http.ProblemException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Controls quorum consensus from any thread. On proof-of-work networks, methods without an optional result throw a
 * {@link ProblemException}.
 */
public interface ValidatorControl {

    /** Whether validators decide about blocks. */
    boolean isPresent();

    /** Whether this node is one of them. */
    boolean isValidator();

    /** How a block became final; empty for block 0 and where blocks are mined. */
    Optional<FinalityView> finality(BlockEntry block);

    ValidatorsView view();

    /** Why no block becomes final; empty if all is well, and where blocks are mined. */
    Optional<StandstillView> standstill();

    /** The certificates of one page of blocks, by ascending height. */
    List<Certificate> certificates(long from);

    /** Empty if a later block's certificate proves this one, and where blocks are mined. */
    Optional<Certificate> certificate(BlockHash block);

    /**
     * Proof that the transaction at a position of a canonical block is final; empty while the proof has not arrived.
     */
    Optional<Receipt> receipt(Block block, int index);

    /**
     * Votes to add a node to the validators, or to remove it.
     *
     * @param isForced whether to vote even if the change could stop the network
     */
    CompletionStage<Void> vote(NodeKey node, boolean shouldBeValidator, boolean isForced);

    /** Confirms a situation. Without one, it lets this validator vote without its history. */
    CompletionStage<Void> resume(Optional<String> situation);

    /**
     * Arms this validator for a version of the rules.
     *
     * @param isForced whether to arm even while connected nodes are too old
     */
    CompletionStage<Void> arm(int rules, boolean isForced);

    CompletionStage<Void> disarm();
}
