package dev.rensa.node.app;

import dev.rensa.node.app.settings.CannotStartException;
import dev.rensa.node.chain.ChainView;
import dev.rensa.node.quorum.finality.EpochState;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.node.quorum.time.StepLimit;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.TrustedBlock;
import dev.rensa.service.output.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** Applies what the operator tells a node of a quorum network before it starts. */
final class QuorumStart {

    /** A file in the data directory. It says that the node's key has never voted on this network. */
    static final String FIRST_START_FILE = "first-start";

    /** How long after the genesis {@code rensa.new-network} counts. */
    private static final Duration INSTALLATION_TIME = Duration.ofHours(1);

    /** From this age on, an empty real network has more likely lost its volumes than never run. */
    private static final Duration FOUNDING_TIME = Duration.ofDays(14);

    private QuorumStart() {}

    /**
     * Lets the node accept only chains with the trusted block.
     *
     * @param setting {@code rensa.trusted-block}
     * @throws CannotStartException if the setting is wrong or missing, or the stored chain contradicts it
     */
    static void trust(Optional<String> setting, Optional<VotingConsensus> consensus, ChainView chain, Instant now) {
        Optional<TrustedBlock> trusted = trustedBlock(setting, now);
        trusted.ifPresent(block -> {
            requireOnChain(block, chain);
            consensus
                    .orElseThrow(() -> new CannotStartException(
                            "rensa.trusted-block is only for quorum networks. Remove the setting."))
                    .trust(block, now);
        });
        consensus.ifPresent(votes -> requireSettingOfRestore(trusted, votes.state(), chain));
    }

    /**
     * Reads {@code rensa.trusted-block}.
     *
     * @throws CannotStartException if the setting is wrong
     */
    static Optional<TrustedBlock> trustedBlock(Optional<String> setting, Instant now) {
        Optional<TrustedBlock> trusted = setting.map(text -> TrustedBlock.parse(text)
                .orElseThrow(() -> new CannotStartException("rensa.trusted-block must be a block's height and hash"
                        + " with a colon between them, or the value that the command restore has printed.")));
        // A stored slot never goes back, and no later restore could exceed it.
        if (trusted.filter(block -> block.liesInFuture(now)).isPresent()) {
            throw new CannotStartException("The slot in rensa.trusted-block is the time of the restore, but it lies in"
                    + " the future. Correct the setting, or this machine's clock, which shows " + now + ".");
        }
        return trusted;
    }

    /**
     * Reads {@code rensa.arm-rules}; 0 if it is not set.
     *
     * @throws CannotStartException if the setting is wrong
     */
    static int armedRules(Optional<Integer> setting, Genesis genesis) {
        if (setting.isPresent() && genesis.quorum().isEmpty()) {
            throw new CannotStartException("rensa.arm-rules is only for quorum networks. Remove the setting.");
        }
        if (setting.filter(rules -> !RulesVersion.isKnown(rules)).isPresent()) {
            throw new CannotStartException(
                    "rensa.arm-rules is " + setting.get() + ", but this program knows the rules 1 to "
                            + RulesVersion.NEWEST + ". Correct the setting, or upgrade the node.");
        }
        return setting.orElse(0);
    }

    /**
     * Reads {@code rensa.confirmed-date}.
     *
     * @throws CannotStartException if the setting is wrong
     */
    static StepLimit stepLimit(boolean isReal, Optional<String> setting) {
        try {
            return new StepLimit(isReal, setting.map(LocalDate::parse));
        } catch (DateTimeParseException _) {
            throw new CannotStartException("rensa.confirmed-date must be a date such as 2027-01-31.");
        }
    }

    /** Reads {@code rensa.new-network}. Settings outlast the volumes, so every permission to begin must lapse. */
    static Optional<Boolean> isNewNetwork(Optional<Boolean> setting, boolean isReal, ChainView chain, Instant now) {
        Duration age = Duration.between(Instant.ofEpochMilli(chain.genesis().timestampMillis()), now);
        if (isReal && age.compareTo(FOUNDING_TIME) > 0) {
            return Optional.of(false);
        }
        return setting.filter(isNew -> !isNew || age.abs().compareTo(INSTALLATION_TIME) <= 0);
    }

    private static void requireOnChain(TrustedBlock trusted, ChainView chain) {
        if (chain.bestAt(trusted.height())
                .filter(stored -> trusted.excludes(trusted.height(), stored.hash()))
                .isPresent()) {
            throw new CannotStartException("This node has another block at height " + trusted.height()
                    + " than rensa.trusted-block names. Correct the setting, or delete the node's chain.");
        }
        if (chain.bestAt(Math.max(trusted.height() + 1, chain.lowestHeight()))
                .filter(next -> trusted.abandons(next.header()))
                .isPresent()) {
            throw new CannotStartException("rensa.trusted-block says that the ledger was restored up to block "
                    + trusted.height() + ", but this node has final blocks from before that restore, up to "
                    + chain.bestHeader().height() + ". Save them with the command backup, into a new folder."
                    + " Then restore the ledger from that folder, or delete this node's chain to give them up.");
        }
    }

    /**
     * A restored store knows its slot, but the other nodes learn it only from the setting. The value of an earlier
     * restore would let their validators sign again for slots in which they have voted.
     */
    private static void requireSettingOfRestore(Optional<TrustedBlock> trusted, EpochState state, ChainView chain) {
        BlockHeader tip = chain.bestHeader().header();
        TrustedBlock needed = new TrustedBlock(tip.height(), state.tip(), state.tipSlot());
        if (TrustedBlock.isRestoreBetween(Proposal.of(tip).slot(), state.tipSlot())
                && !trusted.equals(Optional.of(needed))) {
            throw new CannotStartException("This node's chain was restored from a backup. Start all nodes with "
                    + "rensa.trusted-block=" + needed);
        }
    }

    /**
     * Whether the start is marked as the first one. The mark is deleted first, so that it never counts twice. For the
     * same reason it is not a setting: that would outlast a lost volume.
     */
    static boolean takeFirstStartMark(Path dataDirectory) {
        Path mark = dataDirectory.resolve(FIRST_START_FILE);
        try {
            return Files.deleteIfExists(mark);
        } catch (IOException e) {
            throw new CannotStartException("The file " + mark + " cannot be deleted: " + FileErrors.describe(e) + ".");
        }
    }
}
