package dev.rensa.service.proof;

import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.TrustedBlock;
import dev.rensa.service.node.BelowBaseException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.service.node.ProofSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** The proven chain of one node, compared with the trust anchor and with the chains of the other nodes. Thread-safe. */
final class NodeChain {

    /** How long a node may call itself ready without proving its tip. */
    private static final long GRACE_MILLIS = 10_000;

    private static final long NO_DOUBT = Long.MAX_VALUE;

    private final ProofSource node;
    private final KnownLedger ledger;
    private final Proofs proofs;
    private final HeaderProof proof;
    private final TrustAnchor anchor;
    private final AtomicLong doubtedSinceMillis = new AtomicLong(NO_DOUBT);
    private volatile ProvenHeader tip;
    private volatile long provenAtMillis;

    NodeChain(ProofSource node, KnownLedger ledger, Proofs proofs) {
        this.node = node;
        this.ledger = ledger;
        this.proofs = proofs;
        this.proof =
                ledger.isQuorum() ? new CertificateProof(node, ledger, proofs) : new WorkProof(node, ledger, proofs);
        this.anchor = ledger.isQuorum() ? proofs.anchor() : TrustAnchor.NONE;
        this.tip = ledger.origin();
    }

    KnownLedger ledger() {
        return ledger;
    }

    /** The proven block of its last status. */
    ProvenHeader tip() {
        return tip;
    }

    /** Whether it has proven no tip for a while. */
    boolean isSilent() {
        return proofs.now() - provenAtMillis >= GRACE_MILLIS;
    }

    /** Whether a restore lies between the tip of another node and this one's. */
    boolean isRestoredAfter(NodeChain earlier) {
        return ledger.hash().equals(earlier.ledger.hash())
                && earlier.tip instanceof ProvenHeader.Certified before
                && tip instanceof ProvenHeader.Certified after
                && isRestoredAfter(before, after);
    }

    /** The status with a proven tip. It is ready only if nothing speaks against that tip. */
    StatusView prove(StatusView claim) {
        Optional<ProvenHeader> claimed = find(claim.height(), BlockHash.fromHex(claim.tip()));
        ProvenHeader proven = claimed.orElseGet(() -> provenBelow(claim));
        requireAnchor(proven.header());
        if (!proven.hash().equals(tip.hash())) {
            requireTrustedBlock();
        }
        // This comes before the comparison. After a restore, the nodes' old tips would otherwise refuse each other.
        provenAtMillis = proofs.now();
        tip = proven;
        requireCurrent(proven);
        Optional<String> doubt =
                claimed.isEmpty() ? Optional.of("it does not prove the newest block that it claims") : outdated(proven);
        if (doubt.isEmpty() || !claim.ready()) {
            doubtedSinceMillis.set(NO_DOUBT);
        } else if (proofs.now() - doubtedSinceMillis.accumulateAndGet(proofs.now(), Math::min) >= GRACE_MILLIS) {
            throw UnprovenException.refusal(doubt.get());
        }
        return StatusClaims.corrected(claim, ledger, proven, claim.ready() && doubt.isEmpty());
    }

    /** Proves consecutive headers. */
    void prove(List<BlockHeader> headers, Optional<Certificate> offered) {
        accept(proof.prove(headers, offered), headers.getLast().height());
        headers.forEach(this::requireAnchor);
    }

    /** The node's header at a height. It costs no request if the expected one is proven already. */
    ProvenHeader header(long height, BlockHash expected) {
        return accept(find(height, expected), height);
    }

    /**
     * Proves an unknown header below the tip together with its successors, by one certificate. A reader of single
     * headers would otherwise need a certificate for each, and never catch up with a fast network.
     */
    void proveOnward(long height, BlockHash expected) {
        long last = Math.min(tip.height(), height + HeaderProof.PAGE / 2);
        if (!ledger.isQuorum() || last <= height || ledger.find(expected).isPresent()) {
            return;
        }
        List<BlockHeader> first = proofs.request(() -> node.headers(height, 1)).stream()
                .limit(1)
                .filter(header -> header.height() == height)
                .toList();
        if (!first.isEmpty()) {
            var _ = proof.prove(
                    first,
                    proofs.request(() -> node.certificates(last)).stream().findFirst());
        }
    }

    private ProvenHeader accept(Optional<ProvenHeader> found, long height) {
        ProvenHeader proven =
                found.orElseThrow(() -> new NodeUnavailableException("a node gives no proof of block " + height));
        requireAnchor(proven.header());
        requireCurrent(proven);
        if (proof instanceof WorkProof work) {
            requireBacking(work, proven);
        }
        if (proven.height() > 0 && !anchor.isEpochReachedBy(tip)) {
            throw new NodeUnavailableException("a node has not reached the trusted epoch");
        }
        return proven;
    }

    /** A side block costs little work, and a caller would count its confirmations up to the tip. */
    private void requireBacking(WorkProof work, ProvenHeader block) {
        ProvenHeader shown = tip;
        if (work.isBackedBy(block, shown)) {
            return;
        }
        // The node may have changed to a better branch since its status.
        StatusView claim = StatusClaims.wellFormed(proofs.request(node::status));
        if (find(claim.height(), BlockHash.fromHex(claim.tip()))
                .filter(newer -> newer.work().compareTo(shown.work()) >= 0 && work.isBackedBy(block, newer))
                .isEmpty()) {
            throw new NodeUnavailableException("a node's block " + block.height() + " is not in the chain of its tip");
        }
    }

    private Optional<ProvenHeader> find(long height, BlockHash expected) {
        return ledger.find(expected)
                .filter(known -> known.height() == height)
                .flatMap(known -> proof.prove(List.of(known.header()), Optional.empty()))
                .or(() -> fetch(height));
    }

    private Optional<ProvenHeader> fetch(long height) {
        return proofs.request(() -> node.headers(height, 1)).stream()
                .findFirst()
                .filter(header -> header.height() == height)
                .flatMap(header -> proof.prove(List.of(header), Optional.empty()));
    }

    /** A node that catches up has one certificate for each page of headers. */
    private ProvenHeader provenBelow(StatusView claim) {
        ProvenHeader last = tip;
        ProvenHeader known = last.height() <= claim.height() ? last : ledger.origin();
        long certified = claim.height() - HeaderProof.PAGE;
        return certified > Math.max(known.height(), claim.snapshot().baseHeight())
                ? fetch(certified).orElse(known)
                : known;
    }

    private void requireAnchor(BlockHeader header) {
        anchor.block().ifPresent(trusted -> {
            if (trusted.abandons(header) || trusted.excludes(header.height(), header.hash())) {
                throw contradiction(trusted);
            }
        });
    }

    private void requireTrustedBlock() {
        anchor.block().ifPresent(trusted -> {
            try {
                if (proofs.request(() -> node.hashAt(trusted.height()))
                        .filter(hash -> !hash.equals(trusted.hash()))
                        .isPresent()) {
                    throw contradiction(trusted);
                }
            } catch (BelowBaseException e) {
                // It has deleted that header. The slot of a restore still applies.
            }
        });
    }

    private static UnprovenException contradiction(TrustedBlock trusted) {
        return UnprovenException.refusal("its chain contradicts the trusted block " + trusted);
    }

    /** Refuses a block that is outdated by what any node has proven. */
    private void requireCurrent(ProvenHeader proven) {
        if (proven instanceof ProvenHeader.Certified own) {
            proofs.finalTips(ledger.hash()).forEach(other -> {
                Epoch required = other.next().at(own.height());
                if (!own.next().continues(required)) {
                    throw UnprovenException.refusal("its chain lacks the change of the validators in block "
                            + required.begunBy().height());
                }
                if (own.height() >= other.height() && isRestoredAfter(own, other)) {
                    throw UnprovenException.refusal("it has the history that a restore gave up");
                }
            });
        }
    }

    /** Why a tip cannot be the present one. Its node may be catching up. */
    private Optional<String> outdated(ProvenHeader proven) {
        if (anchor.block().filter(trusted -> proven.height() < trusted.height()).isPresent()) {
            return Optional.of("its chain ends before the trusted block");
        }
        if (!anchor.isEpochReachedBy(proven)) {
            return Optional.of("its chain lacks the trusted epoch");
        }
        return proven instanceof ProvenHeader.Certified own
                        && proofs.finalTips(ledger.hash()).anyMatch(other -> isRestoredAfter(own, other))
                ? Optional.of("its chain lacks a restore that another node has proven")
                : Optional.empty();
    }

    private static boolean isRestoredAfter(ProvenHeader.Certified own, ProvenHeader.Certified other) {
        return TrustedBlock.isRestoreBetween(own.slot(), other.slot(), other.height() - own.height());
    }
}
