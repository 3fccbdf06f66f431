package dev.rensa.service.proof;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.service.node.ProofSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Proves headers by the certificate of the last one, or of a later block. */
final class CertificateProof implements HeaderProof {

    /** A node keeps one certificate for so many old blocks. */
    private static final int THINNED_DISTANCE = 16;

    private final ProofSource node;
    private final KnownLedger ledger;
    private final Proofs proofs;
    private final EpochSearch epochs;

    CertificateProof(ProofSource node, KnownLedger ledger, Proofs proofs) {
        this.node = node;
        this.ledger = ledger;
        this.proofs = proofs;
        this.epochs = new EpochSearch(node, ledger, proofs);
    }

    @Override
    public Optional<ProvenHeader> prove(List<BlockHeader> headers, Optional<Certificate> offered) {
        BlockHeader last = headers.getLast();
        Optional<ProvenHeader> proven = ledger.find(last.hash())
                .or(() -> offered.or(() -> proofs.request(() -> node.certificates(last.height())).stream()
                                .findFirst())
                        .flatMap(certificate -> certify(last, certificate)));
        if (proven.orElse(null) instanceof ProvenHeader.Certified certified) {
            requireChanges(headers, certified.next());
            epochs.reached(certified);
        }
        return proven;
    }

    private Optional<ProvenHeader> certify(BlockHeader header, Certificate certificate) {
        List<BlockHeader> way = wayTo(header, certificate.statement().block());
        if (way.isEmpty()) {
            return Optional.empty();
        }
        BlockHeader signed = way.getLast();
        return epochs.find(certificate.statement().epoch(), signed.height()).map(epoch -> {
            Epoch next = proofs.timed(() -> epoch.after(signed, certificate, ledger));
            requireChanges(way, next);
            // A reader of single blocks needs the later headers next.
            List<ProvenHeader> proven = way.stream()
                    .<ProvenHeader>map(
                            each -> new ProvenHeader.Certified(each, each.hash(), next.at(each.height() + 1)))
                    .toList();
            proven.forEach(ledger::add);
            return proven.getFirst();
        });
    }

    /** The headers from one to a descendant, both included; none if the node's chain does not lead there. */
    private List<BlockHeader> wayTo(BlockHeader first, BlockHash target) {
        List<BlockHeader> way = new ArrayList<>(List.of(first));
        BlockHash reached = first.hash();
        for (int limit : List.of(THINNED_DISTANCE, PAGE)) {
            List<BlockHeader> page = reached.equals(target)
                    ? List.of()
                    : proofs.request(() -> node.headers(first.height() + way.size(), limit));
            for (BlockHeader next : page) {
                if (reached.equals(target) || !next.parent().equals(reached)) {
                    break;
                }
                way.add(next);
                reached = next.hash();
            }
        }
        return reached.equals(target) ? way : List.of();
    }

    /** Former validators must not sign beyond the block that has replaced them. */
    private static void requireChanges(List<BlockHeader> headers, Epoch after) {
        for (BlockHeader header : headers) {
            if (Proposal.of(header).endsEpoch()
                    && !after.at(header.height() + 1).begunBy().equals(header)) {
                throw UnprovenException.forgery("it ignores the change of the validators in block " + header.height());
            }
        }
    }
}
