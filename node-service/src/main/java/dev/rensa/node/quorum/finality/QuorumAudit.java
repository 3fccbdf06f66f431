package dev.rensa.node.quorum.finality;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.Consensus;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.verdict.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Verifies the certificates of a stored chain from its oldest header, like a synchronising node. */
public final class QuorumAudit {

    private static final int PAGE_HEADERS = 2_000;

    /** The header rules without certificate checks, for code that reads already verified headers. */
    public static final Consensus CHECKED = new FinalHeaderRules() {
        @Override
        public Optional<Rejection> admit(List<BlockHeader> headers, StorageBatch batch) {
            return Optional.empty();
        }

        @Override
        public void admitted() {}
    };

    private QuorumAudit() {}

    /**
     * Checks every header of the chain.
     *
     * @param storage where its certificates are
     * @throws StorageException if one is not proven to be final
     */
    public static void run(Genesis genesis, ChainView chain, ChainStorage storage) {
        if (chain.awaitsState()) {
            return;
        }
        VotingConsensus stored = new VotingConsensus(genesis, chain.networkHash(), storage);
        try (ChainStorage memory = new InMemoryStorage()) {
            VotingConsensus rebuilt = new VotingConsensus(genesis, chain.networkHash(), memory);
            if (chain.lowestHeight() > 0) {
                beginAtBase(chain, stored, rebuilt);
            }
            long height = chain.lowestHeight() + 1;
            while (height <= chain.head().height()) {
                List<BlockHeader> page = stored.provenPart(headers(chain, height));
                if (page.isEmpty()) {
                    throw new StorageException("no certificate proves block " + height);
                }
                rebuilt.offer(stored.certificatesFor(page));
                StorageBatch batch = new StorageBatch();
                rebuilt.admit(page, batch).ifPresent(rejection -> {
                    throw new StorageException(rejection.detail());
                });
                memory.commit(batch);
                rebuilt.admitted();
                height += page.size();
            }
        }
    }

    private static void beginAtBase(ChainView chain, VotingConsensus stored, VotingConsensus rebuilt) {
        try {
            stored.bases()
                    .prove(chain, chain.lowestHeight(), 0)
                    .flatMap(rebuilt.bases()::verify)
                    .orElseThrow(() -> new StorageException("no certificate proves block " + chain.lowestHeight()))
                    .stage(new StorageBatch(), true)
                    .run();
        } catch (MalformedException e) {
            throw new StorageException(e.rejection().detail(), e);
        }
    }

    private static List<BlockHeader> headers(ChainView chain, long from) {
        List<BlockHeader> headers = new ArrayList<>();
        for (long height = from; height <= chain.head().height() && headers.size() < PAGE_HEADERS; height++) {
            chain.canonicalHash(height)
                    .flatMap(chain::find)
                    .map(BlockEntry::header)
                    .ifPresent(headers::add);
        }
        return headers;
    }
}
