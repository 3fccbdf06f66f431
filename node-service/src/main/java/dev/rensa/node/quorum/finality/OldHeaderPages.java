package dev.rensa.node.quorum.finality;

import dev.rensa.node.chain.BaseRules;
import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.protocol.api.route.QuorumApi;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Seal;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Headers by descending height, with some certificates and the ballots of their seals (docs/internals/protocol-peers.md
 * §3).
 */
final class OldHeaderPages {

    private final Genesis genesis;
    private final VotingConsensus consensus;
    private final FinalityRows rows;

    private record Entry(BlockHeader header, Optional<Certificate> certificate, Map<PublicKey, PublicKey> ballots) {

        static Entry read(ByteReader reader) {
            return new Entry(
                    BlockHeader.readAnyVersion(reader),
                    reader.readFlag() ? Optional.of(Certificate.read(reader)) : Optional.empty(),
                    Seal.readBallots(reader));
        }

        void write(ByteWriter writer) {
            header.write(writer);
            writer.writeFlag(certificate.isPresent());
            certificate.ifPresent(it -> it.write(writer));
            Seal.writeBallots(writer, ballots);
        }

        /** A page must end with such an entry, so that every 2,000 blocks have a certificate. */
        boolean canEndPage() {
            return certificate.isPresent() || header.height() == 1;
        }
    }

    OldHeaderPages(Genesis genesis, VotingConsensus consensus, FinalityRows rows) {
        this.genesis = genesis;
        this.consensus = consensus;
        this.rows = rows;
    }

    Optional<byte[]> pack(ChainView chain, long top) {
        List<Entry> page = new ArrayList<>();
        long certified = Long.MAX_VALUE;
        for (long height = top; height > 0 && page.size() < QuorumApi.MAX_CERTIFIED_BLOCKS; height--) {
            Optional<BlockEntry> block = chain.canonicalHash(height).flatMap(chain::find);
            if (block.isEmpty()) {
                break;
            }
            BlockHeader header = block.get().header();
            Optional<Certificate> certificate = certified - height >= QuorumBases.CERTIFICATE_DISTANCE
                    ? rows.certificate(block.get().hash())
                    : Optional.empty();
            certified = certificate.isPresent() ? height : certified;
            page.add(new Entry(header, certificate, isSeal(header) ? rows.ballots(height - 1) : Map.of()));
        }
        while (!page.isEmpty() && !page.getLast().canEndPage()) {
            page.removeLast();
        }
        return page.isEmpty()
                ? Optional.empty()
                : Optional.of(new ByteWriter(page.size() * BlockHeader.BYTES)
                        .writeList(page, (writer, entry) -> entry.write(writer))
                        .toBytes());
    }

    Optional<BaseRules.OldHeaders> verify(byte[] bytes, BlockHash top) {
        List<Entry> page = ByteReader.decodeAll(
                bytes, reader -> reader.readList(QuorumApi.MAX_CERTIFIED_BLOCKS, BlockHeader.BYTES, Entry::read));
        StorageBatch proofs = new StorageBatch();
        BlockHash expected = top;
        for (Entry entry : page) {
            BlockHeader header = entry.header();
            if (!header.hash().equals(expected) || header.height() == 0) {
                return Optional.empty();
            }
            if (isSeal(header)) {
                if (!consensus.bases().hasSealOf(header, entry.ballots())) {
                    return Optional.empty();
                }
                FinalityRows.stageBallots(header.height() - 1, entry.ballots(), proofs);
            }
            entry.certificate().ifPresent(it -> FinalityRows.stageCertificate(verified(it, header), proofs));
            expected = header.parent();
        }
        return page.isEmpty() || !page.getLast().canEndPage()
                ? Optional.empty()
                : Optional.of(new BaseRules.OldHeaders(
                        page.stream().map(Entry::header).toList(), proofs));
    }

    private Certificate verified(Certificate certificate, BlockHeader header) {
        if (certificate.statement().kind() != VoteKind.FINALIZE
                || !certificate.statement().block().equals(header.hash())
                || !consensus.isSignedByValidatorsAt(header.height(), certificate, header)) {
            throw new MalformedException(
                    RejectionReason.INVALID_CERTIFICATE, "the certificate of block " + header.height() + " is forged");
        }
        return certificate;
    }

    private boolean isSeal(BlockHeader header) {
        return Seal.isIn(header, genesis.checkpointInterval());
    }
}
