package dev.rensa.node.maintenance;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.HeaderOutcome;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.quorum.finality.BaseProof;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.TrustedBlock;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.verdict.Rejection;
import java.io.IOException;
import java.io.Serial;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Follows the headers of a backup from block 0 or a checkpoint, and checks them with the rules that a node applies to a peer's. */
final class ProvenHeaders {

    /** Headers that are checked together, if the last one has a certificate. */
    private static final int BATCH = 2_000;

    private final BlockHash network;
    private final Optional<TrustedBlock> trusted;
    private final VotingConsensus consensus;
    private final Function<List<BlockHeader>, Optional<Rejection>> admission;
    private final List<BlockHeader> waiting = new ArrayList<>();
    private final List<Certificate> certificates = new ArrayList<>();

    private final List<TrustedBlock> restores = new ArrayList<>();
    private BlockHeader last;
    private BlockHash lastHash;
    private boolean checksEveryCertificate;
    private boolean isLastCertificateOptional;

    /** The checkpoint at which it began, or 0. The first file may also have earlier blocks. */
    private final long baseHeight;

    /** Blocks do not continue the chain, or are not proven to be final. */
    static final class UnprovenException extends RuntimeException {
        @Serial
        private static final long serialVersionUID = 1L;

        UnprovenException(String why) {
            super(why);
        }

        String why() {
            return String.valueOf(getMessage());
        }
    }

    private ProvenHeaders(
            BlockHash network,
            BlockHeader first,
            Optional<TrustedBlock> trusted,
            VotingConsensus consensus,
            Function<List<BlockHeader>, Optional<Rejection>> admission) {
        this.network = network;
        this.trusted = trusted;
        this.consensus = consensus;
        this.admission = admission;
        this.last = first;
        this.lastHash = first.hash();
        this.baseHeight = first.height();
    }

    /** Stores nothing. It checks only the certificates that the proof needs, until {@link #checkEveryCertificate}. */
    static ProvenHeaders inMemory(Genesis genesis, Optional<TrustedBlock> trusted) {
        BlockHeader block0 = genesis.block0().header();
        VotingConsensus consensus = new VotingConsensus(genesis, block0.hash(), new InMemoryStorage());
        return new ProvenHeaders(block0.hash(), block0, trusted, consensus, headers -> {
            Optional<Rejection> refusal = consensus.admit(headers, new StorageBatch());
            if (refusal.isEmpty()) {
                consensus.admitted();
            }
            return refusal;
        });
    }

    /** The same, from the state with which a backup begins, if it has one. */
    static ProvenHeaders atOriginOf(BackupFolder folder, Genesis genesis, Optional<TrustedBlock> trusted)
            throws IOException {
        ProvenHeaders proven = inMemory(genesis, trusted);
        Optional<Path> origin = folder.origin();
        if (origin.isPresent()) {
            BaseProof proof = StateFile.open(origin.get(), genesis).proof();
            proven.consensus
                    .bases()
                    .accept(proof)
                    .stage(new StorageBatch(), true)
                    .run();
            proven.last = proof.checkpoint();
            proven.lastHash = proven.last.hash();
        }
        return proven;
    }

    /** The same, from where {@link #save} was called. */
    static ProvenHeaders resumed(Genesis genesis, Optional<TrustedBlock> trusted, ByteReader saved) {
        ProvenHeaders proven = inMemory(genesis, trusted);
        proven.consensus.resume(saved);
        proven.last = BlockHeader.read(saved);
        proven.lastHash = proven.last.hash();
        return proven;
    }

    /** Writes all that later headers depend on. All blocks so far must be proven. */
    ByteWriter save(ByteWriter writer) {
        return consensus.save(writer).writeBytes(last.toBytes());
    }

    /** Stores the headers and all certificates in a chain that has none above its head. */
    static ProvenHeaders into(Chain chain, VotingConsensus consensus, Optional<TrustedBlock> trusted, long nowMillis) {
        ProvenHeaders proven = new ProvenHeaders(
                chain.networkHash(),
                chain.head().header(),
                trusted,
                consensus,
                headers -> chain.acceptHeaders(headers, nowMillis) instanceof HeaderOutcome.Rejected rejected
                        ? Optional.of(rejected.rejection())
                        : Optional.empty());
        proven.checkEveryCertificate();
        return proven;
    }

    void checkEveryCertificate() {
        checksEveryCertificate = true;
    }

    /** Takes the next block. It counts as proven only after {@link #prove}. */
    void add(BackupFile.Entry entry) {
        BlockHeader header = entry.block().header();
        if (baseHeight > 0 && last.height() == baseHeight && header.height() <= baseHeight) {
            return;
        }
        if (header.height() != last.height() + 1 || !header.parent().equals(lastHash)) {
            throw new UnprovenException(
                    "block " + header.height() + " does not follow block " + last.height() + " (" + lastHash + ")");
        }
        trusted.ifPresent(block -> requireAllowedBy(block, header, entry.block().hash()));
        TrustedBlock.restoreBetween(last, header).ifPresent(restores::add);
        last = header;
        lastHash = entry.block().hash();
        entry.certificate().ifPresent(this::keep);
        waiting.add(header);
        if (entry.certificate().isPresent() && waiting.size() >= BATCH) {
            prove();
        }
    }

    /** Refuses a block of the folder that contradicts the trusted block. */
    static void requireAllowedBy(TrustedBlock trusted, BlockHeader header, BlockHash hash) {
        requireAllowedBy(trusted, header, hash, ResultCode.FAILED);
    }

    /** The lost history has valid certificates, and it continues the backup from which the ledger was restored. */
    private static void requireAllowedBy(TrustedBlock trusted, BlockHeader header, BlockHash hash, ResultCode code) {
        if (trusted.excludes(header.height(), hash) || trusted.abandons(header)) {
            String what = trusted.abandons(header) ? "the history that was lost at the restore" : "another history";
            throw new MaintenanceException(
                    code,
                    "According to rensa.trusted-block=" + trusted + ", block " + header.height() + " belongs to " + what
                            + ". If it comes from a node, use another node."
                            + " If the folder has it, see docs/reference/recovery.md."
                            + " To save or restore that history on purpose, use a folder of its own and run without"
                            + " this setting.");
        }
    }

    /** The same for a block that a node offers. Only this refusal has a code that blames the node. */
    void requireAllowedOffer(BlockHeader header, BlockHash hash) {
        trusted.ifPresent(block -> requireAllowedBy(
                block, header, hash, block.abandons(header) ? ResultCode.LOST_HISTORY : ResultCode.OTHER_HISTORY));
    }

    /** Blocks that end below the trusted block can belong to any history. */
    void requireTrustedBlockBy(long height, ResultCode otherwise) {
        trusted.filter(block -> height < block.height()).ifPresent(block -> {
            throw new MaintenanceException(
                    otherwise,
                    "The blocks end at height " + height + ", below rensa.trusted-block=" + block
                            + ", so they may belong to another history. Use another node or a newer backup. To use"
                            + " these blocks on purpose, run without this setting.");
        });
    }

    private void keep(Certificate certificate) {
        if (certificate.statement().kind() != VoteKind.FINALIZE
                || !certificate.statement().block().equals(lastHash)) {
            throw new UnprovenException("the certificate of block " + last.height() + " does not finalize it");
        }
        // A certificate also proves the earlier blocks of its epoch.
        if (isLastCertificateOptional) {
            certificates.removeLast();
        }
        certificates.add(certificate);
        isLastCertificateOptional =
                !checksEveryCertificate && !Proposal.of(last).endsEpoch();
    }

    /** Requires that all blocks so far are final. */
    void prove() {
        if (!waiting.isEmpty()) {
            consensus.offer(certificates);
            admission.apply(List.copyOf(waiting)).ifPresent(why -> {
                throw new UnprovenException(why.detail());
            });
            waiting.clear();
            certificates.clear();
            isLastCertificateOptional = false;
        }
    }

    BlockHash network() {
        return network;
    }

    BlockHeader last() {
        return last;
    }

    /** The restores among the blocks that it has taken, the oldest first. */
    List<TrustedBlock> restores() {
        return List.copyOf(restores);
    }

    /** Says where the backup ends. */
    String end() {
        return "The backup ends with block " + last.height() + " (" + lastHash.toHex() + ") of "
                + Instant.ofEpochMilli(last.timestampMillis()) + ".";
    }
}
