package dev.rensa.explorer.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.explorer.fixture.FakeNode;
import dev.rensa.explorer.fixture.TestWatch;
import dev.rensa.explorer.fixture.VotingNetwork;
import dev.rensa.explorer.observe.NodeView;
import dev.rensa.protocol.api.ValidatorsView;
import dev.rensa.protocol.api.ValidatorsView.ValidatorView;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ValidatorReportsTest {

    private final AtomicLong clock = new AtomicLong(1_000_000);
    private final ValidatorReports book = new ValidatorReports(clock::get);

    @Test
    void shouldAskVotingNodesNowAndThenAndForgetLostOnes() {
        FakeNode node = new FakeNode(1, VotingNetwork.CHAIN, VotingNetwork.GENESIS);
        NodeView view = seen(node);
        book.seen(view, null, node);
        assertThat(book.of(node.key()).orElseThrow().problem()).isNull();

        node.complain("stuck");
        book.seen(view, null, node);
        assertThat(book.of(node.key()).orElseThrow().problem()).isNull();
        clock.addAndGet(2_000);
        book.seen(view, null, node);
        assertThat(book.of(node.key()).orElseThrow().problem()).isEqualTo("stuck");

        book.lost(view);
        assertThat(book.of(node.key())).isEmpty();
    }

    @Test
    void shouldIgnoreAnswersThatLackFields() {
        FakeNode node = new FakeNode(1, VotingNetwork.CHAIN, VotingNetwork.GENESIS) {
            @Override
            public Optional<ValidatorsView> validators() {
                ValidatorView nameless = new ValidatorView("no key", false, true, 0, 0, 0, null, null, null, null);
                return Optional.of(
                        new ValidatorsView(0, null, 1, 0, 1, 0, 0, null, List.of(nameless), List.of(), null, null));
            }
        };

        book.seen(seen(node), null, node);

        assertThat(book.of(node.key())).isEmpty();
    }

    private static NodeView seen(FakeNode node) {
        return new TestWatch(node).tick().directory().views().getFirst();
    }
}
