package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.api.NodeEvent;
import dev.rensa.service.loop.WorkLoop;
import dev.rensa.service.node.NodeEventStream;
import dev.rensa.service.node.StreamReader;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.Nodes;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Lets the tracker read a block of a quorum network as soon as the best node announces it. The event of a small block
 * carries that block, which saves a request. The tracker's rounds find every block without events. Blocks that arrive during a commit share the next one.
 */
public final class BlockListener implements AutoCloseable {

    /** How often the stream is checked while no block arrives. This costs no request. */
    private static final Duration CHECK = Duration.ofSeconds(1);

    /** A stream counts as broken if it has not announced a block this long after a round found it. */
    static final Duration MAX_DELAY = Duration.ofSeconds(3);

    private final Nodes nodes;
    private final Tracker tracker;
    private final Function<URI, NodeEventStream> streams;
    private final Clock clock;
    private final Semaphore news = new Semaphore(0);
    private final WorkLoop loop;
    private volatile long announced;

    // Owned by the loop's thread.
    private @Nullable String url;
    private @Nullable StreamReader reader;
    private @Nullable PushedBlocks pushed;
    private long heardHeight;
    private long upToDateMillis;

    /**
     * Starts its thread.
     *
     * @param streams makes the stream of block events of a node
     */
    public BlockListener(Nodes nodes, Tracker tracker, Function<URI, NodeEventStream> streams, Clock clock) {
        this.nodes = nodes;
        this.tracker = tracker;
        this.streams = streams;
        this.clock = clock;
        this.loop = new WorkLoop("block-listener", CHECK, Duration.ofSeconds(10), this::step, () -> listenTo(null));
        loop.start();
    }

    private void step() throws InterruptedException {
        keepStream();
        if (news.tryAcquire(CHECK.toMillis(), TimeUnit.MILLISECONDS)) {
            news.drainPermits();
            heardHeight = announced;
            upToDateMillis = clock.millis();
            Runnable advance = () -> tracker.advance(heardHeight);
            Optional.ofNullable(pushed).ifPresentOrElse(blocks -> blocks.use(advance), advance);
        }
    }

    private void keepStream() {
        Node best = nodes.network()
                .filter(Network::isQuorum)
                .flatMap(_ -> nodes.usable().stream().findFirst())
                .orElse(null);
        long now = clock.millis();
        if (tracker.height() <= heardHeight) {
            upToDateMillis = now;
        }
        // A connection can die without notice, and its reader would then wait forever.
        if (!Objects.equals(best == null ? null : best.url(), url)
                || Math.abs(now - upToDateMillis) > MAX_DELAY.toMillis()) {
            listenTo(best);
            heardHeight = tracker.height();
            upToDateMillis = now;
        }
        if (reader != null) {
            reader.openIfDue(now);
        }
    }

    private void listenTo(@Nullable Node node) {
        if (reader != null) {
            reader.stop();
        }
        url = null;
        reader = null;
        pushed = null;
        if (node != null) {
            PushedBlocks blocks = new PushedBlocks(node);
            url = node.url();
            reader = new StreamReader(streams.apply(URI.create(url)), "block-events", event -> hear(event, blocks));
            pushed = blocks;
        }
    }

    private void hear(NodeEvent event, PushedBlocks blocks) {
        if (event instanceof NodeEvent.BlockConnected block) {
            blocks.add(block);
            announced = block.height();
            news.release();
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
