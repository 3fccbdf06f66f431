package dev.rensa.explorer.api.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.explorer.api.view.NodeRef;
import dev.rensa.explorer.api.view.SearchInfo.Match;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.ValidatorKeyText;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NodeSearchTest {

    private static final String BANK = "79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798";
    private static final String IMPOSTOR = "c6047f9441ed7d6d3045406e95c07cd85c778e4b8cef3ca7abac09b95c709ee5";

    @Test
    void shouldFindANodeByEitherFormOfItsKey() {
        assertThat(labels(ValidatorKeyText.of(PublicKey.fromHex(BANK)))).containsExactly("bank");
        assertThat(labels("79be")).containsExactly("bank");
    }

    @Test
    void shouldNeitherFindNorShowAClaimedName() {
        assertThat(labels("bank")).containsExactly("bank");
        assertThat(labels("c604")).containsExactly(IMPOSTOR);
    }

    private static Stream<String> labels(String query) {
        Stream<NodeRef> known = Stream.of(new NodeRef(BANK, "bank", false), new NodeRef(IMPOSTOR, "bank", true));
        return Search.findNodes(SearchTerm.of(query), known).stream().map(Match::label);
    }
}
