package dev.rensa.node.quorum.finality;

import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.Seal;
import dev.rensa.protocol.quorum.TrustedBlock;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.receipt.Receipt;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Proves a checkpoint with its validators and ballots, without the headers before it (docs/internals/protocol.md §11,
 * "Beginning at a checkpoint"). Immutable.
 *
 * <p>Example: a new node begins at checkpoint 5,000 of a ledger whose validators changed at height 700.
 *
 * <ol>
 *   <li>The header 700 and its certificate prove the change, and so the validators of the checkpoint.
 *   <li>The header 5,001 seals these validators and the open ballots.
 *   <li>A certificate of these validators, or the receiver's trusted block, proves the headers from 5,000 on.
 * </ol>
 */
public final class BaseProof {

    private final List<Receipt.Change> changes;
    private final SealedHeaders base;
    private final Optional<Certificate> certificate;
    private final Optional<SealedHeaders> trusted;

    /**
     * Takes the parts.
     *
     * @param changes of the validators before the checkpoint
     * @param base from the checkpoint to a later trusted block, or else to a block with a certificate
     * @param certificate that certificate
     * @param trusted the headers that lead to a trusted block that is not above the checkpoint
     */
    BaseProof(
            List<Receipt.Change> changes,
            SealedHeaders base,
            Optional<Certificate> certificate,
            Optional<SealedHeaders> trusted) {
        this.changes = List.copyOf(changes);
        this.base = base;
        this.certificate = certificate;
        this.trusted = trusted;
    }

    /**
     * Reads a proof, and checks its certificates and seals. {@link #leadsTo} must follow.
     *
     * @throws MalformedException if it is malformed or forged
     */
    public static BaseProof verified(byte[] bytes, Genesis genesis, BlockHash network) {
        BaseProof proof = ByteReader.decodeAll(bytes, BaseProof::read);
        proof.verifyChanges(genesis, network);
        require(proof.checkpoint().height() > 0, "its checkpoint is block 0");
        proof.verifySeal(proof.base, genesis, network);
        proof.trusted.ifPresent(headers -> proof.verifySeal(headers, genesis, network));
        proof.certificate.ifPresent(it -> proof.verifyCertificate(it, genesis, network));
        return proof;
    }

    private static BaseProof read(ByteReader reader) {
        List<Receipt.Change> changes = Receipt.Change.readAll(reader);
        SealedHeaders base = SealedHeaders.read(reader);
        Optional<Certificate> certificate =
                reader.readFlag() ? Optional.of(Certificate.read(reader)) : Optional.empty();
        return new BaseProof(
                changes,
                base,
                certificate,
                reader.readFlag() ? Optional.of(SealedHeaders.read(reader)) : Optional.empty());
    }

    byte[] toBytes() {
        ByteWriter writer = new ByteWriter(4_096).writeList(changes, (w, change) -> {
            change.header().write(w);
            change.certificate().write(w);
        });
        base.write(writer).writeFlag(certificate.isPresent());
        certificate.ifPresent(it -> it.write(writer));
        writer.writeFlag(trusted.isPresent());
        trusted.ifPresent(headers -> headers.write(writer));
        return writer.toBytes();
    }

    public BlockHeader checkpoint() {
        return base.first();
    }

    /** The checkpoint and the headers after it. */
    public List<BlockHeader> headers() {
        return base.headers();
    }

    private void verifyChanges(Genesis genesis, BlockHash network) {
        Validators validators = genesis.quorum().orElseThrow().validators();
        long before = 0;
        for (int epoch = 0; epoch < changes.size(); epoch++) {
            BlockHeader header = changes.get(epoch).header();
            require(
                    header.height() > before
                            && header.height() < checkpoint().height()
                            && !genesis.isCheckpoint(header.height())
                            && Proposal.of(header).endsEpoch()
                            && validators.canChangeBy(VotingConsensus.ballot(header)),
                    "block " + header.height() + " did not change the validators");
            requireFinal(changes.get(epoch).certificate(), header, validators, epoch, network);
            validators = validators.changedBy(VotingConsensus.ballot(header));
            before = header.height();
        }
    }

    private void verifySeal(SealedHeaders sealed, Genesis genesis, BlockHash network) {
        List<BlockHeader> headers = sealed.headers();
        for (int i = 1; i < headers.size(); i++) {
            require(
                    headers.get(i).parent().equals(headers.get(i - 1).hash())
                            && headers.get(i).height() == sealed.first().height() + i,
                    "its headers do not follow each other");
        }
        BlockHeader second = headers.get(1);
        require(
                sealed.first().hash().equals(network)
                        || (Seal.isIn(second, genesis.checkpointInterval())
                                && second.stateRoot()
                                        .equals(epochs(genesis).sealAt(second.height(), sealed.ballots()))),
                "block " + second.height() + " does not seal its validators and ballots");
    }

    private void verifyCertificate(Certificate proof, Genesis genesis, BlockHash network) {
        require(
                endsIn(base).allMatch(header -> header.equals(base.last())),
                "the validators change before its last header");
        EpochState state = state(genesis);
        requireFinal(proof, base.last(), state.validators(), state.epoch(), network);
    }

    private static void requireFinal(
            Certificate proof, BlockHeader header, Validators validators, long epoch, BlockHash network) {
        require(
                proof.finalizes(header.hash(), validators, epoch, network),
                "no quorum of the validators made block " + header.height() + " final");
    }

    /** Whether the checkpoint is final, and on one chain with the trusted block if there is one. */
    public boolean leadsTo(Optional<TrustedBlock> anchor) {
        if (anchor.isEmpty() || anchor.get().height() == 0) {
            return certificate.isPresent();
        }
        TrustedBlock block = anchor.get();
        if (block.height() > checkpoint().height()) {
            return base.last().hash().equals(block.hash());
        }
        return certificate.isPresent() && descendsFrom(block);
    }

    /** Whether the checkpoint, if it is final, is on one chain with a block that is not above it. */
    public boolean descendsFrom(TrustedBlock block) {
        return !block.excludes(checkpoint().height(), checkpoint().hash())
                && trusted.filter(headers -> headers.last().hash().equals(block.hash()) && continues(headers, block))
                        .isPresent();
    }

    /** Whether the validators at the trusted block have signed all that follows, and in later slots. */
    private boolean continues(SealedHeaders way, TrustedBlock block) {
        List<BlockHeader> claimed = changes.stream()
                .map(Receipt.Change::header)
                .filter(header -> header.height() > way.first().height() && header.height() <= block.height())
                .toList();
        long slot = Math.max(block.slot(), Proposal.of(way.last()).slot());
        return claimed.equals(endsIn(way).toList())
                && Stream.concat(changes.stream().map(Receipt.Change::header), base.headers().stream())
                        .filter(header -> header.height() > block.height())
                        .allMatch(header -> Proposal.of(header).slot() > slot);
    }

    private static Stream<BlockHeader> endsIn(SealedHeaders sealed) {
        return sealed.headers().stream()
                .skip(1)
                .filter(header -> Proposal.of(header).endsEpoch());
    }

    Epochs epochs(Genesis genesis) {
        return new Epochs(
                genesis.quorum().orElseThrow().validators(),
                changes.stream()
                        .map(change ->
                                new Epochs.End(change.header().height(), VotingConsensus.ballot(change.header())))
                        .toList());
    }

    /** The validators and ballots after the checkpoint. */
    EpochState state(Genesis genesis) {
        BlockHeader first = base.first();
        Epochs epochs = epochs(genesis);
        return new EpochState(
                first.hash(),
                Proposal.of(first).slot(),
                epochs.endsBelow(first.height()).size(),
                epochs.validatorsAt(first.height()),
                base.ballots());
    }

    /** Adds the parts that this node needs for receipts, and for proofs of its own. */
    void stage(StorageBatch batch) {
        for (Receipt.Change change : changes) {
            FinalityRows.stageEnd(change.header(), batch);
            FinalityRows.stageCertificate(change.certificate(), batch);
        }
        trusted.ifPresent(headers -> FinalityRows.stageTrusted(headers, batch));
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new MalformedException(
                    RejectionReason.INVALID_CERTIFICATE, "the proof of a checkpoint is invalid: " + otherwise);
        }
    }
}
