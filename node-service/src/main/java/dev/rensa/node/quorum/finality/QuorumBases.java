package dev.rensa.node.quorum.finality;

import dev.rensa.node.chain.BaseRules;
import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.Seal;
import dev.rensa.protocol.quorum.TrustedBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Lets the chain of a quorum network begin at a sealed checkpoint. */
public final class QuorumBases implements BaseRules {

    /** Of old blocks, one in so many keeps its certificate. A receipt then has up to so many headers of 160 bytes. */
    static final int CERTIFICATE_DISTANCE = 16;

    private final Genesis genesis;
    private final BlockHash network;
    private final VotingConsensus consensus;
    private final FinalityRows rows;
    private final OldHeaderPages pages;

    QuorumBases(Genesis genesis, BlockHash network, VotingConsensus consensus, FinalityRows rows) {
        this.genesis = genesis;
        this.network = network;
        this.consensus = consensus;
        this.rows = rows;
        this.pages = new OldHeaderPages(genesis, consensus, rows);
    }

    @Override
    public boolean isSeal(BlockHeader header) {
        return Seal.isIn(header, genesis.checkpointInterval());
    }

    @Override
    public Optional<byte[]> prove(ChainView chain, long checkpoint, long trustedHeight) {
        return prove(chain, checkpoint, trustedHeight, trustedHeight);
    }

    @Override
    public Optional<byte[]> proveState(ChainView chain, long height) {
        return prove(chain, chain.newestCommitted(height), height, consensus.trustedHeight());
    }

    /** The proof has the way to {@code wayHeight} if that block is not above the checkpoint, and this node has it. */
    private Optional<byte[]> prove(ChainView chain, long checkpoint, long trustedHeight, long wayHeight) {
        if (checkpoint <= 0 || trustedHeight > chain.head().height()) {
            return Optional.empty();
        }
        boolean isAbove = trustedHeight > checkpoint;
        Optional<SealedHeaders> base = sealed(
                chain,
                checkpoint,
                block -> isAbove
                        ? block.header().height() == trustedHeight
                        : rows.certificate(block.hash()).isPresent());
        boolean needsWay = trustedHeight > 0 && !isAbove;
        Optional<SealedHeaders> way = base.isPresent() && wayHeight > 0 && wayHeight <= checkpoint
                ? wayTo(chain, wayHeight)
                        .or(() -> rows.trusted().filter(it -> it.last().height() == wayHeight))
                : Optional.empty();
        Optional<Certificate> certificate = base.filter(_ -> !isAbove)
                .flatMap(it -> rows.certificate(it.last().hash()));
        if (base.isEmpty() || (needsWay && way.isEmpty()) || (!isAbove && certificate.isEmpty())) {
            return Optional.empty();
        }
        return rows.changesBelow(chain, consensus.epochs(), checkpoint)
                .map(changes -> new BaseProof(changes, base.get(), certificate, way).toBytes());
    }

    private long checkpointBefore(long height) {
        return (height - 1) / genesis.checkpointInterval() * genesis.checkpointInterval();
    }

    private Optional<SealedHeaders> wayTo(ChainView chain, long height) {
        return sealed(chain, checkpointBefore(height), block -> block.header().height() == height);
    }

    /** The headers from a checkpoint to the first later one that passes a test; empty without a seal. */
    private Optional<SealedHeaders> sealed(ChainView chain, long checkpoint, Predicate<BlockEntry> isLast) {
        List<BlockHeader> headers = new ArrayList<>();
        while (headers.size() < SealedHeaders.MAX_HEADERS) {
            Optional<BlockEntry> next =
                    chain.canonicalHash(checkpoint + headers.size()).flatMap(chain::find);
            if (next.isEmpty()
                    || (headers.size() == 1
                            && checkpoint > 0
                            && !hasSealOf(next.get().header(), rows.ballots(checkpoint)))) {
                break;
            }
            headers.add(next.get().header());
            if (headers.size() > 1 && isLast.test(next.get())) {
                return Optional.of(new SealedHeaders(rows.ballots(checkpoint), headers));
            }
        }
        return Optional.empty();
    }

    /** Whether a header of this chain seals these ballots. An earlier release may have stored it without them. */
    boolean hasSealOf(BlockHeader header, Map<PublicKey, PublicKey> ballots) {
        return isSeal(header) && header.stateRoot().equals(consensus.epochs().sealAt(header.height(), ballots));
    }

    @Override
    public Optional<byte[]> packOldHeaders(ChainView chain, long top) {
        return pages.pack(chain, top);
    }

    @Override
    public Optional<OldHeaders> verifyOldHeaders(byte[] page, BlockHash top) {
        return pages.verify(page, top);
    }

    @Override
    public Optional<ProvenBase> verify(byte[] proof) {
        return Optional.of(BaseProof.verified(proof, genesis, network))
                .filter(it -> it.leadsTo(consensus.trustedBlock()))
                .map(this::accept);
    }

    /** Takes a proof that the caller has checked against a block that it trusts. */
    public ProvenBase accept(BaseProof proof) {
        EpochState state = proof.state(genesis);
        Epochs epochs = proof.epochs(genesis);
        return new ProvenBase() {
            @Override
            public BlockHeader header() {
                return proof.checkpoint();
            }

            @Override
            public boolean isValidator(PublicKey key) {
                return state.validators().contains(key);
            }

            @Override
            public boolean canFollowTip() {
                // Otherwise former validators, or the history that a restore has given up, could move a running node.
                List<Epochs.End> known = consensus.epochs().ends();
                return state.tipSlot() > consensus.state().tipSlot()
                        && known.size() <= epochs.ends().size()
                        && known.equals(epochs.ends().subList(0, known.size()));
            }

            @Override
            public boolean followsUnknownRestore(long tipHeight) {
                return consensus.trustedHeight() < tipHeight
                        && TrustedBlock.isRestoreBetween(
                                consensus.state().tipSlot(), state.tipSlot(), header().height() - tipHeight);
            }

            @Override
            public Runnable stage(StorageBatch batch, boolean isNewTip) {
                proof.stage(batch);
                return isNewTip ? consensus.stageJump(state, epochs, batch) : () -> {};
            }
        };
    }

    @Override
    public void keepProofs(ChainView chain, long base, StorageBatch batch) {
        for (Epochs.End end : consensus.epochs().endsBelow(base)) {
            chain.canonicalHash(end.height())
                    .flatMap(chain::find)
                    .ifPresent(block -> FinalityRows.stageEnd(block.header(), batch));
        }
        consensus
                .trustedBlock()
                .filter(block -> block.height() > 0 && checkpointBefore(block.height()) < base)
                .flatMap(block -> wayTo(chain, block.height()))
                .ifPresent(way -> FinalityRows.stageTrusted(way, batch));
    }

    @Override
    public void thinOut(ChainView chain, BlockEntry block, StorageBatch batch) {
        long height = block.header().height();
        long kept = Math.ceilDiv(height, CERTIFICATE_DISTANCE) * CERTIFICATE_DISTANCE;
        // A node that has caught up has only one certificate for each page of headers.
        if (height != kept
                && !Proposal.of(block.header()).endsEpoch()
                && chain.canonicalHash(kept).flatMap(rows::certificate).isPresent()) {
            rows.dropCertificate(block.hash(), batch);
        }
    }

    @Override
    public void forget(BlockEntry block, StorageBatch batch) {
        if (!Proposal.of(block.header()).endsEpoch()) {
            rows.dropCertificate(block.hash(), batch);
        }
        if (genesis.isCheckpoint(block.header().height())) {
            rows.dropBallots(block.header().height(), batch);
        }
    }
}
