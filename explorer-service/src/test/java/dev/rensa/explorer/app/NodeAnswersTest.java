package dev.rensa.explorer.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.rensa.explorer.fixture.FakeNode;
import dev.rensa.explorer.fixture.FakeNodeServer;
import dev.rensa.explorer.fixture.JoinedNetwork;
import dev.rensa.explorer.fixture.SplitNetwork;
import dev.rensa.explorer.observe.RestObservedNode;
import dev.rensa.fixture.Patience;
import dev.rensa.protocol.api.route.NodeApi;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.node.BelowBaseException;
import dev.rensa.service.node.NodeUnavailableException;
import io.quarkus.test.common.TestResourceScope;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** How the REST client reads the answers of a node that lacks something. */
@QuarkusTest
@WithTestResource(value = SplitNetwork.class, scope = TestResourceScope.MATCHING_RESOURCES)
class NodeAnswersTest {

    private static final BlockHash UNKNOWN = BlockHash.fromHex("00".repeat(32));

    @Test
    void shouldNotTakeTheBaseOfANodeForTheEndOfItsChain() {
        try (FakeNodeServer server =
                        new FakeNodeServer(new FakeNode(1, JoinedNetwork.CHAIN).joinedAt(JoinedNetwork.BASE));
                RestObservedNode joined = client(URI.create(server.url()))) {
            BlockHash old = JoinedNetwork.CHAIN.at(JoinedNetwork.BASE).hash();

            assertThatThrownBy(() -> joined.blocksFrom(1, 10)).isInstanceOf(BelowBaseException.class);
            assertThatThrownBy(() -> joined.block(old)).isInstanceOf(BelowBaseException.class);
            assertThat(joined.hashAt(JoinedNetwork.BASE)).contains(old);
            assertThat(joined.block(UNKNOWN)).isEmpty();
            assertThat(joined.blocksFrom(JoinedNetwork.CHAIN.height() + 1, 10)).isEmpty();
            assertThat(joined.hashAt(JoinedNetwork.CHAIN.height() + 1)).isEmpty();
        }
    }

    @Test
    void shouldNotTakeAnyOther404ForAnAnswerOfANode() throws IOException {
        HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext("/", exchange -> {
            exchange.getResponseHeaders().put("Content-Type", List.of("text/html"));
            exchange.sendResponseHeaders(404, 0);
            exchange.getResponseBody()
                    .write("<h1>404 Not Found</h1>".getBytes(java.nio.charset.StandardCharsets.UTF_8));
            exchange.close();
        });
        proxy.start();
        try (RestObservedNode client =
                client(URI.create("http://127.0.0.1:" + proxy.getAddress().getPort()))) {
            assertThatThrownBy(() -> client.block(UNKNOWN))
                    .isInstanceOf(NodeUnavailableException.class)
                    .hasMessageContaining("is it a node?");
            assertThatThrownBy(() -> client.blocksFrom(1, 10)).isInstanceOf(NodeUnavailableException.class);
        } finally {
            proxy.stop(0);
        }
    }

    @Test
    void shouldTellTheEndOfAStateFromAStateThatIsNotKept() throws IOException {
        Map<String, byte[]> pages = Map.of("height=10", new byte[] {7}, "height=10&after=07", new byte[0]);
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/history/state", exchange -> {
            String query = exchange.getRequestURI().getQuery();
            byte[] page = pages.getOrDefault(query, new byte[0]);
            exchange.getResponseHeaders().add("Content-Type", NodeApi.PACKED);
            exchange.sendResponseHeaders(pages.containsKey(query) ? 200 : 404, page.length == 0 ? -1 : page.length);
            exchange.getResponseBody().write(page);
            exchange.close();
        });
        node.start();
        try (RestObservedNode client =
                client(URI.create("http://127.0.0.1:" + node.getAddress().getPort()))) {
            assertThat(client.statePage(10, new byte[0]).orElseThrow()).containsExactly(7);
            assertThat(client.statePage(10, new byte[] {7}).orElseThrow()).isEmpty();
            assertThat(client.statePage(20, new byte[0])).isEmpty();
        } finally {
            node.stop(0);
        }
    }

    private static RestObservedNode client(URI url) {
        return new RestObservedNode(url, Patience.BOUND, Patience.BOUND);
    }
}
