package dev.rensa.node.quorum;

import dev.rensa.node.chain.AdjustedClock;
import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.block.CheckedBlock;
import dev.rensa.node.chain.block.HeaderTemplate;
import dev.rensa.node.chain.block.PreparedBlock;
import dev.rensa.node.chain.block.SignatureChecks;
import dev.rensa.node.mempool.Mempool;
import dev.rensa.node.mining.BlockAssembler;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.node.quorum.rules.RulesSwitch;
import dev.rensa.node.quorum.time.Clocks;
import dev.rensa.node.quorum.time.TimeRules;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Makes the blocks that this validator proposes, and validates those of the others. Writer thread only. */
final class ProposalRules {

    private static final long ROOT_POLL_MILLIS = 5;

    private final Chain chain;
    private final VotingConsensus consensus;
    private final Mempool mempool;
    private final SignatureChecks checks;
    private final AdjustedClock clock;
    private final RulesSwitch rules;
    private final Timers timers;
    private final TimeRules times;

    ProposalRules(
            Chain chain,
            VotingConsensus consensus,
            Mempool mempool,
            SignatureChecks checks,
            Clocks clocks,
            RulesSwitch rules,
            TimeRules times) {
        this.rules = rules;
        this.chain = chain;
        this.consensus = consensus;
        this.mempool = mempool;
        this.checks = checks;
        this.clock = clocks.clock();
        this.timers = clocks.timers();
        this.times = times;
    }

    /**
     * A new block on top of the head; empty while the state root is being computed, or its time is not permitted.
     *
     * @param ballot the validator to add or remove, or the zero key
     */
    Optional<Block> draft(long slot, PublicKey rewards, PublicKey ballot) {
        if (!chain.isTemplateReady()) {
            return Optional.empty();
        }
        int current = chain.head().header().version();
        Optional<Block> switching = rules.takeAttempt()
                ? draft(current + 1, slot, rewards, ballot).filter(block -> rules.permits(block.header()))
                : Optional.empty();
        return switching.or(() -> draft(current, slot, rewards, ballot));
    }

    private Optional<Block> draft(int version, long slot, PublicKey rewards, PublicKey ballot) {
        HeaderTemplate template = chain.template(version, clock.millis());
        if (version >= RulesVersion.ASSETS && !times.permits(version, template.timestampMillis())) {
            return Optional.empty();
        }
        Block block = BlockAssembler.assemble(template, chain.genesis().maxBlockBytes(), mempool, rewards)
                .block();
        return Optional.of(block.withHeader(consensus.propose(block.header(), slot, ballot)));
    }

    /** Whether the next block has no room for a ballot. */
    boolean lacksBallot() {
        return !consensus.hasBallot(
                chain.head().header().version(), chain.head().height() + 1);
    }

    /** See {@link ValidatorHost#judge}. */
    void judge(Block block, Consumer<Optional<Rejection>> whenDone) {
        checks.check(
                block.transactionBytes(),
                () -> chain.prepare(block),
                prepared -> prepared instanceof PreparedBlock.Valid(CheckedBlock checked)
                        ? checked.block().transactions().stream()
                                .filter(transaction -> !mempool.contains(transaction.id()))
                                .toList()
                        : List.of(),
                (prepared, valid) -> judge(block.header(), prepared, areAll(valid), whenDone));
    }

    private void judge(
            BlockHeader header, PreparedBlock prepared, boolean isSigned, Consumer<Optional<Rejection>> whenDone) {
        if (!header.parent().equals(consensus.state().tip())) {
            return;
        }
        if (!chain.isTemplateReady()) {
            // The state root is still being computed.
            timers.after(ROOT_POLL_MILLIS, () -> judge(header, prepared, isSigned, whenDone));
            return;
        }
        whenDone.accept(
                switch (prepared) {
                    case PreparedBlock.Mismatched mismatched -> Optional.of(mismatched.rejection());
                    case PreparedBlock.Broken broken -> Optional.of(broken.rejection());
                    case PreparedBlock.Valid(CheckedBlock checked) -> judge(checked, isSigned);
                });
    }

    private Optional<Rejection> judge(CheckedBlock checked, boolean isSigned) {
        if (!isSigned) {
            return Optional.of(new Rejection(
                    RejectionReason.INVALID_TRANSACTION, "a transaction of the proposed block has a wrong signature"));
        }
        return consensus
                .checkEpochFlag(
                        consensus.state(), consensus.epochs(), checked.block().header())
                .or(() -> chain.tryOut(checked, clock.millis()));
    }

    /** See {@link ValidatorHost#isInTime}. */
    boolean isInTime(BlockHeader header) {
        return rules.permits(header) && times.permits(header.version(), header.timestampMillis());
    }

    private static boolean areAll(boolean[] values) {
        for (boolean value : values) {
            if (!value) {
                return false;
            }
        }
        return true;
    }
}
