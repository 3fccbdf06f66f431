package dev.rensa.node.app;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.quorum.TrustedBlock;
import dev.rensa.node.quorum.VotingConsensus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Applies what the operator tells a node of a quorum network before it starts. */
final class QuorumStart {

    /** A file in the data directory. It says that the node's key has never voted on this network. */
    static final String FIRST_START_FILE = "first-start";

    private QuorumStart() {}

    /**
     * Lets the node accept only chains with the trusted block.
     *
     * @param setting {@code rensa.trusted-block}
     * @throws CannotStartException if the setting is wrong, or the stored chain has another block
     */
    static void trust(String setting, Optional<VotingConsensus> consensus, ChainView chain) {
        TrustedBlock trusted = TrustedBlock.parse(setting)
                .orElseThrow(() -> new CannotStartException(
                        "rensa.trusted-block must be a block's height and hash with a colon between them."));
        if (chain.bestAt(trusted.height())
                .filter(stored -> trusted.excludes(trusted.height(), stored.hash()))
                .isPresent()) {
            throw new CannotStartException("This node has another block at height " + trusted.height()
                    + " than rensa.trusted-block names. Correct the setting, or delete the node's chain.");
        }
        consensus
                .orElseThrow(() -> new CannotStartException(
                        "rensa.trusted-block is only for quorum networks. Remove the setting."))
                .trust(trusted);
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
            throw new CannotStartException("The file " + mark + " cannot be deleted: " + e);
        }
    }
}
