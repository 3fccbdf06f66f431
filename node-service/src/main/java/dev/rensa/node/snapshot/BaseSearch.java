package dev.rensa.node.snapshot;

import dev.rensa.node.chain.BaseRules.ProvenBase;
import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Asks peers for a proven checkpoint, and lets the chain begin there: at once if the node is empty and wants that, and
 * otherwise if no peer has the next block. {@link SnapshotJoin} then fetches a state. Writer thread only, except for
 * {@link #isBehind} and {@link #problem}.
 */
public final class BaseSearch {

    /** The pause between two requests to a peer, and how long the chain must stand still before any is sent. */
    static final long PAUSE_MILLIS = 5_000;

    /** How long a peer with the next block is waited for. Discovered nodes respond within seconds. */
    static final long GAP_MILLIS = 10_000;

    /** How long a node that may jump believes a claim of the next block, if another peer has deleted that block. */
    private static final long CLAIM_MILLIS = 60_000;

    /** How long an empty node counts as such, although blocks arrive. Peers that have just started have no state yet. */
    private static final long EMPTY_MILLIS = 60_000;

    private static final long UNKNOWN = Long.MAX_VALUE;

    private final Chain chain;
    private final HistoryPolicy policy;
    private final InstantSource clock;
    private final BackgroundWork work;
    private final List<Runnable> whenMoved;
    private final Map<NodeKey, Source> sources = new LinkedHashMap<>();

    /** The lowest height that this node needs of its peers, and since when. */
    private long needed;

    private long neededSinceMillis;

    /** See {@link #EMPTY_MILLIS}. */
    private long emptyUntilMillis = Long.MIN_VALUE;

    /** The newest proven checkpoint that was not taken, and since when there has been one. */
    private Optional<ProvenBase> found = Optional.empty();

    private long foundMillis;
    private volatile long foundHeight;
    private volatile Optional<StandstillView> problem = Optional.empty();

    private static final class Source {
        private final PeerLink link;
        private long height;
        private long baseHeight = UNKNOWN;
        private boolean lacksTrustedBlock;
        private boolean isAsked;
        private long notBeforeMillis = Long.MIN_VALUE;

        Source(PeerLink link) {
            this.link = link;
        }
    }

    /**
     * Starts without peers.
     *
     * @param whenMoved called in this order after the chain has begun at a checkpoint
     */
    public BaseSearch(
            Chain chain, HistoryPolicy policy, InstantSource clock, BackgroundWork work, List<Runnable> whenMoved) {
        this.chain = chain;
        this.policy = policy;
        this.clock = clock;
        this.work = work;
        this.whenMoved = whenMoved;
    }

    /** Whether validators have certified a checkpoint above the head. */
    public boolean isBehind() {
        return foundHeight > chain.head().height();
    }

    /** What the operator must do, if this node cannot get its next block. */
    public Optional<StandstillView> problem() {
        return problem;
    }

    public void connected(PeerLink link) {
        if (chain.baseRules().isPresent()) {
            sources.put(link.key(), new Source(link));
            announced(link, link.info().height());
        }
    }

    public void disconnected(NodeKey key) {
        sources.remove(key);
    }

    /** A peer claims a tip. */
    public void announced(PeerLink link, long height) {
        Source source = sources.get(link.key());
        if (source != null) {
            source.height = height;
            ask(source);
        }
    }

    /** To be called every few seconds. */
    public void tick() {
        noteProgress();
        List.copyOf(sources.values()).forEach(this::ask);
        found = found.filter(chain.installer()::mayBeginAt);
        foundHeight = found.map(base -> base.header().height()).orElse(0L);
        long waited = clock.millis() - Math.max(foundMillis, neededSinceMillis);
        boolean isDeleted =
                sources.values().stream().anyMatch(it -> it.baseHeight != UNKNOWN && it.baseHeight >= needed);
        boolean doubtsClaims = mayJump() && isDeleted && waited >= CLAIM_MILLIS;
        boolean isOffered = !doubtsClaims
                && sources.values().stream().anyMatch(it -> it.baseHeight < needed && it.height >= needed);
        Optional<ProvenBase> afterGap = found.filter(_ -> waited >= GAP_MILLIS && !isOffered);
        problem = afterGap.flatMap(this::obstacle)
                .map(message -> StandstillView.of(StandstillCode.BLOCKS_MISSING, message))
                .or(() -> found.isEmpty() && waited >= GAP_MILLIS ? deletedTrustedBlock() : Optional.empty());
        afterGap.filter(_ -> problem.isEmpty()).ifPresent(this::begin);
    }

    /** Only the operator can choose another anchor, because the word of peers is what it protects against. */
    private Optional<StandstillView> deletedTrustedBlock() {
        long trusted = chain.trustedHeight();
        List<Source> beyond =
                sources.values().stream().filter(it -> it.height >= trusted).toList();
        if (chain.bestHeader().height() >= trusted
                || beyond.isEmpty()
                || !beyond.stream().allMatch(it -> it.lacksTrustedBlock)) {
            return Optional.empty();
        }
        return Optional.of(StandstillView.of(
                StandstillCode.TRUSTED_BLOCK_MISSING,
                "The peers say that they have deleted block " + trusted + " of rensa.trusted-block. Set it to a newer"
                        + " block, and restart this node. Take HEIGHT:HASH from height and tip in GET /status of a"
                        + " node that you trust."));
    }

    /** Why the node must not give up its blocks for a checkpoint. */
    private Optional<String> obstacle(ProvenBase base) {
        if (!mayJump()) {
            return Optional.of(advice());
        }
        if (!isEmpty() && base.followsUnknownRestore(chain.bestHeader().height())) {
            return Optional.of("The ledger was restored while this node was away, so it may have lost payments. Stop"
                    + " it, save its blocks with the command backup into a new folder, and delete its chain.");
        }
        long saved = chain.history().backupHeight().orElse(Long.MAX_VALUE);
        return Optional.of("No peer has block " + needed + " any more, and the backup lacks this node's blocks above "
                        + saved + ". The node joins again after the next backup, or after DELETE /history/backup.")
                .filter(_ -> !isEmpty() && saved < chain.head().height());
    }

    private boolean mayJump() {
        return policy.mode() != SyncMode.FULL && (isEmpty() || policy.window().isPresent());
    }

    private String advice() {
        return "No peer has block " + needed + " any more, so this node cannot catch up. Connect it to a node that has"
                + " the block. Or stop it and delete its chain. Then import a backup to get all blocks, or start it"
                + " without rensa.sync.mode=full to join from a checkpoint.";
    }

    private void noteProgress() {
        long next = (chain.awaitsState() ? chain.bestHeader() : chain.head()).height() + 1;
        if (next != needed) {
            needed = next;
            neededSinceMillis = clock.millis();
        }
    }

    /** A node with less than one interval of blocks has nothing to lose. */
    private boolean isEmpty() {
        return chain.head().height() < chain.genesis().checkpointInterval();
    }

    private void ask(Source source) {
        noteProgress();
        long now = clock.millis();
        boolean isWanted = chain.awaitsState()
                || ((isEmpty() || now < emptyUntilMillis) && policy.mode() != SyncMode.FULL)
                || now - neededSinceMillis >= PAUSE_MILLIS;
        if (!isWanted
                || source.isAsked
                || now < source.notBeforeMillis
                || chain.newestCommitted(source.height) < needed
                || chain.needsNewerRules()) {
            return;
        }
        source.isAsked = source.link.send(new Message.GetBase(chain.trustedHeight()));
        source.notBeforeMillis = now + PAUSE_MILLIS;
        if (isEmpty()) {
            emptyUntilMillis = now + EMPTY_MILLIS;
        }
    }

    public void received(PeerLink link, Message.Base answer) {
        Source source = sources.get(link.key());
        if (source == null || !source.isAsked) {
            link.penalise(10, new Rejection(RejectionReason.UNEXPECTED_MESSAGE, "the peer sent a checkpoint unasked"));
            return;
        }
        source.isAsked = false;
        source.lacksTrustedBlock = !answer.proof().hasRemaining() && answer.baseHeight() >= chain.trustedHeight();
        if (answer.proof().hasRemaining()) {
            work.run(() -> verify(source, answer));
        }
    }

    /** Runs off the writer thread. */
    private Runnable verify(Source source, Message.Base answer) {
        try {
            Optional<ProvenBase> base = chain.baseRules().orElseThrow().verify(answer.proofBytes());
            return () -> base.filter(chain.installer()::mayBeginAt).ifPresent(it -> {
                // The blocks of a peer on another history, such as the survivor of a restore, are of no use.
                source.baseHeight = answer.baseHeight();
                proved(it);
            });
        } catch (MalformedException e) {
            return () -> source.link.penalise(100, e.rejection());
        }
    }

    private void proved(ProvenBase base) {
        if (!RulesVersion.isKnown(base.header().version())) {
            return;
        }
        if (chain.awaitsState()) {
            if (base.header().height() > chain.bestHeader().height()) {
                begin(base);
            }
        } else if (policy.prefers(base) && (isEmpty() || clock.millis() < emptyUntilMillis)) {
            begin(base);
        } else if (found.isEmpty() || base.header().height() > foundHeight) {
            foundMillis = found.isEmpty() ? clock.millis() : foundMillis;
            found = Optional.of(base);
            foundHeight = base.header().height();
        }
    }

    private void begin(ProvenBase base) {
        chain.installer().beginAt(base);
        emptyUntilMillis = Long.MIN_VALUE;
        found = Optional.empty();
        foundHeight = 0;
        whenMoved.forEach(Runnable::run);
    }
}
