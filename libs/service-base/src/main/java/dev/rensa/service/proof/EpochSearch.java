package dev.rensa.service.proof;

import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.receipt.Receipt;
import dev.rensa.service.node.BelowBaseException;
import dev.rensa.service.node.ProofSource;
import java.util.Optional;

/**
 * Follows the changes of the validators on one node, without reading the blocks between them. Old ones come with the
 * proof of a checkpoint. The others are searched by halves, because each certificate names its epoch, and the last
 * block of an epoch always keeps its certificate. Thread-safe.
 */
final class EpochSearch {

    private final ProofSource node;
    private final KnownLedger ledger;
    private final Proofs proofs;

    /** Threads may overwrite each other. Every value is proven, so that only repeats a search. */
    private volatile Epoch newest;

    EpochSearch(ProofSource node, KnownLedger ledger, Proofs proofs) {
        this.node = node;
        this.ledger = ledger;
        this.proofs = proofs;
        this.newest = Epoch.first(ledger);
    }

    /** Notes a block that the node has. */
    void reached(ProvenHeader.Certified block) {
        if (block.next().continues(newest)) {
            newest = block.next();
        }
    }

    /** The epoch of a block; empty unless the node shows the changes that lead to this id. */
    Optional<Epoch> find(Hash id, long height) {
        Epoch epoch = newest.at(height);
        if (epoch.id().equals(id)) {
            return Optional.of(epoch);
        }
        long deadline = proofs.now() + HeaderProof.BUDGET_MILLIS;
        epoch = withOldChanges(stillHas(newest) ? newest : Epoch.first(ledger));
        newest = epoch;
        while (!epoch.includes(id) && epoch.begunBy().height() < height) {
            Optional<Epoch> next = successor(epoch, height, deadline);
            if (next.isEmpty()) {
                break;
            }
            epoch = next.get();
            newest = epoch;
        }
        return Optional.of(epoch.at(height)).filter(found -> found.id().equals(id));
    }

    /** A restore may have taken the change back. */
    private boolean stillHas(Epoch epoch) {
        try {
            return proofs.request(() -> node.headers(epoch.begunBy().height(), 1))
                    .contains(epoch.begunBy());
        } catch (BelowBaseException e) {
            return false;
        }
    }

    private Epoch withOldChanges(Epoch known) {
        Epoch epoch = known;
        for (Receipt.Change change : proofs.request(node::oldChanges)) {
            if (change.header().height() > epoch.begunBy().height()) {
                epoch = epoch.after(change.header(), change.certificate(), ledger);
            }
        }
        return epoch;
    }

    private Optional<Epoch> successor(Epoch epoch, long laterHeight, long deadline) {
        long inside = epoch.begunBy().height();
        long outside = laterHeight;
        Optional<Certificate> last = Optional.empty();
        // A change is usually recent, and pages near the tip are short. So the steps begin small.
        for (long step = 1; outside - inside > 1; step = Math.min(step, Long.MAX_VALUE / 8) * 8) {
            if (proofs.now() > deadline) {
                return Optional.empty();
            }
            long asked = outside - Math.min(step, (outside - inside) / 2);
            try {
                Optional<Certificate> own = proofs.request(() -> node.certificates(asked)).stream()
                        .findFirst()
                        .filter(first -> first.statement().epoch().equals(epoch.id()));
                if (own.isPresent()) {
                    inside = asked;
                    last = own;
                } else {
                    outside = asked;
                }
            } catch (BelowBaseException e) {
                inside = asked;
            }
        }
        long end = inside;
        return last.flatMap(certificate -> proofs.request(() -> node.headers(end, 1)).stream()
                .findFirst()
                .filter(header -> Proposal.of(header).endsEpoch())
                .map(header -> epoch.after(header, certificate, ledger)));
    }
}
