package dev.rensa.node.snapshot;

import dev.rensa.node.chain.Backfill;
import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Fetches the blocks below the base, one page at a time, while the node follows the network. Writer thread only. */
public final class PastDownload {

    /** The pause between two pages. It leaves most of the writer's time to the consensus. */
    private static final long PAUSE_MILLIS = 20;

    /** How long a peer may take before another one is asked. */
    private static final long TIMEOUT_MILLIS = 10_000;

    /** The pause before a peer is asked again that had nothing to give. */
    private static final long LACKING_MILLIS = 30_000;

    private final Chain chain;
    private final boolean isWanted;
    private final InstantSource clock;
    private final Timers timers;
    private final BackgroundWork work;
    private final Map<NodeKey, Source> sources = new LinkedHashMap<>();

    /** No request is sent before this time, because one is under way. */
    private long busyUntilMillis;

    private volatile boolean isUnfinished;

    private static final class Source {
        private final PeerLink link;
        private Optional<Backfill.Page> asked = Optional.empty();
        private long askedMillis;
        private long notBeforeMillis;

        /** When it connected, plus the time of all its pages. So neither delays nor a new key bring it forward. */
        private long turnMillis;

        Source(PeerLink link, long connectedMillis) {
            this.link = link;
            this.turnMillis = connectedMillis;
        }
    }

    public PastDownload(Chain chain, HistoryPolicy policy, InstantSource clock, Timers timers, BackgroundWork work) {
        this.chain = chain;
        this.isWanted = policy.wantsAllBlocks();
        this.clock = clock;
        this.timers = timers;
        this.work = work;
    }

    /** A warning while old blocks are missing, because the node is ready without them. From any thread. */
    public Optional<String> warning() {
        return Optional.of(
                        "This node lacks old blocks, and fetches them from a peer that has them all. Until GET /history"
                                + " shows them, delete no chain of another node.")
                .filter(_ -> isUnfinished);
    }

    public void connected(PeerLink link) {
        if (isWanted) {
            sources.put(link.key(), new Source(link, clock.millis()));
        }
    }

    public void disconnected(NodeKey key) {
        sources.remove(key);
    }

    /** To be called every few seconds. */
    public void tick() {
        long now = clock.millis();
        Optional<Backfill.Page> page = isWanted ? chain.backfill().next() : Optional.empty();
        isUnfinished = page.isPresent();
        if (page.isEmpty() || now < busyUntilMillis) {
            return;
        }
        sources.values().stream()
                .filter(source -> source.asked.isEmpty() && now >= source.notBeforeMillis)
                .min(Comparator.comparingLong(source -> source.turnMillis))
                .filter(source -> source.link.send(
                        new Message.GetPast(page.get().top(), page.get().hasBodies())))
                .ifPresent(source -> {
                    source.asked = page;
                    source.askedMillis = now;
                    busyUntilMillis = now + TIMEOUT_MILLIS;
                });
    }

    public void received(PeerLink link, Message.Past answer) {
        Source source = sources.get(link.key());
        if (source == null || source.asked.isEmpty()) {
            link.penalise(10, new Rejection(RejectionReason.UNEXPECTED_MESSAGE, "the peer sent old blocks unasked"));
            return;
        }
        Backfill.Page page = source.asked.get();
        source.asked = Optional.empty();
        source.turnMillis += PAUSE_MILLIS + clock.millis() - source.askedMillis;
        work.run(() -> check(source, page, answer.pageBytes()));
    }

    /** Runs off the writer thread. */
    private Runnable check(Source source, Backfill.Page page, byte[] bytes) {
        try {
            Optional<Runnable> storing =
                    bytes.length == 0 ? Optional.empty() : chain.backfill().check(page, bytes);
            return () -> {
                storing.ifPresentOrElse(Runnable::run, () -> source.notBeforeMillis = clock.millis() + LACKING_MILLIS);
                busyUntilMillis = 0;
                timers.after(PAUSE_MILLIS, this::tick);
            };
        } catch (MalformedException e) {
            return () -> source.link.penalise(100, e.rejection());
        }
    }
}
