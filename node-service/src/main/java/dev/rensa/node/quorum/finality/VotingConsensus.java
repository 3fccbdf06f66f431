package dev.rensa.node.quorum.finality;

import dev.rensa.node.chain.BaseRules;
import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.Seal;
import dev.rensa.protocol.quorum.TrustedBlock;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * R-Q3: accepts headers that a quorum of validators has finalized, and no others. The chain of such a network therefore
 * has no forks. The certificates must be {@link #offer offered} before the headers. Readers may call {@link #state} and
 * {@link #certificate} from any thread.
 *
 * <p>Example: a peer sends the headers 11 to 20, and header 14 adds a validator.
 *
 * <ol>
 *   <li>The peer's certificates for 14 and 20 are offered.
 *   <li>{@link #admit} follows the ballots from header to header. It verifies the certificate of 14 against the old
 *       validators, and that of 20 against the new ones. The other headers need none.
 *   <li>It adds the certificates and the new {@link EpochState} to the chain's batch.
 *   <li>Once the batch is stored, {@link #admitted} makes that state the present one.
 * </ol>
 */
public final class VotingConsensus extends FinalHeaderRules {

    /** Most certificates for one response with headers. They fit into one message, also with the most validators. */
    public static final int MAX_PROOFS = 128;

    private static final byte[] STATE_KEY = "quorum-state".getBytes(StandardCharsets.US_ASCII);

    private static final byte[] EPOCHS_KEY = "quorum-epochs".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] RESTORE_KEY = "quorum-restore".getBytes(StandardCharsets.US_ASCII);

    /** How long after a restore an empty volume is taken for a part of that restore, and not for a new loss. */
    private static final Duration RESTORE_TIME = Duration.ofHours(1);

    private final Genesis genesis;
    private final BlockHash networkHash;
    private final ChainStorage storage;
    private final FinalityRows rows;
    private final QuorumBases bases;
    private volatile EpochState state;
    private EpochState next;
    private volatile Epochs epochs;
    private Epochs nextEpochs;

    private volatile Optional<TrustedBlock> trusted = Optional.empty();
    private boolean isRestoreOver;

    /** By block; replaced with each offer. */
    private Map<BlockHash, Certificate> offered = Map.of();

    private @Nullable Certificate counted;

    /**
     * Reads where the stored headers end, or begins with the validators of the genesis.
     *
     * @param genesis a genesis with validators
     */
    public VotingConsensus(Genesis genesis, BlockHash networkHash, ChainStorage storage) {
        this.genesis = genesis;
        this.networkHash = networkHash;
        this.storage = storage;
        this.rows = new FinalityRows(storage);
        this.bases = new QuorumBases(genesis, networkHash, this, rows);
        Validators first = genesis.quorum().orElseThrow().validators();
        byte[] stored = storage.get(Column.META, STATE_KEY);
        this.state =
                stored == null ? EpochState.begin(networkHash, first) : ByteReader.decodeAll(stored, EpochState::read);
        this.next = state;
        byte[] ends = storage.get(Column.META, EPOCHS_KEY);
        this.epochs = ends == null ? new Epochs(first, List.of()) : Epochs.of(first, ends);
        this.nextEpochs = epochs;
    }

    /**
     * Accepts only a chain with this block from now on. No header is stored before it is known to lead there. Call it
     * before the node votes.
     */
    public void trust(TrustedBlock block) {
        trusted = Optional.of(block);
        EpochState resumed = resumed(state);
        if (!resumed.equals(state)) {
            storage.commit(new StorageBatch().put(Column.META, STATE_KEY, resumed.toBytes()));
            state = resumed;
        }
    }

    /** The same for a node that starts at this time. The value of a restore stays set, so its permission must lapse. */
    public void trust(TrustedBlock block, Instant start) {
        trust(block);
        isRestoreOver = isLate(block, start) && !Arrays.equals(storage.get(Column.META, RESTORE_KEY), markOf(block));
    }

    /**
     * The same for a store that a restore began to build at this time. If that was in time, the store will have every vote of its node since the
     * restore. A later run may repeat the value of a ledger that has gone on.
     */
    public void restore(TrustedBlock block, Instant start) {
        trust(block);
        if (!isLate(block, start)) {
            storage.commit(new StorageBatch().put(Column.META, RESTORE_KEY, markOf(block)));
        }
    }

    private static boolean isLate(TrustedBlock restore, Instant start) {
        return start.isAfter(restore.restoreTime().plus(RESTORE_TIME));
    }

    private static byte[] markOf(TrustedBlock restore) {
        return restore.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** Writes the validators after the newest final header, and all their changes. */
    public ByteWriter save(ByteWriter writer) {
        byte[] ends = epochs.toBytes();
        return writer.writeBytes(state.toBytes()).writeU31(ends.length).writeBytes(ends);
    }

    /** Continues from what {@link #save} wrote. Only for a reader of headers that stores none. */
    public void resume(ByteReader saved) {
        state = EpochState.read(saved);
        epochs = Epochs.of(genesis.quorum().orElseThrow().validators(), saved.readBytes(saved.readU31()));
    }

    /** Adds the state after a checkpoint above the newest header. The result is to be run once the batch is stored. */
    Runnable stageJump(EpochState reached, Epochs all, StorageBatch batch) {
        EpochState resumed = resumed(reached);
        batch.put(Column.META, STATE_KEY, resumed.toBytes()).put(Column.META, EPOCHS_KEY, all.toBytes());
        return () -> {
            epochs = all;
            state = resumed;
        };
    }

    public QuorumBases bases() {
        return bases;
    }

    @Override
    public Optional<BaseRules> baseRules() {
        return Optional.of(bases);
    }

    FinalityRows rows() {
        return rows;
    }

    public Optional<TrustedBlock> trustedBlock() {
        return trusted;
    }

    /** Whether the ledger was restored up to this block. */
    public boolean isRestoredAt(BlockHash block) {
        return trusted.filter(it -> it.slot() > 0 && it.hash().equals(block)).isPresent();
    }

    /** Whether the ledger was restored up to this block, and this node can assume that it has lost no vote since. */
    public boolean beginsAgainAt(BlockHash block) {
        return isRestoredAt(block) && !isRestoreOver;
    }

    /** Whether an opening slot follows a block: block 0, the end of an epoch, or the last block of a restore. */
    public boolean opensAfter(long height, BlockHash block) {
        return height == 0 || epochs.isEnd(height) || isRestoredAt(block);
    }

    /** Whether a key begins as a validator after a block, so that an empty store is to be expected. */
    public boolean isNewValidatorAt(long height, BlockHash block, PublicKey key) {
        return height == 0 || beginsAgainAt(block) || epochs.ends().contains(new Epochs.End(height, key));
    }

    /** Ends all slots of the lost history, if the ledger was restored up to the block of this state. */
    private EpochState resumed(EpochState reached) {
        return isRestoredAt(reached.tip())
                ? reached.finalizedIn(
                        Math.max(reached.tipSlot(), trusted.orElseThrow().slot()))
                : reached;
    }

    @Override
    public long trustedHeight() {
        return trusted.map(TrustedBlock::height).orElse(0L);
    }

    @Override
    public Optional<Rejection> checkProof(BlockHeader header, BlockHash hash) {
        return trusted.filter(block -> block.excludes(header.height(), hash))
                .flatMap(block -> rejected("block " + block.height() + " is not the one in rensa.trusted-block"));
    }

    /** The validators after the newest final header. From any thread. */
    public EpochState state() {
        return state;
    }

    /** All changes of the validators. From any thread. */
    public Epochs epochs() {
        return epochs;
    }

    /** The proof that a block is final, if this node has it. From any thread. */
    public Optional<Certificate> certificate(BlockHash block) {
        return rows.certificate(block);
    }

    /**
     * The headers up to the last one with a stored certificate, limited so that their epoch ends fit into one message.
     */
    public List<BlockHeader> provenPart(List<BlockHeader> headers) {
        int end = 0;
        for (int proofs = 0; end < headers.size() && proofs < MAX_PROOFS; end++) {
            proofs += epochs.isEnd(headers.get(end).height()) ? 1 : 0;
        }
        while (end > 0 && certificate(headers.get(end - 1).hash()).isEmpty()) {
            end--;
        }
        return headers.subList(0, end);
    }

    /**
     * The certificates that a receiver needs to accept these headers: for the last header and for each that ends an
     * epoch.
     */
    public List<Certificate> certificatesFor(List<BlockHeader> headers) {
        List<Certificate> certificates = new ArrayList<>();
        for (int i = 0; i < headers.size(); i++) {
            BlockHeader header = headers.get(i);
            if (i == headers.size() - 1 || epochs.isEnd(header.height())) {
                certificate(header.hash()).ifPresent(certificates::add);
            }
        }
        return certificates;
    }

    /** Supplies certificates for the headers that are validated next. They are verified with the headers. */
    public void offer(Collection<Certificate> certificates) {
        Map<BlockHash, Certificate> byBlock = new HashMap<>();
        certificates.stream()
                .filter(certificate -> certificate.statement().kind() == VoteKind.FINALIZE)
                .forEach(certificate -> byBlock.put(certificate.statement().block(), certificate));
        offer(byBlock);
    }

    /** The same for one whose signatures this node has verified against the validators of the epoch that it names. */
    public void offerCounted(Certificate certificate) {
        counted = certificate;
        offer(List.of(certificate));
    }

    /** The same for finalize certificates by their blocks. The map is not copied. */
    public void offer(Map<BlockHash, Certificate> byBlock) {
        offered = byBlock;
    }

    /**
     * {@inheritDoc} A certificate covers all headers before it that have the same validators. So the last header needs one,
     * and each that ends an epoch.
     */
    @Override
    public Optional<Rejection> admit(List<BlockHeader> headers, StorageBatch batch) {
        return admit(state, epochs, headers, batch);
    }

    @Override
    public Position position() {
        return positionAt(state, epochs);
    }

    private Position positionAt(EpochState reached, Epochs ends) {
        return headers -> {
            Optional<Rejection> rejection = admit(reached, ends, headers, new StorageBatch());
            return new Step(rejection.isEmpty() ? positionAt(next, nextEpochs) : positionAt(reached, ends), rejection);
        };
    }

    private Optional<Rejection> admit(EpochState from, Epochs ends, List<BlockHeader> headers, StorageBatch batch) {
        EpochState reached = from;
        nextEpochs = ends;
        if (!headers.getFirst().parent().equals(reached.tip())) {
            return Optional.of(notFollowing(headers, reached));
        }
        for (int i = 0; i < headers.size(); i++) {
            BlockHeader header = headers.get(i);
            BlockHash hash = header.hash();
            Optional<Rejection> broken = check(reached, nextEpochs, header);
            if (broken.isPresent()) {
                return broken;
            }
            if (bases.isSeal(header)) {
                FinalityRows.stageBallots(header.height() - 1, reached.ballots(), batch);
            }
            EpochState after = after(reached, hash, header);
            Certificate certificate = offered.get(hash);
            if (certificate != null) {
                Optional<Rejection> wrong = verify(certificate, reached.validators(), reached.epoch(), header);
                if (wrong.isPresent()) {
                    return wrong;
                }
                // Nodes may hold certificates of different slots, but all must begin an epoch in the same one.
                if (after.epoch() == reached.epoch()) {
                    after = after.finalizedIn(certificate.statement().slot());
                }
                FinalityRows.stageCertificate(certificate, batch);
            } else if (i == headers.size() - 1 || after.epoch() > reached.epoch()) {
                return Optional.of(new Rejection(
                        RejectionReason.NOT_FINAL, "block " + hash + " arrived without a finality certificate"));
            }
            if (after.epoch() > reached.epoch()) {
                nextEpochs = nextEpochs.endedAt(header.height(), ballot(header));
                batch.put(Column.META, EPOCHS_KEY, nextEpochs.toBytes());
            }
            reached = resumed(after);
        }
        batch.put(Column.META, STATE_KEY, reached.toBytes());
        next = reached;
        return Optional.empty();
    }

    private Optional<Rejection> check(EpochState before, Epochs ends, BlockHeader header) {
        long slot = Proposal.of(header).slot();
        if (slot > before.tipSlot()) {
            return checkEpochFlag(before, ends, header);
        }
        // After a restore the peer is not to blame. It must stay connected, to learn of the restore.
        return isRestoredAt(before.tip())
                ? Optional.of(new Rejection(
                        RejectionReason.CONTRADICTS_FINAL_BLOCK,
                        "block " + header.hash() + " belongs to the history that was lost at the restore"))
                : rejected("block " + header.hash() + " is for slot " + slot + ", which has ended");
    }

    private EpochState after(EpochState state, BlockHash hash, BlockHeader header) {
        return hasBallot(header.version(), header.height())
                ? state.after(hash, header, ballot(header))
                : state.after(hash, header);
    }

    /** Whether a block has room for a ballot. A checkpoint has a state root there, and the next block may have a seal. */
    public boolean hasBallot(int rules, long height) {
        return !genesis.isCheckpoint(height) && !Seal.isAt(genesis.checkpointInterval(), rules, height);
    }

    /**
     * Completes the header of a block that follows the newest final one: its ballot or seal, and its nonce.
     *
     * @param ballot the validator to add or remove, or the zero key
     */
    public BlockHeader propose(BlockHeader draft, long slot, PublicKey ballot) {
        BlockHeader header = draft.withNonce(new Proposal(slot, false).toNonce());
        if (!genesis.isCheckpoint(header.height())) {
            header = header.withStateRoot(
                    bases.isSeal(header) ? epochs.sealAt(header.height(), state.ballots()) : Hash.of(ballot.toBytes()));
        }
        return header.withNonce(new Proposal(slot, endsEpoch(state, header)).toNonce());
    }

    /** R-Q1 and R-Q4: the validator-change flag and the seal of a header that follows the given state. */
    public Optional<Rejection> checkEpochFlag(EpochState before, Epochs ends, BlockHeader header) {
        // R-V6: later rules may seal other things.
        boolean hasKnownSeal = bases.isSeal(header) && RulesVersion.isKnown(header.version());
        if (hasKnownSeal && !header.stateRoot().equals(ends.sealAt(header.height(), before.ballots()))) {
            return rejected("block " + header.hash() + " has a wrong seal of the validators");
        }
        return Proposal.of(header).endsEpoch() == endsEpoch(before, header)
                ? Optional.empty()
                : rejected("block " + header.hash() + " has a wrong validator-change flag");
    }

    /** Whether the validators change with a header that follows a state. */
    public boolean endsEpoch(EpochState before, BlockHeader header) {
        return after(before, BlockHash.ZERO, header).epoch() > before.epoch();
    }

    /**
     * Two final blocks on one parent need more malicious validators than the network tolerates. Operators must resolve
     * this. The first certificate of the other branch is by the validators at the fork, who may be former ones.
     */
    private Rejection notFollowing(List<BlockHeader> headers, EpochState reached) {
        long height = headers.getFirst().height();
        boolean isProven = headers.stream()
                .filter(header -> offered.containsKey(header.hash()))
                .limit(1)
                .anyMatch(header ->
                        isSignedByValidatorsAt(height, Objects.requireNonNull(offered.get(header.hash())), header));
        return new Rejection(
                isProven ? RejectionReason.CONTRADICTS_FINAL_BLOCK : RejectionReason.INVALID_CERTIFICATE,
                "block " + headers.getFirst().hash() + " does not follow the newest final block " + reached.tip()
                        + (isProven ? ", and validators finalized both blocks" : ""));
    }

    /** Whether a header of another branch has the certificate of those who decided this chain's block at a height. */
    public boolean isSignedByValidatorsAt(long height, Certificate certificate, BlockHeader header) {
        Validators validators = epochs.validatorsAt(height);
        return verify(certificate, validators, epochs.endsBelow(height).size(), header)
                .isEmpty();
    }

    private Optional<Rejection> verify(Certificate certificate, Validators validators, long epoch, BlockHeader header) {
        boolean holds = certificate.statement().epoch().equals(validators.epochId(epoch))
                && certificate.statement().slot() >= Proposal.of(header).slot()
                && (certificate.equals(counted) || certificate.isValid(validators, networkHash));
        return holds
                ? Optional.empty()
                : rejected(
                        "the certificate for block " + header.hash() + " is not signed by a quorum of epoch " + epoch);
    }

    private static Optional<Rejection> rejected(String detail) {
        return Optional.of(new Rejection(RejectionReason.INVALID_CERTIFICATE, detail));
    }

    @Override
    public void admitted() {
        state = next;
        epochs = nextEpochs;
    }

    /**
     * The key that a block's leader wants to add or remove, or the zero key for none. Checkpoints have no room for it.
     */
    static PublicKey ballot(BlockHeader header) {
        return PublicKey.of(header.stateRoot().toBytes());
    }
}
