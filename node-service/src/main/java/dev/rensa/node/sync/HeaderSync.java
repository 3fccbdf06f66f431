package dev.rensa.node.sync;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.HeaderBranch;
import dev.rensa.node.chain.HeaderOutcome;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.block.BlockState;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageLimits;
import dev.rensa.node.sync.SyncPeer.HeaderProof;
import dev.rensa.node.sync.SyncPeer.HeaderRequest;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.protocol.work.Work;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Downloads headers from the peers whose tips are unknown, in turn. Headers are fetched before bodies, because a header
 * takes work to make but only 160 bytes to receive. Writer thread only.
 */
final class HeaderSync {

    /** How long a peer may take to answer before another one is asked. */
    static final long TIMEOUT_MILLIS = 5_000;

    /**
     * Maximum number of peers that are asked at once, each for another tip: one that does not answer must not hold up
     * the others. One slot is reserved for an outbound peer, because all inbound peers may belong to one attacker.
     */
    static final int MAX_REQUESTS = 3;

    /** The peer that has waited longest is next. Claims are free, so they give no priority. */
    private static final Comparator<SyncPeer> NEXT = Comparator.comparingLong(SyncPeer::waitingSinceMillis)
            .thenComparing(SyncPeer::work, Comparator.reverseOrder());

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
            accepted(peer, chain.acceptHeaders(List.of(header), clock.millis()), List.of(header));
        }
    }

    void disconnected(SyncPeer peer) {
        HeaderRequest request = peer.headerRequest;
        if (request != null) {
            request.timeout().cancel();
            peer.headerRequest = null;
        }
    }

    /** Asks the peers whose tips are unknown. */
    void ask(Collection<SyncPeer> peers) {
        List<SyncPeer> needed = peers.stream()
                .filter(peer -> needsHeaders(peer, peers))
                .sorted(NEXT)
                .toList();
        for (SyncPeer peer : needed) {
            if (hasPlace(peer, peers) && needsHeaders(peer, peers)) {
                requestAgain(peer, peers);
            }
        }
    }

    private static boolean hasPlace(SyncPeer peer, Collection<SyncPeer> peers) {
        List<SyncPeer> asked = peers.stream().filter(HeaderSync::isBeingAsked).toList();
        long ofOthers = asked.stream().filter(other -> !other.isDialled()).count();
        return asked.size() < MAX_REQUESTS && (peer.isDialled() || ofOthers < MAX_REQUESTS - 1);
    }

    /** Whether all peers that connected by then and claim a better tip have had time to respond. */
    boolean haveHadTimeToRespond(Collection<SyncPeer> peers, long byMillis) {
        return peers.stream()
                .filter(peer -> peer.connectedMillis() <= byMillis && !peer.isDistrusted())
                .filter(peer -> peer.work().compareTo(chain.bestHeader().work()) > 0)
                .allMatch(peer -> peer.wasAskedForHeaders() && !isBeingAsked(peer));
    }

    /** A peer answers. */
    void received(SyncPeer peer, List<BlockHeader> headers, Collection<SyncPeer> peers) {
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
        peer.headerProof = null;
        if (proof != null && !proof.storing()) {
            prove(peer, proof, request, headers, peers);
        } else if (proof == null || passes(peer, proof, headers)) {
            take(peer, proof, request, headers, peers);
        }
    }

    /** Handles headers that are stored if they have enough work. */
    private void take(
            SyncPeer peer,
            @Nullable HeaderProof proof,
            HeaderRequest request,
            List<BlockHeader> headers,
            Collection<SyncPeer> peers) {
        Optional<BlockEntry> last;
        if (headers.isEmpty()) {
            last = request.continuation().or(() -> chain.find(chain.bestHeader().hash()));
        } else {
            HeaderOutcome outcome = proof == null
                    ? chain.acceptHeaders(headers, clock.millis())
                    : chain.acceptProven(headers, clock.millis());
            if (outcome instanceof HeaderOutcome.Unproven(HeaderBranch branch)) {
                goOnProving(peer, branch, request, headers, peers);
                return;
            }
            last = accepted(peer, outcome, headers);
        }
        if (last.isEmpty() || proveTip(peer)) {
            return;
        }
        if (proof != null && proof.passed() + 1 < proof.branch().milestones().size()) {
            peer.headerProof = new HeaderProof(proof.branch(), true, proof.passed() + 1);
            ask(peer, last, Optional.of(last.get().hash()), peers);
            return;
        }
        // A short answer may end early: on quorum networks it ends with a header that has a certificate.
        boolean complete = headers.isEmpty()
                || (headers.size() < MessageLimits.MAX_HEADERS
                        && last.get().work().compareTo(request.work()) >= 0);
        if (complete || !isBeyond(last.get(), request.continuation())) {
            settle(peer, request, last.get());
        } else {
            ask(peer, last, Optional.of(last.get().hash()), peers);
        }
    }

    /** Headers on top of a branch that shows too little work so far. */
    private void prove(
            SyncPeer peer,
            HeaderProof proof,
            HeaderRequest request,
            List<BlockHeader> headers,
            Collection<SyncPeer> peers) {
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
            case HeaderOutcome.Unproven(HeaderBranch branch) -> goOnProving(peer, branch, request, headers, peers);
            case HeaderOutcome.Proven(HeaderBranch branch) -> {
                peer.headerProof = new HeaderProof(branch, true, 0);
                ask(peer, Optional.empty(), Optional.of(branch.fork()), peers);
            }
            // The headers arrived from another peer meanwhile, so ask again.
            case HeaderOutcome.Accepted _ -> pause(peer, REFUSED_PAUSE_MILLIS);
            case HeaderOutcome.Rejected(int index, Rejection why) -> refused(peer, headers.get(index), why);
        }
    }

    private void goOnProving(
            SyncPeer peer,
            HeaderBranch branch,
            HeaderRequest request,
            List<BlockHeader> headers,
            Collection<SyncPeer> peers) {
        // On the way to a trusted block, an answer ends early if its last headers have no certificate.
        boolean hasMore = headers.size() == MessageLimits.MAX_HEADERS
                || (chain.trustedHeight() > 0
                        && !headers.isEmpty()
                        && branch.work().compareTo(request.work()) < 0);
        if (hasMore && !branch.isEndless(chain.trustedHeight())) {
            peer.headerProof = new HeaderProof(branch, false, 0);
            ask(peer, Optional.empty(), Optional.of(branch.tip()), peers);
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

    private boolean needsHeaders(SyncPeer peer, Collection<SyncPeer> peers) {
        return peer.headerRequest == null
                && clock.millis() >= peer.headersNotBeforeMillis
                && peer.work().compareTo(chain.head().work()) >= 0
                && chain.find(peer.tip()).isEmpty()
                && peers.stream().noneMatch(other -> isAskedFor(other, peer.tip()));
    }

    private static boolean isBeingAsked(SyncPeer peer) {
        return peer.headerRequest != null && !peer.headersOverdue;
    }

    private static boolean isAskedFor(SyncPeer peer, BlockHash tip) {
        HeaderRequest request = peer.headerRequest;
        return request != null && !peer.headersOverdue && request.tip().equals(tip);
    }

    private void requestAgain(SyncPeer peer, Collection<SyncPeer> peers) {
        peer.headerProof = null;
        ask(peer, Optional.empty(), Optional.empty(), peers);
    }

    private void ask(
            SyncPeer peer, Optional<BlockEntry> continuation, Optional<BlockHash> from, Collection<SyncPeer> peers) {
        if (chain.needsNewerRules()) {
            return;
        }
        List<BlockHash> locator = new ArrayList<>(chain.locator());
        from.ifPresent(hash -> {
            // The locator covers only the best branch. Without this, the peer would send the same headers again.
            locator.addFirst(hash);
            if (locator.size() > MessageLimits.MAX_LOCATOR) {
                locator.remove(locator.size() - 2);
            }
        });
        if (!peer.ask(new Message.GetHeaders(List.copyOf(locator)))) {
            return;
        }
        peer.askedForHeaders(clock.millis());
        peer.headersOverdue = false;
        peer.headerRequest = new HeaderRequest(
                continuation,
                peer.tip(),
                peer.work(),
                clock.millis(),
                timers.after(TIMEOUT_MILLIS, () -> timedOut(peer, peers)));
    }

    private void timedOut(SyncPeer peer, Collection<SyncPeer> peers) {
        peer.headersOverdue = true;
        peer.distrust();
        ask(peers);
    }

    /** Whether a full response made progress, so that repeated requests terminate. */
    private static boolean isBeyond(BlockEntry last, Optional<BlockEntry> continuation) {
        return continuation
                .map(from -> last.header().height() > from.header().height())
                .orElse(true);
    }

    /** The answers ended without the tip that was claimed: the peer has moved to a known one, or it lied. */
    private void settle(SyncPeer peer, HeaderRequest request, BlockEntry last) {
        BlockEntry best = chain.find(chain.bestHeader().hash()).orElseThrow();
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

    private Optional<BlockEntry> accepted(SyncPeer peer, HeaderOutcome outcome, List<BlockHeader> headers) {
        return switch (outcome) {
            case HeaderOutcome.Accepted(int added, BlockEntry last) -> {
                proveTip(peer);
                yield Optional.of(last);
            }
            // Announced on a weak branch: if it leads to more work, its headers will show it.
            case HeaderOutcome.Unproven _, HeaderOutcome.Proven _ -> Optional.empty();
            case HeaderOutcome.Rejected(int index, Rejection rejection) -> {
                refused(peer, headers.get(index), rejection);
                yield Optional.empty();
            }
        };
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
