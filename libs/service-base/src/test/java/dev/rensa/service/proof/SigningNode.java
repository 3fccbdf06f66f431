package dev.rensa.service.proof;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.FeesView;
import dev.rensa.protocol.api.MiningView;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.genesis.Retargeting;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import dev.rensa.protocol.receipt.Receipt;
import dev.rensa.protocol.work.CompactTarget;
import dev.rensa.service.node.BelowBaseException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.service.node.ProofSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A node whose empty blocks a test makes, with real certificates or real work. */
final class SigningNode implements ProofSource {

    private static final CompactTarget EASY = CompactTarget.of(0x207fffff);

    final Genesis genesis;
    final List<BlockHeader> chain = new ArrayList<>();
    final NavigableMap<Long, Certificate> certificates = new TreeMap<>();
    Validators validators = new Validators(List.of(key(1).publicKey()));
    long epoch;
    long slot;
    long base;

    /** Whether it sends a certificate with its blocks. */
    boolean sendsCertifiedPages;

    SigningNode(String network, boolean votes) {
        CompactTarget target = votes ? QuorumRules.TARGET : EASY;
        genesis = new Genesis(
                network,
                "rns",
                "RNS",
                1_767_225_600_000L,
                target,
                target,
                Retargeting.NONE,
                500,
                600_000,
                Amount.ZERO,
                1_000_000,
                1_000,
                4_194_304,
                Amount.ZERO,
                List.of(),
                votes ? Optional.of(new QuorumRules(validators, 60_000)) : Optional.empty());
        chain.add(genesis.block0().header());
    }

    static PrivateKey key(int number) {
        return PrivateKey.of(HexFormat.of().parseHex("%064x".formatted(number)));
    }

    /** Adds blocks, of which only the last keeps its certificate. */
    SigningNode grow(int count) {
        for (int i = 0; i < count; i++) {
            BlockHeader header = next(Hash.ZERO);
            while (genesis.quorum().isEmpty() && !EASY.isMetBy(header.hash())) {
                header = header.withNonce(header.nonce() + 1);
            }
            chain.add(header);
        }
        return certify();
    }

    /** Adds or removes a validator. */
    SigningNode change(int number) {
        chain.add(next(Hash.of(key(number).publicKey().toBytes())));
        certify();
        validators = validators.changedBy(key(number).publicKey());
        epoch++;
        return this;
    }

    /** Goes back to a block of the first epoch, and on to much later slots. */
    SigningNode restore(int height) {
        chain.subList(height + 1, chain.size()).clear();
        certificates.tailMap((long) height, false).clear();
        slot = 1_000_000_000;
        return withFirstValidators();
    }

    SigningNode withFirstValidators() {
        validators = genesis.quorum().orElseThrow().validators();
        epoch = 0;
        return this;
    }

    BlockHeader next(Hash change) {
        return new BlockHeader(
                chain.size(),
                chain.getLast().hash(),
                Block.transactionsRoot(List.of()),
                change,
                chain.getLast().timestampMillis() + 500,
                genesis.initialTarget(),
                PublicKey.ZERO,
                new Proposal(++slot, !change.isZero()).toNonce());
    }

    private SigningNode certify() {
        BlockHeader tip = chain.getLast();
        VoteStatement statement = new VoteStatement(validators.epochId(epoch), slot, VoteKind.FINALIZE, tip.hash());
        List<Vote> votes = IntStream.rangeClosed(1, 4)
                .mapToObj(SigningNode::key)
                .filter(key -> validators.contains(key.publicKey()))
                .map(key -> Vote.sign(statement, genesis.networkHash(), key))
                .toList();
        certificates.put(tip.height(), Certificate.of(votes, validators));
        return this;
    }

    List<Block> blocks(long from, int limit) {
        return headers(from, limit).stream().map(it -> new Block(it, List.of())).toList();
    }

    @Override
    public Optional<CertifiedPage> certifiedBlocks(long from, int limit) {
        return Optional.of(
                        new CertifiedPage(Optional.ofNullable(certificates.get(from + limit - 1)), blocks(from, limit)))
                .filter(_ -> sendsCertifiedPages);
    }

    @Override
    public List<BlockHeader> headers(long from, int limit) {
        requireKept(from);
        return chain.stream().skip(from).limit(limit).toList();
    }

    @Override
    public List<Certificate> certificates(long from) {
        requireKept(from);
        return List.copyOf(certificates.subMap(from, from + HeaderProof.PAGE).values());
    }

    @Override
    public List<Receipt.Change> oldChanges() {
        return chain.stream()
                .limit(base)
                .filter(header -> Proposal.of(header).endsEpoch())
                .map(header -> new Receipt.Change(header, Objects.requireNonNull(certificates.get(header.height()))))
                .toList();
    }

    @Override
    public Optional<BlockHash> hashAt(long height) {
        return headers(height, 1).stream().findFirst().map(BlockHeader::hash);
    }

    @Override
    public Genesis genesis() {
        return genesis;
    }

    /** It claims far more work than it has. */
    @Override
    public StatusView status() {
        return new StatusView(
                "",
                "",
                "",
                "",
                genesis.networkHash().toHex(),
                "",
                "",
                "",
                false,
                false,
                chain.getLast().height(),
                chain.getLast().hash().toHex(),
                0,
                "999999999",
                true,
                new StatusView.SyncView("synced", 0, 0, 0, 0L),
                new StatusView.SnapshotView("none", base, 0, 0),
                0,
                0,
                0,
                new MiningView("manual", false, 0, 0, "", 0),
                0,
                0,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    @Override
    public AccountView account(String address) {
        throw new NodeUnavailableException("it keeps no accounts");
    }

    @Override
    public FeesView fees() {
        throw new NodeUnavailableException("it has no mempool");
    }

    private void requireKept(long height) {
        if (height > 0 && height < base) {
            throw new BelowBaseException("it has deleted block " + height);
        }
    }
}
