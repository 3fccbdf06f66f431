package dev.rensa.explorer.observe;

import dev.rensa.explorer.observe.NodeView.Report;
import dev.rensa.protocol.api.NodeEvent;
import dev.rensa.protocol.api.NodeEvent.BlockConnected;
import dev.rensa.protocol.api.NodeEvent.Gap;
import dev.rensa.protocol.api.NodeEvent.PeerChanged;
import dev.rensa.protocol.api.NodeEvent.Reorganisation;
import dev.rensa.protocol.api.NodeEvent.TransactionChanged;
import dev.rensa.protocol.api.NodeEvent.ValidatorChanged;
import dev.rensa.service.node.NodeSources.Contact;
import dev.rensa.service.node.NodeTooOldException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.service.node.StreamReader;
import dev.rensa.service.proof.UnprovenException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;

/**
 * Follows whatever node answers at one address: polls its status on request, and listens to its events while it is
 * reachable. The event of a block triggers a poll, so a head is seen as it changes and not a second later.
 */
final class NodeFollower implements AutoCloseable {

    /** Blocks that follow each other more closely share a poll, which costs far more than their events. */
    private static final long MIN_POLL_GAP_MILLIS = 250;

    private static final Logger LOG = Logger.getLogger(NodeFollower.class);

    private final ObservedNode client;
    private final StreamReader chainEvents;
    private final List<StreamReader> streams;
    private final NodeDirectory directory;
    private final ObservationListener listener;
    private final Executor executor;
    private final LongSupplier clock;

    private final AtomicBoolean pollQueued = new AtomicBoolean();
    private final ReentrantLock polling = new ReentrantLock();
    private final AtomicBoolean closed = new AtomicBoolean();

    /** Written under {@link #polling}, read by the events' thread too. */
    private volatile NodeView view;

    private volatile Contact lastContact = Contact.NOT_ASKED;

    NodeFollower(
            ObservedNode client,
            EventStreams eventStreams,
            NodeDirectory directory,
            ObservationListener listener,
            Executor executor,
            LongSupplier clock) {
        this.client = client;
        URI url = client.url();
        this.chainEvents = new StreamReader(eventStreams.chain(), "events-" + url, this::onEvent);
        this.streams = eventStreams
                .transactions()
                .map(stream -> new StreamReader(stream, "transactions-" + url, this::onEvent))
                .map(transactions -> List.of(chainEvents, transactions))
                .orElse(List.of(chainEvents));
        this.directory = directory;
        this.listener = listener;
        this.executor = executor;
        this.clock = clock;
        this.view = NodeView.unknown(client.url(), "it has not been asked yet");
    }

    URI url() {
        return client.url();
    }

    Contact lastContact() {
        return lastContact;
    }

    /**
     * Takes the place of another address of the same node, so that the node stays reachable when that one is dropped.
     */
    void takeOver(URI dropped) {
        directory.move(dropped, view, client);
    }

    /** Schedules a poll. Calls before it starts are combined into one. */
    void requestPoll() {
        schedule(this::poll);
    }

    private void pollAfterGap() {
        long leftMillis = view.lastSeenMillis() + MIN_POLL_GAP_MILLIS - clock.getAsLong();
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(Math.min(leftMillis, MIN_POLL_GAP_MILLIS)));
        poll();
    }

    private void schedule(Runnable poll) {
        if (!closed.get() && pollQueued.compareAndSet(false, true)) {
            try {
                executor.execute(poll);
            } catch (RejectedExecutionException e) {
                // The explorer is stopping.
                pollQueued.set(false);
            }
        }
    }

    /** Polls the node now. */
    void poll() {
        polling.lock();
        try {
            pollQueued.set(false);
            if (closed.get()) {
                return;
            }
            NodeView previous = view;
            view = requestStatus(previous);
            lastContact = view.reachable() ? Contact.ANSWERED : Contact.FAILED;
            NodeView elsewhere;
            // The address may have been released during the request. Recording it then would list it permanently.
            synchronized (this) {
                if (closed.get()) {
                    return;
                }
                directory.reclaim(previous, client);
                elsewhere = directory.record(view, client).orElse(null);
            }
            if (view.reachable()) {
                boolean sameNode =
                        previous.reported() != null && previous.identity().equals(view.identity());
                boolean moved = elsewhere != null && !elsewhere.url().equals(url());
                if (directory.isListed(view)) {
                    listener.seen(view, sameNode && !moved ? previous : elsewhere, client);
                }
                streams.forEach(stream -> stream.openIfDue(clock.getAsLong()));
            } else {
                streams.forEach(StreamReader::stop);
                if (previous.reachable() && directory.isListed(view)) {
                    listener.lost(view);
                }
            }
        } finally {
            polling.unlock();
        }
    }

    private NodeView requestStatus(NodeView previous) {
        long askedMillis = clock.getAsLong();
        long askedNanos = System.nanoTime();
        try {
            Report report = ReportReader.read(client.status());
            double latencyMillis = (System.nanoTime() - askedNanos) / 1e6;
            long offset = report.status().timeMillis() - (askedMillis + Math.round(latencyMillis / 2));
            boolean known = previous.reported() != null
                    && previous.identity().equals(report.status().nodeKey());
            long first = known ? previous.firstSeenMillis() : askedMillis;
            return new NodeView(
                    url(), report, true, null, first, clock.getAsLong(), latencyMillis, offset, chainEvents.isOpen());
        } catch (UnprovenException e) {
            return previous.lost("it fails the proof and is not used: " + e.getMessage());
        } catch (NodeTooOldException e) {
            String reason = String.valueOf(e.getMessage());
            if (!reason.equals(previous.trouble())) {
                LOG.warnf("node %s is not used: %s", url(), reason);
            }
            return previous.lost(reason);
        } catch (NodeUnavailableException e) {
            return previous.lost(e.getMessage() == null ? "it does not answer" : e.getMessage());
        }
    }

    private void onEvent(NodeEvent event) {
        if (!directory.isListed(view)) {
            return;
        }
        switch (event) {
            case BlockConnected block -> {
                // A node that catches up has no proofs yet, and thousands of events.
                if (view.report().filter(it -> it.status().ready()).isPresent() && client.confirms(block)) {
                    listener.blockConnected(view, block);
                }
                schedule(this::pollAfterGap);
            }
            case Reorganisation reorganisation -> {
                listener.reorganised(view, reorganisation);
                requestPoll();
            }
            // The status shows what was missed.
            case Gap gap -> requestPoll();
            case TransactionChanged changed -> listener.transactionChanged(view, changed);
            case PeerChanged peer -> requestPoll();
            case ValidatorChanged validator -> requestPoll();
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            closed.set(true);
        }
        streams.forEach(StreamReader::stop);
        client.close();
    }
}
