package dev.rensa.service.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.service.node.NodeSources.Contact;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeSourcesTest {

    private List<String> addresses = List.of("10.0.0.1", "fd00::2");

    @Test
    void shouldTakeEveryAddressOfANameForANode() {
        assertThat(sources("nodes:8080").addresses(_ -> Contact.ANSWERED))
                .containsExactly(
                        URI.create("http://seed:8080"),
                        URI.create("http://10.0.0.1:8080"),
                        URI.create("http://[fd00:0:0:0:0:0:0:2]:8080"));
    }

    @Test
    void shouldResolveAfreshEachTime() {
        NodeSources sources = sources("nodes:8080");
        sources.addresses(_ -> Contact.ANSWERED);

        addresses = List.of("10.0.0.9");

        assertThat(sources.addresses(_ -> Contact.ANSWERED))
                .containsExactly(URI.create("http://seed:8080"), URI.create("http://10.0.0.9:8080"));
    }

    @Test
    void shouldKeepTheAddressesWhileANameDoesNotResolveAndSaySo() {
        NodeSources sources = sources("nodes:8080");
        sources.addresses(_ -> Contact.ANSWERED);

        addresses = List.of();

        assertThat(sources.addresses(_ -> Contact.ANSWERED)).hasSize(3);
        assertThat(sources.troubles()).containsOnlyKeys("nodes:8080");
    }

    @Test
    void shouldNameASettingThatCannotBeRead() {
        assertThatThrownBy(() -> sources("nodes")).hasMessageContaining("rensa.explorer.dns-names: `nodes`");
        assertThatThrownBy(() -> new NodeSources(
                        "rensa.explorer", List.of(URI.create("node-1:8080")), List.of(), List.of(), this::resolve))
                .hasMessageContaining("rensa.explorer.nodes: `node-1:8080`");
    }

    @Test
    void shouldUseTheFallbackOnlyWhileNoOtherAddressAnswers() {
        addresses = List.of("10.96.0.7");
        URI node = URI.create("http://node:8080");
        URI fallback = URI.create("http://10.96.0.7:8080");
        NodeSources sources =
                new NodeSources("rensa.wallet", List.of(node), List.of(), List.of("seed:8080"), this::resolve);

        assertThat(sources.addresses(_ -> Contact.NOT_ASKED)).containsExactly(node);
        assertThat(sources.addresses(_ -> Contact.FAILED)).containsExactly(node, fallback);
        addresses = List.of();
        assertThat(sources.addresses(_ -> Contact.NOT_ASKED)).containsExactly(node, fallback);
        assertThat(sources.troubles()).containsOnlyKeys("seed:8080");

        assertThat(sources.addresses(_ -> Contact.ANSWERED)).containsExactly(node);
        assertThat(sources.troubles()).isEmpty();
    }

    @Test
    void shouldNameAnInvalidFallback() {
        assertThatThrownBy(() -> new NodeSources("rensa.wallet", List.of(), List.of(), List.of("seed"), this::resolve))
                .hasMessageContaining("rensa.wallet.fallback-dns-names: `seed`");
    }

    private NodeSources sources(String name) {
        return new NodeSources(
                "rensa.explorer", List.of(URI.create("http://seed:8080")), List.of(name), List.of(), this::resolve);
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
