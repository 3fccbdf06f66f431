package dev.rensa.node.app;

import dev.rensa.node.app.settings.CannotStartException;
import dev.rensa.node.app.settings.NodeConfig;
import dev.rensa.node.app.thread.BackgroundThread;
import dev.rensa.node.app.thread.WriterThread;
import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.Consensus;
import dev.rensa.node.chain.ProofOfWork;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.node.store.RocksStorage;
import dev.rensa.protocol.genesis.Genesis;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/** The chain of a running node, with its storage and the thread that computes its state roots. */
final class OpenedChain implements AutoCloseable {

    final RocksStorage storage;
    final Chain chain;

    /** Empty on a network that mines. */
    final Optional<VotingConsensus> consensus;

    private final BackgroundThread stateWork;

    /**
     * Opens the chain in the data directory.
     *
     * @throws CannotStartException with a message for the operator
     */
    OpenedChain(NodeConfig config, Genesis genesis, WriterThread writer) {
        this.stateWork = new BackgroundThread("rensa-state", writer);
        try {
            this.storage = RocksStorage.open(directory(config));
            this.consensus = genesis.quorum().map(_ -> new VotingConsensus(genesis, genesis.networkHash(), storage));
            Consensus rules = consensus.isPresent() ? consensus.get() : new ProofOfWork(genesis);
            this.chain = Chain.open(genesis, storage, config.maxReorgDepth(), stateWork, rules);
        } catch (StorageException e) {
            throw new CannotStartException("The chain cannot be opened (rensa.data-dir): " + e.getMessage(), e);
        }
        QuorumStart.trust(config.trustedBlock(), consensus, chain, Instant.now());
    }

    static Path directory(NodeConfig config) {
        return config.dataDir().resolve("chain");
    }

    /** The writer must have ended. */
    @Override
    public void close() {
        stateWork.close();
        storage.close();
    }
}
