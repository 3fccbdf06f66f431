package dev.rensa.node.quorum.finality;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.protocol.api.route.QuorumApi;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.merkle.MerkleTree;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.TrustedBlock;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.receipt.Receipt;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/** Determines from the chain and its certificates how blocks became final. From any thread. */
public final class FinalityReader {

    /** Maximum number of skipped leaders to list. After a long stall, two blocks may be thousands of slots apart. */
    private static final int MAX_MISSED = 100;

    /** Maximum distance to the next certificate: the number of headers in one peer response. */
    private static final int MAX_HEADERS = QuorumApi.MAX_CERTIFIED_BLOCKS;

    /** More blocks than the most validators need to propose one each. */
    private static final int RECENT_BLOCKS = 100;

    private final ChainView chain;
    private final VotingConsensus consensus;

    public FinalityReader(ChainView chain, VotingConsensus consensus) {
        this.chain = chain;
        this.consensus = consensus;
    }

    /** How a block became final; empty for block 0. */
    public Optional<Finality> of(BlockEntry block) {
        BlockHeader header = block.header();
        if (header.height() == 0) {
            return Optional.empty();
        }
        Epochs epochs = consensus.epochs();
        Validators validators = epochs.validatorsAt(header.height());
        Optional<Certificate> certificate = consensus.certificate(block.hash());
        long slot = Proposal.of(header).slot();
        long before = slotBeforeFirstTurn(header);
        return Optional.of(new Finality(
                validators.leader(slot),
                slot,
                certificate.map(proof -> proof.statement().slot()).orElse(slot),
                epochs.endsBelow(header.height()).size(),
                certificate
                        .map(proof -> proof.votes(validators).stream()
                                .map(Vote::validator)
                                .toList())
                        .orElse(List.of()),
                LongStream.range(before + 1, slot)
                        .limit(TrustedBlock.isRestoreBetween(before, slot) ? 0 : MAX_MISSED)
                        .mapToObj(validators::leader)
                        .toList()));
    }

    /** The certificates that this node has for one page of blocks from a height on, by ascending height. */
    public List<Certificate> certificates(long from) {
        return LongStream.range(0, Math.min(MAX_HEADERS, chain.head().height() - from + 1))
                .mapToObj(offset -> chain.canonicalHash(from + offset).flatMap(consensus::certificate))
                .flatMap(Optional::stream)
                .toList();
    }

    /**
     * Leaders could propose on the parent after this slot. An opening slot is always skipped, and validators that start
     * with empty stores also skip the second slot of a network.
     */
    private long slotBeforeFirstTurn(BlockHeader header) {
        if (header.height() == 1) {
            return 2;
        }
        Optional<Long> proposed = chain.find(header.parent())
                .map(parent -> Proposal.of(parent.header()).slot());
        Optional<Long> before = consensus.epochs().isEnd(header.height() - 1)
                ? proposed.map(slot -> slot + 1)
                : consensus
                        .certificate(header.parent())
                        .map(proof -> proof.statement().slot())
                        .or(() -> proposed);
        return before.orElse(Proposal.of(header).slot() - 1);
    }

    /**
     * How a validator took part in the newest blocks of its epoch.
     *
     * @param voted the number of blocks for which its vote was part of the first quorum
     */
    public record Participation(long proposed, long missed, long voted) {

        static final Participation NONE = new Participation(0, 0, 0);

        private Participation plus(Participation other) {
            return new Participation(proposed + other.proposed, missed + other.missed, voted + other.voted);
        }
    }

    /**
     * Participation in the newest blocks.
     *
     * @param blocks that were counted
     * @param lastSigns whether a validator proposed or voted in the newest block that names it, or missed its turn
     */
    public record Attendances(
            int blocks, Map<PublicKey, Participation> byValidator, Map<PublicKey, Boolean> lastSigns) {

        public Participation of(PublicKey validator) {
            return byValidator.getOrDefault(validator, Participation.NONE);
        }
    }

    /** Counts the newest blocks of the present epoch. */
    public Attendances newest(int most) {
        Map<PublicKey, Participation> counts = new HashMap<>();
        Map<PublicKey, Boolean> lastSigns = new HashMap<>();
        int blocks = 0;
        List<Epochs.End> ends = consensus.epochs().ends();
        long begin = ends.isEmpty() ? 1 : ends.getLast().height() + 1;
        for (long height = chain.head().height(); height >= begin && blocks < most; height--) {
            Optional<Finality> finality =
                    chain.canonicalHash(height).flatMap(chain::find).flatMap(this::of);
            if (finality.isEmpty()) {
                break;
            }
            Finality decision = finality.get();
            counts.merge(decision.proposer(), new Participation(1, 0, 0), Participation::plus);
            decision.missed().forEach(key -> counts.merge(key, new Participation(0, 1, 0), Participation::plus));
            decision.voters().forEach(key -> counts.merge(key, new Participation(0, 0, 1), Participation::plus));
            lastSigns.putIfAbsent(decision.proposer(), true);
            decision.voters().forEach(key -> lastSigns.putIfAbsent(key, true));
            decision.missed().forEach(key -> lastSigns.putIfAbsent(key, false));
            blocks++;
        }
        return new Attendances(blocks, Map.copyOf(counts), Map.copyOf(lastSigns));
    }

    /** The validator that the last change has added, unless one of the newest blocks shows that it takes part. */
    public Optional<PublicKey> newcomerWithoutVotes() {
        List<Epochs.End> ends = consensus.epochs().ends();
        return Optional.ofNullable(ends.isEmpty() ? null : ends.getLast().key())
                .filter(consensus.state().validators()::contains)
                .filter(key -> {
                    Participation part = newest(RECENT_BLOCKS).of(key);
                    return part.proposed() + part.voted() == 0;
                });
    }

    /**
     * Proof that a mined transaction is final; empty while this node lacks a certificate for its block and those after it.
     *
     * @param index position of the transaction in the block
     */
    public Optional<Receipt> receipt(Block block, int index) {
        List<BlockHeader> headers = new ArrayList<>();
        headers.add(block.header());
        BlockHash last = block.hash();
        Optional<Certificate> certificate = consensus.certificate(last);
        while (certificate.isEmpty() && headers.size() < MAX_HEADERS) {
            Optional<BlockEntry> next =
                    chain.canonicalHash(headers.getLast().height() + 1).flatMap(chain::find);
            if (next.isEmpty()) {
                return Optional.empty();
            }
            headers.add(next.get().header());
            last = next.get().hash();
            certificate = consensus.certificate(last);
        }
        List<Transaction> transactions = block.transactions();
        List<AssetId> assets = Receipt.assetsOf(transactions.get(index));
        List<AssetDefinition> definitions = assets.stream()
                .flatMap(id -> chain.asset(id).stream())
                .map(AssetState::definition)
                .toList();
        if (definitions.size() < assets.size()) {
            // An asset is never deleted, so the state is being imported.
            return Optional.empty();
        }
        return certificate.flatMap(proof -> consensus
                .rows()
                .changesBelow(chain, consensus.epochs(), block.height())
                .map(changes -> new Receipt(
                        chain.networkHash(),
                        transactions.get(index),
                        MerkleTree.prove(
                                        transactions.stream()
                                                .map(Transaction::id)
                                                .toList(),
                                        index)
                                .sides(),
                        headers,
                        proof,
                        changes,
                        definitions)));
    }
}
