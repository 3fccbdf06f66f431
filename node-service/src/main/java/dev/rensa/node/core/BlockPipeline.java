package dev.rensa.node.core;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.block.BlockOutcome;
import dev.rensa.node.chain.block.ChainChange;
import dev.rensa.node.chain.block.CheckedBlock;
import dev.rensa.node.chain.block.PreparedBlock;
import dev.rensa.node.chain.block.SignatureChecks;
import dev.rensa.node.chain.block.UncheckedBlock;
import dev.rensa.node.mempool.Mempool;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.sync.BlockIntake;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Fault;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.limit.BoundedMap;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Processes incoming blocks. Other threads decode the body, compare it with the header and check the signatures. The
 * writer then applies the block to the ledger and notifies the listeners. Later blocks are checked while one is being
 * applied.
 */
final class BlockPipeline implements BlockIntake {

    /** Blocks whose senders are remembered while the head waits: twice the window in which bodies are fetched ahead. */
    private static final int MAX_WAITING = 4_096;

    private final Chain chain;
    private final Mempool mempool;
    private final SignatureChecks checks;
    private final InstantSource clock;
    private final ChangeFollower follower;

    /** The peer that sent the block that made the head wait for a state root. */
    private Optional<NodeKey> waitingFrom = Optional.empty();

    /**
     * The peers that sent the blocks that were stored meanwhile and are not validated yet; the oldest are forgotten.
     */
    private final Map<BlockHash, NodeKey> waitingBlocks = BoundedMap.fifo(MAX_WAITING);

    /** Receives changes of the canonical chain. */
    interface ChangeFollower {

        /** One step of possibly many. */
        void onStep(ChainChange change, Optional<NodeKey> from);

        /** The head has finished moving. */
        void arrived();

        /** A stored block from a peer turned out to be invalid. */
        void foundInvalid(NodeKey from, Rejection why);
    }

    /** A prepared body and its transactions with unchecked signatures. */
    private record Prepared(PreparedBlock block, List<Transaction> unchecked) {}

    BlockPipeline(Chain chain, Mempool mempool, SignatureChecks checks, InstantSource clock, ChangeFollower follower) {
        this.chain = chain;
        this.mempool = mempool;
        this.checks = checks;
        this.clock = clock;
        this.follower = follower;
        chain.whenStateRootIsComputed(this::goOn);
    }

    @Override
    public void offer(List<UncheckedBlock> blocks, NodeKey from, BiConsumer<BlockHash, BlockOutcome> whenDone) {
        checks.check(
                () -> blocks.stream()
                        .map(unchecked -> prepare(chain.prepare(unchecked)))
                        .toList(),
                group -> group.stream().flatMap(it -> it.unchecked.stream()).toList(),
                (group, valid) -> validate(group, valid, from, whenDone));
    }

    /**
     * Offers a block that this node rebuilt, whose header is known. A wrong root is reported as a rejection that says
     * nothing about the block.
     *
     * @param whenDone called once, on the writer thread and never within this call
     */
    void offer(Block block, NodeKey from, Consumer<BlockOutcome> whenDone) {
        checks.check(
                () -> List.of(prepare(chain.prepare(block))),
                group -> group.getFirst().unchecked,
                (group, valid) -> validate(group, valid, from, (hash, outcome) -> whenDone.accept(outcome)));
    }

    /** Runs off the writer thread. */
    private Prepared prepare(PreparedBlock block) {
        if (!(block instanceof PreparedBlock.Valid(CheckedBlock checked))) {
            return new Prepared(block, List.of());
        }
        // A transaction's id covers its signature, so a transaction that is in the mempool needs no further check.
        List<Transaction> unknown = checked.block().transactions().stream()
                .filter(transaction -> !mempool.contains(transaction.id()))
                .toList();
        return new Prepared(block, unknown);
    }

    private void validate(
            List<Prepared> group, boolean[] valid, NodeKey from, BiConsumer<BlockHash, BlockOutcome> whenDone) {
        int first = 0;
        for (Prepared prepared : group) {
            Optional<Rejection> forged = Optional.empty();
            List<Transaction> checked = prepared.unchecked;
            for (int i = 0; i < checked.size() && forged.isEmpty(); i++) {
                forged = valid[first + i] ? Optional.empty() : Optional.of(forged(checked.get(i)));
            }
            first += checked.size();
            BlockOutcome outcome = validate(prepared.block, forged, from);
            whenDone.accept(prepared.block.hash(), outcome);
        }
    }

    private BlockOutcome validate(PreparedBlock block, Optional<Rejection> forged, NodeKey from) {
        return switch (block) {
            case PreparedBlock.Mismatched(BlockHash hash, Rejection rejection) ->
                new BlockOutcome.Rejected(rejection, List.of());
            case PreparedBlock.Broken(BlockHash hash, Rejection rejection) -> invalidate(hash, rejection, from);
            case PreparedBlock.Valid(CheckedBlock checked) ->
                forged.isPresent()
                        ? invalidate(checked.block().hash(), forged.get(), from)
                        : followed(checked.block().hash(), chain.accept(checked), Optional.of(from));
        };
    }

    /** Accepts a block whose signatures are already verified. */
    BlockOutcome accept(Block block, Optional<NodeKey> from) {
        return followed(block.hash(), chain.acceptBlock(block, clock.millis()), from);
    }

    private BlockOutcome followed(BlockHash block, BlockOutcome outcome, Optional<NodeKey> from) {
        if (chain.waitsForStateRoot()) {
            waitingFrom = from;
            if (!(outcome instanceof BlockOutcome.Rejected)) {
                from.ifPresent(giver -> waitingBlocks.putIfAbsent(block, giver));
            }
        }
        switch (outcome) {
            case BlockOutcome.Connected(List<ChainChange> changes) -> follow(changes, from);
            case BlockOutcome.Rejected(Rejection rejection, List<ChainChange> changes) -> follow(changes, from);
            case BlockOutcome.Stored _, BlockOutcome.Known _ -> {}
        }
        blameForWaiting();
        return outcome;
    }

    /**
     * Penalises the senders of invalid blocks after a wait. Each block stored meanwhile is now connected, on another
     * branch, or invalid.
     */
    private void blameForWaiting() {
        if (chain.waitsForStateRoot() || waitingBlocks.isEmpty()) {
            return;
        }
        Map<BlockHash, NodeKey> validated = new LinkedHashMap<>(waitingBlocks);
        waitingBlocks.clear();
        validated.forEach((block, giver) -> chain.rejectionOf(block)
                .filter(why -> why.reason().fault() == Fault.SENDER)
                .ifPresent(why -> follower.foundInvalid(giver, why)));
    }

    private BlockOutcome invalidate(BlockHash block, Rejection why, NodeKey from) {
        List<ChainChange> changes = chain.invalidate(block, why);
        follow(changes, Optional.of(from));
        return new BlockOutcome.Rejected(why, changes);
    }

    /**
     * Continues where opening the chain stopped, if the root that it waits for was computed before the listener was
     * set.
     */
    void start() {
        if (chain.waitsForStateRoot()) {
            goOn();
        }
    }

    /** Continues where the head had to wait. */
    void goOn() {
        List<ChainChange> changes = chain.advance();
        follow(changes, waitingFrom);
        if (changes.isEmpty() && !chain.waitsForStateRoot()) {
            follower.arrived();
        }
        blameForWaiting();
    }

    /** Completes a long move before the head is announced. Halfway, the head may have less work than before. */
    private void follow(List<ChainChange> changes, Optional<NodeKey> from) {
        List<ChainChange> steps = changes;
        while (!steps.isEmpty()) {
            steps.forEach(step -> follower.onStep(step, from));
            steps = chain.advance();
        }
        if (!changes.isEmpty() && !chain.waitsForStateRoot()) {
            follower.arrived();
        }
    }

    private static Rejection forged(Transaction transaction) {
        return new Rejection(
                RejectionReason.INVALID_TRANSACTION,
                "the signature of transaction " + transaction.id() + " is not valid for its sender");
    }
}
