package dev.rensa.wallet.node;

import static dev.rensa.fixture.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.FalseAnswers;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.service.node.NodeTooOldException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodesTest {

    private final FakeChain main = FakeChain.development();
    private final FakeNode first = new FakeNode("http://first", main);
    private final FakeNode second = new FakeNode("http://second", main);

    @Test
    void shouldGoOnWithoutANodeWhoseStatusHangs() {
        Semaphore answers = new Semaphore(0);
        Node hanging = FalseAnswers.of(Node.class, second, (_, answer) -> {
            if (answer instanceof StatusView) {
                answers.acquireUninterruptibly();
            }
            return answer;
        });
        Nodes nodes = new Nodes(
                () -> List.of(first, hanging), new NodesPolicy(false, null, OwnNodes.FIRST, false), Clock.systemUTC());
        try {
            nodes.refresh();
            nodes.refresh();

            assertThat(nodes.usable()).containsExactly(first);
            assertThat(nodes.allAnswer()).isFalse();
            assertThat(answers.getQueueLength()).isOne();
        } finally {
            answers.release(1_000);
        }
        await().until(() -> {
            nodes.refresh();
            return nodes.allAnswer();
        });
    }

    @Test
    void shouldRefuseAQuorumNetworkIfValidBlocksIsSet() {
        FakeNode validator = new FakeNode("http://validator", FakeChain.quorum());
        Nodes nodes = new Nodes(
                () -> List.of(validator, first), new NodesPolicy(false, null, OwnNodes.FIRST, true), Clock.systemUTC());

        nodes.refresh();

        assertThat(nodes.usable()).containsExactly(first);
        assertThat(nodes.reasons()).contains("rensa.wallet.valid-for", "docs/operate/upgrades.md#upgrade-to-09");
    }

    @Test
    void shouldSayThatANodeIsTooOld() {
        Node old = FalseAnswers.of(Node.class, first, (_, answer) -> {
            if (answer instanceof StatusView) {
                throw new NodeTooOldException();
            }
            return answer;
        });
        Nodes nodes =
                new Nodes(() -> List.of(old), new NodesPolicy(false, null, OwnNodes.FIRST, false), Clock.systemUTC());

        nodes.refresh();

        assertThat(stateOf(nodes, "http://first")).isEqualTo(NodeState.UNREACHABLE);
        assertThat(nodes.reasons()).contains("too old");
    }

    @Test
    void shouldAskTheNextNodeWhenOneFails() {
        main.mine(3);
        Nodes nodes = nodes(first, second);
        first.setDown(true);

        String asked = nodes.ask(node -> {
            node.status();
            return node.url();
        });

        assertThat(asked).isEqualTo("http://second");
        assertThat(nodes.usable()).extracting(Node::url).containsExactly("http://second");
        assertThat(stateOf(nodes, "http://first")).isEqualTo(NodeState.UNREACHABLE);
        first.setDown(false);
        nodes.refresh();
        assertThat(nodes.usable()).hasSize(2);
    }

    @Test
    void shouldReadTheChainFromAnotherNodeAfterATimeoutWithoutWaitingForAHealthCheck() {
        Nodes nodes = nodes(first, second);

        first.setSilent(true);

        assertThat(nodes.chain().orElseThrow().status().name()).isEqualTo("http://second");
        assertThat(nodes.usable()).containsExactly(second, first);
        assertThat(nodes.allAnswer()).isFalse();
    }

    @Test
    void shouldSubmitToASilentNodeOnlyIfNoOtherAnswers() {
        Nodes nodes = nodes(first, second);

        first.setSilent(true);
        assertThat(nodes.callSeveral(Node::url)).containsExactly("http://second");

        second.setDown(true);
        assertThat(nodes.callSeveral(node -> node.status().name())).containsExactly("http://first");
    }

    @Test
    void shouldKeepTheLastNodeAfterATimeoutUntilItFailsAHealthCheck() {
        Nodes nodes = nodes(first, second);
        Function<Node, String> late = _ -> {
            throw new NodeUnavailableException("no answer", new IllegalStateException(new TimeoutException()));
        };

        assertThatThrownBy(() -> nodes.ask(late)).isInstanceOf(NodeUnavailableException.class);
        assertThat(nodes.callSeveral(late)).isEmpty();
        assertThat(nodes.usable()).containsExactly(second);

        second.setDown(true);
        nodes.refresh();
        assertThat(nodes.usable()).containsExactly(first);
    }

    /** A client reports an interruption either as a cause or in the thread's flag. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotCountAnInterruptedCallAgainstANode(boolean inFlag) {
        Nodes nodes = nodes(first, second);
        Function<Node, String> interrupted = _ -> {
            if (inFlag) {
                Thread.currentThread().interrupt();
                throw new NodeUnavailableException("no answer");
            }
            throw new NodeUnavailableException("no answer", new IllegalStateException(new InterruptedException()));
        };

        try {
            assertThatThrownBy(() -> nodes.ask(interrupted)).isInstanceOf(NodeUnavailableException.class);
        } finally {
            Thread.interrupted();
        }
        assertThat(nodes.callSeveral(interrupted)).isEmpty();

        assertThat(nodes.usable()).hasSize(2);
    }

    @Test
    void shouldBringATransactionToSeveralNodesAndToFurtherOnesWhenSomeFail() {
        FakeNode third = new FakeNode("http://third", main);
        Nodes nodes = nodes(first, second, third);

        assertThat(nodes.callSeveral(Node::url)).hasSize(Nodes.SUBMISSION_COPIES);
        first.setDown(true);
        assertThat(nodes.callSeveral(node -> node.status().name()))
                .containsExactlyInAnyOrder("http://second", "http://third");
    }

    @Test
    void shouldLeaveOutANodeThatLagsAndSayByHowMuch() {
        FakeChain behind = FakeChain.development();
        main.mine(20);
        behind.mine(10);
        Nodes nodes = nodes(new FakeNode("http://slow", behind), first);

        assertThat(stateOf(nodes, "http://slow")).isEqualTo(NodeState.LAGGING);
        assertThat(healthOf(nodes, "http://slow").reason()).contains("the work of 10 blocks", "http://first");
        behind.mine(7);
        nodes.refresh();
        assertThat(stateOf(nodes, "http://slow")).isEqualTo(NodeState.IN_USE);
        assertThat(nodes.usable()).extracting(Node::url).containsExactly("http://first", "http://slow");
    }

    @Test
    void shouldStayWithANodeOfAQuorumNetworkWhileItKeepsUp() {
        FakeChain early = FakeChain.quorum();
        FakeChain late = FakeChain.quorum();
        early.mine(1);
        first.setDown(true);
        Nodes nodes = nodes(first, new FakeNode("http://late", late), new FakeNode("http://early", early));

        early.mine(10);
        late.mine(20);
        nodes.refresh();

        assertThat(nodes.usable()).extracting(Node::url).containsExactly("http://early", "http://late");

        early.mine(8);
        nodes.refresh();

        assertThat(nodes.usable()).extracting(Node::url).containsExactly("http://late", "http://early");
    }

    @Test
    void shouldLeaveOutALongerBranchThatHasLessWork() {
        FakeChain easy = FakeChain.development();
        main.mine(20);
        main.addWork(50_000);
        easy.part();
        easy.mine(40);
        Nodes nodes = nodes(new FakeNode("http://easy", easy), first);

        assertThat(stateOf(nodes, "http://easy")).isEqualTo(NodeState.OTHER_BRANCH);
        assertThat(nodes.ask(Node::url)).isEqualTo("http://first");
    }

    @Test
    void shouldLeaveOutABranchThatPartedLongAgoThoughItsWorkIsAlmostEqual() {
        FakeChain minority = FakeChain.development();
        minority.part();
        minority.mine(19);
        main.mine(20);
        Nodes nodes = nodes(new FakeNode("http://minority", minority), first);

        assertThat(stateOf(nodes, "http://minority")).isEqualTo(NodeState.OTHER_BRANCH);
        assertThat(healthOf(nodes, "http://minority").reason()).contains("another branch");
    }

    @Test
    void shouldBearThatNodesPartForAFewBlocks() {
        FakeChain other = FakeChain.development();
        main.mine(20);
        other.mine(18);
        other.part();
        other.mine(2);
        main.mine();
        Nodes nodes = nodes(new FakeNode("http://other", other), first);

        assertThat(nodes.usable()).extracting(Node::url).containsExactly("http://first", "http://other");
    }

    @Test
    void shouldKeepToTheNetworkThatItServes() {
        FakeNode foreign = new FakeNode("http://foreign", new FakeChain(foreignGenesis()));
        Nodes nodes = nodes(first, foreign);

        assertThat(stateOf(nodes, "http://foreign")).isEqualTo(NodeState.OTHER_NETWORK);
        assertThat(nodes.network().orElseThrow().hash()).isEqualTo(main.network());
        first.setDown(true);
        nodes.refresh();
        assertThat(nodes.network().orElseThrow().hash())
                .isEqualTo(foreignGenesis().networkHash());
    }

    @Test
    void shouldRefuseTheDevelopmentNetworkInProductionAndSayWhyNobodyIsAsked() {
        Nodes nodes =
                new Nodes(() -> List.of(first), new NodesPolicy(true, null, OwnNodes.FIRST, false), Clock.systemUTC());
        nodes.refresh();

        assertThatThrownBy(() -> nodes.ask(Node::status))
                .isInstanceOf(NodeUnavailableException.class)
                .hasMessageContaining("rensa.production");
    }

    @Test
    void shouldUseADatabaseThatCanLoseCommitsOnlyOnATestNetwork() {
        NodesPolicy lossy = new NodesPolicy(false, null, OwnNodes.FIRST, false, true);
        FakeNode real = new FakeNode("http://real", FakeChain.production());
        Nodes ofTest = new Nodes(() -> List.of(first), lossy, Clock.systemUTC());
        Nodes ofReal = new Nodes(() -> List.of(real), lossy, Clock.systemUTC());

        ofTest.refresh();
        ofReal.refresh();

        assertThat(ofTest.usable()).hasSize(1);
        assertThatThrownBy(() -> ofReal.ask(Node::status)).hasMessageContaining("Set fsync");
    }

    @Test
    void shouldCountANodeOnceThatAnswersAtTwoAddresses() {
        Nodes nodes = nodes(first, new FakeNode("http://first-by-another-name", "http://first", main), second);

        assertThat(nodes.usable()).extracting(Node::url).containsExactly("http://first", "http://second");
        assertThat(stateOf(nodes, "http://first-by-another-name")).isEqualTo(NodeState.SAME_NODE);
    }

    @Test
    void shouldFollowNodesThatComeAndGo() {
        List<Node> present = new ArrayList<>(List.of(first));
        Nodes nodes = new Nodes(() -> present, new NodesPolicy(false, null, OwnNodes.FIRST, false), Clock.systemUTC());
        nodes.refresh();

        present.add(second);
        nodes.refresh();
        assertThat(nodes.usable()).hasSize(2);
        present.remove(first);
        nodes.refresh();
        assertThat(nodes.health()).extracting(NodeHealth::url).containsExactly("http://second");
    }

    private static Nodes nodes(FakeNode... all) {
        Nodes nodes =
                new Nodes(() -> List.of(all), new NodesPolicy(false, null, OwnNodes.FIRST, false), Clock.systemUTC());
        nodes.refresh();
        return nodes;
    }

    private static NodeState stateOf(Nodes nodes, String url) {
        return healthOf(nodes, url).state();
    }

    private static NodeHealth healthOf(Nodes nodes, String url) {
        return nodes.health().stream()
                .filter(each -> each.url().equals(url))
                .findFirst()
                .orElseThrow();
    }

    private static Genesis foreignGenesis() {
        Genesis ours = DevelopmentGenesis.get();
        return new Genesis(
                "another network",
                ours.addressPrefix(),
                ours.coinSymbol(),
                ours.timestampMillis(),
                ours.easiestTarget(),
                ours.initialTarget(),
                ours.retargeting(),
                ours.spacingMillis(),
                ours.halfLifeMillis(),
                ours.subsidy(),
                ours.halvingInterval(),
                ours.checkpointInterval(),
                ours.maxBlockBytes(),
                ours.minimumFee(),
                List.of());
    }
}
