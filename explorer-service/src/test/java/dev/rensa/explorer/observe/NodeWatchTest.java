package dev.rensa.explorer.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.explorer.fixture.FakeNode;
import dev.rensa.explorer.fixture.TestChain;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.service.node.NodeEventStream;
import dev.rensa.service.node.NodeSources;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One node behind a fallback name, while DNS lists an old address and then the right one. */
class NodeWatchTest {

    private static final String OLD = "10.0.0.1";
    private static final String NEW = "10.0.0.2";
    private static final String SEED = "10.96.0.7";

    private static final NodeEventStream SILENT = (_, _) -> {
        throw new IOException("this node sends no events");
    };

    private String listed = OLD;
    private Runnable duringTimeout = () -> {};
    private final List<String> seenAt = new ArrayList<>();
    private final Queue<Runnable> polls = new ArrayDeque<>();
    private final NodeDirectory directory = new NodeDirectory(() -> 1_000, null);
    private final NodeWatch watch = new NodeWatch(
            new NodeSources("rensa.explorer", List.of(), List.of("nodes:8080"), List.of("seed:8080"), host ->
                    new InetAddress[] {InetAddress.ofLiteral(host.equals("seed") ? SEED : listed)}),
            directory,
            this::client,
            _ -> new EventStreams(SILENT, Optional.empty()),
            new ObservationListener() {
                @Override
                public void seen(NodeView node, @Nullable NodeView before, ObservedNode client) {
                    seenAt.add(node.url().getHost());
                }
            },
            polls::add,
            () -> 1_000);

    @AfterEach
    void stop() {
        watch.close();
    }

    @Test
    void shouldMoveFromTheFallbackToTheNodesOwnAddress() {
        look();
        look();
        assertThat(directory.reachable())
                .extracting(view -> view.url().getHost())
                .containsExactly(SEED);

        listed = NEW;
        look();
        assertThat(seenAt).as("one address reports the node").containsOnly(SEED);
        watch.discoverNodes();

        assertOnlyTheNewAddress();
    }

    @Test
    void shouldForgetAnAddressThatIsDroppedDuringItsPoll() {
        duringTimeout = () -> {
            listed = NEW;
            watch.discoverNodes();
        };
        look();
        look();

        assertOnlyTheNewAddress();
    }

    private void assertOnlyTheNewAddress() {
        assertThat(directory.views())
                .allMatch(NodeView::reachable)
                .extracting(view -> view.url().getHost())
                .containsExactly(NEW);
    }

    private void look() {
        watch.discoverNodes();
        while (!polls.isEmpty()) {
            polls.remove().run();
        }
    }

    private FakeNode client(URI address) {
        return new FakeNode(1, TestChain.start()) {
            @Override
            public URI url() {
                return address;
            }

            @Override
            public StatusView status() {
                if (address.getHost().equals(OLD)) {
                    duringTimeout.run();
                    this.stop();
                }
                return super.status();
            }
        };
    }
}
