package dev.rensa.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.peer.PeerNode;
import dev.rensa.node.peer.link.LinkRule;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.quorum.Validators;
import java.util.List;
import org.junit.jupiter.api.Test;

class ValidatorLinksTest {

    @Test
    void shouldReserveLinksOnlyBetweenValidators() {
        Validators validators = new Validators(List.of(key(1).key(), key(2).key()));

        assertThat(new ValidatorLinks(key(1), () -> validators, LinkRule.ALLOW_ALL).reserved())
                .containsExactly(key(2));
        assertThat(new ValidatorLinks(key(3), () -> validators, LinkRule.ALLOW_ALL).reserved())
                .isEmpty();
    }

    private static NodeKey key(int number) {
        return PeerNode.identity(number).nodeKey();
    }
}
