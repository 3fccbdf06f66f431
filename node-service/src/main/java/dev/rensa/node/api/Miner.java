package dev.rensa.node.api;

import dev.rensa.node.mining.MiningMode;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.http.ProblemException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The miner's interface for the API. */
public interface Miner {

    Status status();

    /**
     * Starts automatic mining.
     *
     * @throws ProblemException if its mode is manual
     */
    void start();

    /** Stops mining until it is started again. Does nothing if it is not running. */
    void stop();

    /** Pauses the miner for a time if it is running or already in a timed pause. Otherwise does nothing. */
    void rest(Duration time);

    /**
     * Mines blocks at once, without regard to mode and cap, one request after another.
     *
     * @param account receives subsidy and fees; the configured one when empty
     * @param count at least 1
     * @return the blocks, all of them connected; fails with a {@link ProblemException}
     */
    CompletionStage<List<Block>> mine(Optional<PublicKey> account, int count);

    /**
     * The state of the miner.
     *
     * @param hashesPerSecond over the last seconds
     * @param blocksFound since the start
     */
    record Status(
            MiningMode mode,
            boolean running,
            double hashesPerSecond,
            long maxHashesPerSecond,
            PublicKey account,
            long blocksFound) {}
}
