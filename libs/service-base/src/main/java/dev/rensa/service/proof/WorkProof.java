package dev.rensa.service.proof;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.work.CompactTarget;
import dev.rensa.protocol.work.Work;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.service.node.ProofSource;
import java.util.List;
import java.util.Optional;

/** Proves mined headers by their work, from the nearest ancestor that is proven. */
final class WorkProof implements HeaderProof {

    /** More blocks than usually arrive between two requests. */
    private static final int NEAR = 8;

    private final ProofSource node;
    private final KnownLedger ledger;
    private final Proofs proofs;

    WorkProof(ProofSource node, KnownLedger ledger, Proofs proofs) {
        this.node = node;
        this.ledger = ledger;
        this.proofs = proofs;
    }

    @Override
    public Optional<ProvenHeader> prove(List<BlockHeader> headers, Optional<Certificate> offered) {
        return ledger.find(headers.getLast().hash()).or(() -> connect(headers)).or(() -> {
            readUpTo(headers.getFirst().height() - 1);
            return connect(headers);
        });
    }

    /** Whether a block is in the chain of a tip, or ends a chain with at least as much work. */
    boolean isBackedBy(ProvenHeader block, ProvenHeader tip) {
        if (block.work().compareTo(tip.work()) >= 0) {
            return true;
        }
        ProvenHeader reached = descend(tip, block.height());
        int forgotten = (int) Math.clamp(reached.height() - block.height(), 0L, PAGE);
        if (forgotten > 0) {
            ledger.add(block);
            connect(proofs.request(() -> node.headers(block.height(), forgotten)));
            reached = descend(reached, block.height());
        }
        return reached.hash().equals(block.hash());
    }

    /** The ancestor at a height, or the lowest one above it that is reached without a request. */
    private ProvenHeader descend(ProvenHeader from, long height) {
        ProvenHeader reached = from;
        while (reached.height() > height && reached instanceof ProvenHeader.Mined mined) {
            Optional<ProvenHeader> next = ledger.find(mined.milestone())
                    .filter(milestone -> milestone.height() >= height)
                    .or(() -> ledger.find(mined.header().parent()));
            if (next.isEmpty()) {
                break;
            }
            reached = next.get();
        }
        return reached;
    }

    private void readUpTo(long height) {
        long deadline = proofs.now() + BUDGET_MILLIS;
        for (long next = provenBelow(height) + 1; next <= height; next += PAGE) {
            long from = next;
            if (connect(proofs.request(() -> node.headers(from, (int) Math.min(PAGE, height - from + 1))))
                    .isEmpty()) {
                return;
            }
            if (proofs.now() > deadline) {
                throw new NodeUnavailableException("the work of its headers is being checked, now at block " + from);
            }
        }
    }

    private long provenBelow(long height) {
        if (height > NEAR && isProven(height - NEAR)) {
            return height - NEAR;
        }
        long step = KnownLedger.MILESTONE_DISTANCE;
        long milestone = Math.min(height / step * step, ledger.highestMilestone());
        for (; milestone > 0 && !isProven(milestone); step *= 2) {
            milestone -= step;
        }
        return Math.max(0, milestone);
    }

    private boolean isProven(long height) {
        return proofs.request(() -> node.hashAt(height)).flatMap(ledger::find).isPresent();
    }

    /** Empty if a parent is unknown. */
    private Optional<ProvenHeader> connect(List<BlockHeader> headers) {
        return proofs.timed(() -> {
            Optional<ProvenHeader> last = Optional.empty();
            for (BlockHeader header : headers) {
                last = ledger.find(header.hash())
                        .or(() ->
                                ledger.find(header.parent()).map(parent -> child((ProvenHeader.Mined) parent, header)));
            }
            return last;
        });
    }

    private ProvenHeader child(ProvenHeader.Mined parent, BlockHeader header) {
        Genesis rules = ledger.rules();
        CompactTarget required = rules.retargeting().targetAfter(parent.header(), parent.anchorMillis(), rules);
        if (header.height() != parent.height() + 1 || !proofs.workRule().holds(header, required)) {
            throw UnprovenException.forgery("its block " + header.height() + " lacks the required work");
        }
        ProvenHeader child = new ProvenHeader.Mined(
                header,
                header.hash(),
                parent.work().plus(Work.ofTarget(header.target())),
                header.height() == 1 ? header.timestampMillis() : parent.anchorMillis(),
                parent.height() % KnownLedger.MILESTONE_DISTANCE == 0 ? parent.hash() : parent.milestone());
        ledger.add(child);
        return child;
    }
}
