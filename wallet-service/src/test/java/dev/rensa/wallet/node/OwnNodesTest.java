package dev.rensa.wallet.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnNodesTest {

    private static final List<URI> LISTED = List.of(URI.create("http://a"), URI.create("http://b"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http://a,http://b/   | http://a http://b
            http://b             | http://b
            dns                  | http://found
            http://b,dns         | http://b http://found
            http://gone          | http://a
            """)
    void shouldBelieveTheNamedNodesOrElseTheFirst(String setting, String own) {
        Stream<NodeHealth> nodes =
                Stream.of("http://a", "http://b", "http://found").map(NodeHealth::unseen);

        assertThat(OwnNodes.parse(List.of(setting.split(",")), LISTED, true).among(nodes))
                .map(NodeHealth::url)
                .containsExactly(own.split(" "));
    }

    @Test
    void shouldRefuseAnEntryThatIsNoUrl() {
        assertThatThrownBy(() -> OwnNodes.parse(List.of("all"), LISTED, false))
                .hasMessageContaining("rensa.wallet.own-nodes");
    }
}
