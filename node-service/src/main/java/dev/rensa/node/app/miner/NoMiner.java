package dev.rensa.node.app.miner;

import dev.rensa.node.api.Miner;
import dev.rensa.node.mining.MiningMode;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Answers commands to the miner on a quorum network, where nothing is mined.
 *
 * @param account the account that receives subsidy and fees of this node's blocks
 */
public record NoMiner(PublicKey account) implements Miner {

    @Override
    public Status status() {
        return new Status(MiningMode.MANUAL, false, 0, 0, account, 0);
    }

    @Override
    public void start() {
        throw refusal();
    }

    /** {@inheritDoc} Does nothing, because there is no miner. */
    @Override
    public void stop() {}

    @Override
    public void rest(Duration time) {}

    @Override
    public CompletionStage<List<Block>> mine(Optional<PublicKey> requestedAccount, int count) {
        return CompletableFuture.failedFuture(refusal());
    }

    private static ProblemException refusal() {
        return new ProblemException(
                RejectionReason.NOT_MINING_MODE,
                "the validators of this network make its blocks; submit a transaction, and it is final within seconds");
    }
}
