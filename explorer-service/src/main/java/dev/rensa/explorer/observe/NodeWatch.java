package dev.rensa.explorer.observe;

import dev.rensa.service.node.NodePool;
import dev.rensa.service.node.NodeSources;
import dev.rensa.service.node.NodeSources.Contact;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Keeps one follower for each address at which a node is looked for. */
public final class NodeWatch implements AutoCloseable {

    private final NodePool<NodeFollower> followers;
    private final NodeDirectory directory;
    private final AtomicBoolean discovering = new AtomicBoolean();

    /**
     * Creates a watch without followers.
     *
     * @param executor runs each request on its own (virtual) thread, because a silent node blocks it
     * @param clock milliseconds since 1970-01-01 UTC
     */
    public NodeWatch(
            NodeSources sources,
            NodeDirectory directory,
            Function<URI, ObservedNode> clients,
            Function<URI, EventStreams> eventStreams,
            ObservationListener listener,
            Executor executor,
            LongSupplier clock) {
        this.directory = directory;
        sources.fixed().stream().findFirst().ifPresent(directory::setOwn);
        this.followers = new NodePool<>(
                sources,
                url -> new NodeFollower(
                        clients.apply(url), eventStreams.apply(url), directory, listener, executor, clock),
                this::remove,
                Duration.ZERO,
                clock);
    }

    /** Discovers the current nodes and follows them. Returns immediately if another run is in progress. */
    public void discoverNodes() {
        if (!discovering.compareAndSet(false, true)) {
            return;
        }
        try {
            followers.refresh(NodeFollower::lastContact);
            pollAll();
        } finally {
            discovering.set(false);
        }
    }

    /** Whether any node answered its last poll. */
    public boolean hasAnswers() {
        return followers.clients().stream().anyMatch(follower -> follower.lastContact() == Contact.ANSWERED);
    }

    /** Polls the status of every node, each on its own thread. */
    public void pollAll() {
        followers.clients().forEach(NodeFollower::requestPoll);
    }

    /** Names in the configuration that do not resolve, each with the reason. */
    public Map<String, String> troubles() {
        return followers.troubles();
    }

    private void remove(URI url, NodeFollower follower) {
        follower.close();
        followers.clients().forEach(other -> other.takeOver(url));
        directory.release(url, "its address is no longer listed, neither in the configuration nor by DNS");
    }

    @Override
    public void close() {
        followers.clients().forEach(NodeFollower::close);
    }
}
