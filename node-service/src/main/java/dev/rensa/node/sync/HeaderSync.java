package dev.rensa.node.sync;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.HeaderBranch;
import dev.rensa.node.chain.HeaderOutcome;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.block.BlockState;
import dev.rensa.node.peer.link.AnswerTimeout;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageLimits;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.sync.SyncPeer.HeaderProof;
import dev.rensa.node.sync.SyncPeer.HeaderRequest;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.protocol.work.Work;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Downloads headers from all peers whose tips are unknown. No peer waits for another, so a slow or lying one delays
 * nothing. A peer whose answer brings nothing new pauses, so the fastest one sends most headers. Headers are fetched
 * before bodies, because a header takes work to make but only 160 bytes to receive. Writer thread only.
 */
final class HeaderSync {

    /** How long a peer may take to answer before its claim is ignored. */
    static final long TIMEOUT_MILLIS = 5_000;

    /** Pause before a peer is asked again whose headers were not new. */
    static final long REPEATED_PAUSE_MILLIS = 2_000;

    /** Pause before a peer whose headers were refused is asked again. */
    static final long REFUSED_PAUSE_MILLIS = 10_000;

    /** Longest pause for headers that are dated in the future. */
    static final long TOO_EARLY_PAUSE_MILLIS = 5_000;

    /** Pause before a branch that is refused for its depth is checked again. */
    static final long TOO_DEEP_PAUSE_MILLIS = 10 * 60_000;

    private final Chain chain;
    private final InstantSource clock;
    private final Timers timers;
    private final SyncListener listener;

    /** The greatest height that any branch has reached without being stored. */
    private long unstoredHeight;

    /** The furthest proof whose connection was lost. That to a trusted block can take hours. */
    private @Nullable Interrupted interrupted;

    private record Interrupted(NodeKey peer, HeaderProof proof) {}

    HeaderSync(Chain chain, InstantSource clock, Timers timers, SyncListener listener) {
        this.chain = chain;
        this.clock = clock;
        this.timers = timers;
        this.listener = listener;
    }

    /** Records an announced tip, and its header if that connects to a known one. */
    void announced(SyncPeer peer, BlockHeader header, Work work) {
        peer.claims(header.hash(), header.height(), work);
        if (!proveTip(peer) && chain.find(header.parent()).isPresent()) {
            // A header on a weak branch is not stored. If it leads to more work, the peer's answers will show it.
            if (chain.acceptHeaders(List.of(header), clock.millis()) instanceof HeaderOutcome.Rejected rejected) {
                refused(peer, header, rejected.rejection());
            } else {
                proveTip(peer);
            }
        }
    }

    void disconnected(SyncPeer peer) {
        HeaderRequest request = peer.headerRequest;
        if (request != null) {
            request.timeout().cancel();
            peer.headerRequest = null;
        }
        HeaderProof proof = peer.headerProof;
        if (proof != null
                && (interrupted == null
                        || proof.branch().height()
                                >= interrupted.proof().branch().height())) {
            interrupted = new Interrupted(peer.link().key(), proof);
        }
    }

    /** Asks a peer if its tip is unknown, unless it owes an answer or pauses. */
    void ask(SyncPeer peer) {
        if (peer.headerRequest != null || clock.millis() < peer.headersNotBeforeMillis || chain.needsNewerRules()) {
            return;
        }
        if (peer.work().compareTo(chain.head().work()) < 0
                || chain.find(peer.tip()).isPresent()) {
            peer.headerProof = null;
            peer.lastHeader = null;
            peer.downloadSinceMillis = Long.MAX_VALUE;
            return;
        }
        resume(peer);
        if (peer.ask(new Message.GetHeaders(locator(peer)))) {
            peer.downloadSinceMillis = Math.min(peer.downloadSinceMillis, clock.millis());
            peer.headerRequest = new HeaderRequest(
                    peer.tip(),
                    peer.work(),
                    chain.bestHeader().height(),
                    unstoredHeight,
                    clock.millis(),
                    new AnswerTimeout(timers, peer.link(), TIMEOUT_MILLIS, peer::distrust));
        }
    }

    private void resume(SyncPeer peer) {
        if (interrupted != null && interrupted.peer().equals(peer.link().key())) {
            HeaderProof proof = interrupted.proof();
            peer.headerProof = chain.find(proof.branch().tip()).isEmpty() ? proof : null;
            interrupted = null;
        }
    }

    /** The chain's locator covers only the best branch, so the peer's own position is added. */
    private List<BlockHash> locator(SyncPeer peer) {
        List<BlockHash> locator = new ArrayList<>(chain.locator());
        BlockEntry last = peer.lastHeader;
        if (peer.headerProof != null) {
            locator.addFirst(peer.headerProof.position());
        } else if (last != null) {
            // Other peers may have sent later headers of the same branch, which must not come again.
            long above = locator.stream()
                    .takeWhile(hash -> chain.find(hash).orElseThrow().header().height()
                            > last.header().height())
                    .count();
            locator.add((int) above, last.hash());
        }
        if (locator.size() > MessageLimits.MAX_LOCATOR) {
            locator.remove(locator.size() - 2);
        }
        return List.copyOf(locator);
    }

    /** A peer answers. */
    void received(SyncPeer peer, List<BlockHeader> headers) {
        HeaderRequest request = peer.headerRequest;
        if (request == null) {
            peer.link()
                    .penalise(
                            10,
                            new Rejection(
                                    RejectionReason.UNEXPECTED_MESSAGE,
                                    "the peer sent headers that were not requested"));
            return;
        }
        request.timeout().cancel();
        peer.headerRequest = null;
        HeaderProof proof = peer.headerProof;
        BlockEntry before = peer.lastHeader;
        peer.headerProof = null;
        peer.lastHeader = null;
        if (proof != null && !proof.storing()) {
            prove(peer, proof, request, headers);
        } else if (proof != null) {
            if (passes(peer, proof, headers)) {
                storeProven(peer, proof, headers);
            }
        } else if (headers.isEmpty()) {
            if (!proveTip(peer)) {
                settle(peer, request, before == null ? best() : before);
            }
        } else {
            take(peer, request, headers, before);
        }
        if (heightOf(peer.lastHeader) < heightOf(before) + MessageLimits.MAX_HEADERS) {
            peer.downloadSinceMillis = Long.MAX_VALUE;
        }
    }

    private static long heightOf(@Nullable BlockEntry entry) {
        return entry == null ? 0 : entry.header().height();
    }

    /**
     * Handles headers that are stored if they have enough work.
     *
     * @param before the last header of the answer before, if this one continues it
     */
    private void take(SyncPeer peer, HeaderRequest request, List<BlockHeader> headers, @Nullable BlockEntry before) {
        HeaderOutcome outcome = chain.acceptHeaders(headers, clock.millis());
        if (outcome instanceof HeaderOutcome.Unproven(HeaderBranch branch)) {
            goOnProving(peer, branch, request, headers);
        } else if (outcome instanceof HeaderOutcome.Rejected(int index, Rejection why)) {
            refusedAnswer(peer, headers.get(index), why);
        } else if (outcome instanceof HeaderOutcome.Accepted(int added, BlockEntry last) && !proveTip(peer)) {
            // A short answer may end early: on quorum networks it ends with a header that has a certificate.
            boolean isComplete =
                    headers.size() < MessageLimits.MAX_HEADERS && last.work().compareTo(request.work()) >= 0;
            if (isComplete
                    || (before != null
                            && last.header().height() <= before.header().height())) {
                settle(peer, request, last);
            } else {
                goOnAfter(peer, request, last, added > 0);
            }
        }
    }

    /** Known headers are no fault: another peer may have been faster, or the locator had a gap below a fork. */
    private void goOnAfter(SyncPeer peer, HeaderRequest request, BlockEntry last, boolean isNew) {
        peer.lastHeader = last;
        if (isNew) {
            peer.trust();
        } else if (last.header().height() > request.knownHeight()) {
            peer.headersNotBeforeMillis = clock.millis() + REPEATED_PAUSE_MILLIS;
        } else {
            pause(peer, REPEATED_PAUSE_MILLIS);
        }
    }

    private void storeProven(SyncPeer peer, HeaderProof proof, List<BlockHeader> headers) {
        HeaderOutcome outcome = chain.acceptProven(headers, clock.millis());
        if (outcome instanceof HeaderOutcome.Rejected(int index, Rejection why)) {
            refusedAnswer(peer, headers.get(index), why);
        } else if (outcome instanceof HeaderOutcome.Accepted(int added, BlockEntry last) && !proveTip(peer)) {
            if (proof.passed() + 1 < proof.branch().milestones().size()) {
                peer.headerProof = new HeaderProof(proof.branch(), true, proof.passed() + 1);
            } else {
                peer.lastHeader = last;
            }
        }
    }

    /** Headers on top of a branch that shows too little work so far. */
    private void prove(SyncPeer peer, HeaderProof proof, HeaderRequest request, List<BlockHeader> headers) {
        if (proveTip(peer)) {
            return;
        }
        if (!proof.branch().isFollowedBy(headers)) {
            // The headers differ from the first download. The peer's chain has changed, so ask again.
            pause(peer, REFUSED_PAUSE_MILLIS);
            return;
        }
        HeaderOutcome outcome = headers.isEmpty()
                ? new HeaderOutcome.Unproven(proof.branch())
                : chain.extend(proof.branch(), headers, clock.millis());
        switch (outcome) {
            case HeaderOutcome.Unproven(HeaderBranch branch) -> goOnProving(peer, branch, request, headers);
            case HeaderOutcome.Proven(HeaderBranch branch) -> peer.headerProof = new HeaderProof(branch, true, 0);
            // The headers arrived from another peer meanwhile, so ask again.
            case HeaderOutcome.Accepted _ -> pause(peer, REFUSED_PAUSE_MILLIS);
            case HeaderOutcome.Rejected(int index, Rejection why) -> refusedAnswer(peer, headers.get(index), why);
        }
    }

    private void goOnProving(SyncPeer peer, HeaderBranch branch, HeaderRequest request, List<BlockHeader> headers) {
        // On the way to a trusted block, an answer ends early if its last headers have no certificate.
        boolean hasMore = headers.size() == MessageLimits.MAX_HEADERS
                || (chain.trustedHeight() > 0
                        && !headers.isEmpty()
                        && branch.work().compareTo(request.work()) < 0);
        if (hasMore && !branch.isEndless(chain.trustedHeight())) {
            peer.headerProof = new HeaderProof(branch, false, 0);
            // One late answer must not hide the peer's claim for the whole search.
            peer.trust();
            // Others have come as far meanwhile. This peer keeps its position, in case their branch fails.
            long ofOthers = unstoredHeight
                    - request.unstoredHeight()
                    + chain.bestHeader().height()
                    - request.knownHeight();
            if (ofOthers >= headers.size()) {
                peer.headersNotBeforeMillis = clock.millis() + REPEATED_PAUSE_MILLIS;
            }
            unstoredHeight = Math.max(unstoredHeight, branch.height());
        } else if (branch.work().compareTo(request.work()) < 0) {
            blameForClaim(peer);
        } else {
            // The head has advanced meanwhile, so the peer's branch has too little work to be stored.
            pause(peer, REFUSED_PAUSE_MILLIS);
        }
    }

    /** Whether headers that are sent a second time are those that were proven. */
    private boolean passes(SyncPeer peer, HeaderProof proof, List<BlockHeader> headers) {
        List<BlockHash> milestones = proof.branch().milestones();
        BlockHash milestone = milestones.get(proof.passed());
        // The last answer is longer than before if the peer's chain has grown meanwhile.
        int earliest = proof.passed() == milestones.size() - 1 ? 0 : Math.max(0, headers.size() - 1);
        boolean same =
                headers.stream().skip(earliest).anyMatch(header -> header.hash().equals(milestone));
        if (!same) {
            pause(peer, REFUSED_PAUSE_MILLIS);
        }
        return same;
    }

    private void pause(SyncPeer peer, long millis) {
        peer.distrust();
        peer.headersNotBeforeMillis = clock.millis() + millis;
    }

    /** Marks the peer's tip as proven if its header is known. Returns false otherwise. */
    boolean proveTip(SyncPeer peer) {
        Optional<BlockEntry> entry = chain.find(peer.tip());
        entry.ifPresent(known -> {
            peer.proves(known);
            if (known.state() == BlockState.INVALID) {
                refused(
                        peer,
                        known.header(),
                        new Rejection(RejectionReason.INVALID_ANCESTOR, "the peer's tip breaks a rule"));
            } else if (clock.millis() >= peer.headersNotBeforeMillis) {
                peer.trust();
            }
        });
        return entry.isPresent();
    }

    private BlockEntry best() {
        return chain.find(chain.bestHeader().hash()).orElseThrow();
    }

    /** The answers ended without the tip that was claimed: the peer has moved to a known one, or it lied. */
    private void settle(SyncPeer peer, HeaderRequest request, BlockEntry last) {
        BlockEntry best = best();
        BlockEntry proven = last.work().compareTo(best.work()) > 0 ? last : best;
        if (proven.work().compareTo(request.work()) < 0) {
            blameForClaim(peer);
        } else if (peer.tip().equals(request.tip())) {
            // The peer may have announced another tip meanwhile, because responses and announcements are independent.
            peer.proves(last);
        }
    }

    private void blameForClaim(SyncPeer peer) {
        pause(peer, REFUSED_PAUSE_MILLIS);
        if (chain.genesis().quorum().isPresent()) {
            // A peer that is catching up has no certificate for its tip, so it cannot send all of its headers.
            return;
        }
        peer.link()
                .penalise(
                        50,
                        new Rejection(
                                RejectionReason.UNEXPECTED_MESSAGE,
                                "the headers have less work than the peer claimed for its tip"));
    }

    /** P-21: unlike an announcement, an answer ends with a header that has a certificate. */
    private void refusedAnswer(SyncPeer peer, BlockHeader header, Rejection rejection) {
        if (rejection.reason() == RejectionReason.NOT_FINAL) {
            peer.link().penalise(100, rejection);
        }
        refused(peer, header, rejection);
    }

    private void refused(SyncPeer peer, BlockHeader header, Rejection rejection) {
        peer.distrust();
        long pause = REFUSED_PAUSE_MILLIS;
        switch (rejection.reason().fault()) {
            case SENDER -> {
                // P-4: a peer with an unknown version may be newer rather than malicious.
                if (rejection.reason() == RejectionReason.UNKNOWN_VERSION) {
                    peer.link().disconnect(rejection);
                } else {
                    peer.link().penalise(100, rejection);
                }
            }
            case TOO_EARLY -> {
                if (rejection.reason() == RejectionReason.UNKNOWN_PARENT) {
                    peer.link().penalise(20, rejection);
                } else {
                    long ahead = header.timestampMillis() - clock.millis();
                    pause = Math.clamp(ahead, 1_000, TOO_EARLY_PAUSE_MILLIS);
                }
            }
            case OURS -> {
                pause = TOO_DEEP_PAUSE_MILLIS;
                if (clock.millis() >= peer.headersNotBeforeMillis) {
                    listener.branchRefused(peer.link().key(), rejection);
                }
            }
        }
        peer.headersNotBeforeMillis = clock.millis() + pause;
    }
}
