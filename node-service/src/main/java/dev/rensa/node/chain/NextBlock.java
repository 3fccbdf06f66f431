package dev.rensa.node.chain;

import dev.rensa.node.chain.block.BlockState;
import dev.rensa.node.chain.block.ChainChange;
import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.node.chain.block.CheckedBlock;
import dev.rensa.node.chain.block.PreparedBlock;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.HeaderRecord;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.RulesVersion;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The short way of a new block on top of the head, when no other block competes with it. Nearly every final block of a
 * validator takes it. Writer thread only.
 *
 * <p>Example: a validator has voted for block 8, and the certificate arrives.
 *
 * <ol>
 *   <li>{@link Chain#tryOut} has checked and executed the body for the vote. Both results were kept.
 *   <li>{@link HeaderIntake} validates header and certificate, and stages their rows.
 *   <li>{@link Ledger} stores these rows, the body and the new state in one write. A crash leaves all or none of them.
 *   <li>{@link ForkChoice} syncs the store. It has nothing to choose.
 * </ol>
 *
 * <p>This class has no rules of its own. If a check fails it stores nothing, and the block takes the general way, which
 * records and reports the reason.
 */
final class NextBlock {

    private final StoredChain chain;
    private final Consensus consensus;
    private final BodyRules bodyRules;
    private final Supplier<HeaderIntake> headerIntake;
    private Optional<CheckedBlock> proposed = Optional.empty();

    NextBlock(StoredChain chain, Consensus consensus, BodyRules bodyRules, Supplier<HeaderIntake> headerIntake) {
        this.chain = chain;
        this.consensus = consensus;
        this.bodyRules = bodyRules;
        this.headerIntake = headerIntake;
    }

    /** Keeps the newest proposal, so that its body is checked only once. */
    void expect(CheckedBlock checked) {
        proposed = Optional.of(checked);
    }

    /** Makes a block the head, and returns that change. Empty if the block must take the general way. */
    Optional<List<ChainChange>> connect(Block block, long nowMillis) {
        if (!mayFollowAtOnce(block)) {
            return Optional.empty();
        }
        return headerIntake
                .get()
                .stage(block.header(), nowMillis)
                .flatMap(update -> checked(block).flatMap(checked -> store(update, checked)));
    }

    private boolean mayFollowAtOnce(Block block) {
        return block.header().parent().equals(chain.head().hash())
                && RulesVersion.isKnown(block.header().version())
                && chain.forkChoice.isSettled()
                && chain.ledger.nextStateRoot().isPresent();
    }

    private Optional<CheckedBlock> checked(Block block) {
        Optional<CheckedBlock> known = proposed.filter(it -> it.block().hash().equals(block.hash()));
        proposed = Optional.empty();
        return known.or(() -> bodyRules.prepare(block) instanceof PreparedBlock.Valid(CheckedBlock checked)
                ? Optional.of(checked)
                : Optional.empty());
    }

    private Optional<List<ChainChange>> store(HeaderUpdate update, CheckedBlock checked) {
        Block block = checked.block();
        ChainHead parent = chain.head();
        HeaderRecord record = update.require(block.hash()).with(BlockState.CONNECTED, true);
        update.batch().put(Column.BODIES, block.hash().toBytes(), checked.body());
        BestBranch.stageTip(record, update.batch());
        // A reader that sees the new head must also find its validators, and no lower best header.
        Runnable whenStored = () -> {
            consensus.admitted();
            chain.bestBranch.extendedBy(record);
            chain.bodies.remember(block);
        };
        if (chain.ledger.connect(update, record, block, whenStored).isPresent()) {
            return Optional.empty();
        }
        List<ChainChange> changes = List.of(new ChainChange(parent, List.of(), List.of(block), chain.head()));
        chain.forkChoice.extended(changes);
        return Optional.of(changes);
    }
}
