package dev.rensa.wallet.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.service.node.NodePool;
import dev.rensa.service.node.NodeSources;
import dev.rensa.service.node.NodeSources.Contact;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestClock;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NodePoolTest {

    private static final URI SEED = URI.create("http://seed:8080");

    private final TestClock clock = new TestClock();
    private final FakeChain chain = FakeChain.development();
    private final Map<String, FakeNode> made = new HashMap<>();
    private List<String> addresses = List.of("10.0.0.1", "fd00::2");

    @Test
    void shouldTakeEveryAddressOfANameForANode() {
        NodePool<Node> pool = pool("nodes:8080");
        assertThat(urls(pool)).containsExactly("http://seed:8080");

        pool.refresh(_ -> Contact.ANSWERED);

        assertThat(urls(pool))
                .containsExactly("http://seed:8080", "http://10.0.0.1:8080", "http://[fd00:0:0:0:0:0:0:2]:8080");
    }

    @Test
    void shouldResolveAfreshEachTimeAndForgetAfterAWhileWhatIsNoLongerNamed() {
        NodePool<Node> pool = pool("nodes:8080");
        pool.refresh(_ -> Contact.ANSWERED);

        addresses = List.of("10.0.0.9");
        pool.refresh(_ -> Contact.ANSWERED);
        assertThat(urls(pool)).contains("http://10.0.0.1:8080", "http://10.0.0.9:8080");
        clock.pass(Nodes.KEEP_UNLISTED.plusMillis(1));
        pool.refresh(_ -> Contact.ANSWERED);

        assertThat(urls(pool)).containsExactly("http://seed:8080", "http://10.0.0.9:8080");
        assertThat(made.get("http://10.0.0.1:8080").isClosed()).isTrue();
        assertThat(made.get("http://10.0.0.9:8080").isClosed()).isFalse();
    }

    @Test
    void shouldKeepTheAddressesWhileTheNameDoesNotResolve() {
        NodePool<Node> pool = pool("nodes:8080");
        pool.refresh(_ -> Contact.ANSWERED);

        addresses = List.of();
        clock.pass(Nodes.KEEP_UNLISTED.plusMillis(1));
        pool.refresh(_ -> Contact.ANSWERED);

        assertThat(pool.clients()).hasSize(3);
    }

    @Test
    void shouldNotObeyANameWithoutEnd() {
        addresses = IntStream.range(0, 200).mapToObj(i -> "10.0.1." + i).toList();
        NodePool<Node> pool = pool("nodes:8080");

        pool.refresh(_ -> Contact.ANSWERED);

        assertThat(pool.clients()).hasSize(NodeSources.MAX_ADDRESSES);
    }

    @Test
    void shouldNameASettingThatCannotBeRead() {
        assertThatThrownBy(() -> pool("nodes")).hasMessageContaining("rensa.wallet.dns-names: `nodes`");
        assertThatThrownBy(() -> new NodeSources(
                        "rensa.wallet", List.of(URI.create("node-1:8080")), List.of(), List.of(), this::resolve))
                .hasMessageContaining("rensa.wallet.nodes: `node-1:8080`");
    }

    @Test
    void shouldPreferANamedAddressToTheFallbackBeforeItDropsTheFallback() {
        NodeSources.Resolver resolver =
                host -> host.equals("nodes") ? resolve(host) : new InetAddress[] {InetAddress.ofLiteral("10.96.0.7")};
        NodePool<Node> pool = Nodes.pool(
                new NodeSources("rensa.wallet", List.of(), List.of("nodes:8080"), List.of("seed:8080"), resolver),
                this::make,
                clock);
        Nodes nodes = new Nodes(pool::clients, new NodesPolicy(false, null, OwnNodes.FIRST, false), clock);
        addresses = List.of();
        pool.refresh(nodes::lastContact);
        nodes.refresh();
        assertThat(nodes.usable()).extracting(Node::url).containsExactly("http://10.96.0.7:8080");

        addresses = List.of("10.0.0.1");
        pool.refresh(nodes::lastContact);
        nodes.refresh();
        pool.refresh(nodes::lastContact);
        assertThat(urls(pool)).containsExactly("http://10.0.0.1:8080", "http://10.96.0.7:8080");

        clock.pass(Nodes.KEEP_UNLISTED.plusMillis(1));
        pool.refresh(nodes::lastContact);
        assertThat(urls(pool)).containsExactly("http://10.0.0.1:8080");
    }

    private NodePool<Node> pool(String name) {
        return Nodes.pool(
                new NodeSources("rensa.wallet", List.of(SEED), List.of(name), List.of(), this::resolve),
                this::make,
                clock);
    }

    private Node make(URI url) {
        FakeNode node = new FakeNode(url.toString(), chain);
        made.put(url.toString(), node);
        return node;
    }

    private static List<String> urls(NodePool<Node> pool) {
        return pool.clients().stream().map(Node::url).toList();
    }

    private InetAddress[] resolve(String host) throws UnknownHostException {
        if (addresses.isEmpty()) {
            throw new UnknownHostException(host);
        }
        InetAddress[] resolved = new InetAddress[addresses.size()];
        for (int i = 0; i < resolved.length; i++) {
            resolved[i] = InetAddress.ofLiteral(addresses.get(i));
        }
        return resolved;
    }
}
