package dev.rensa.explorer.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.explorer.fixture.FakeNode;
import dev.rensa.explorer.fixture.TestChain;
import dev.rensa.explorer.fixture.TestNetwork;
import dev.rensa.explorer.fixture.TestWatch;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.transaction.CoinTransaction;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SampleTrafficTest {

    private static final Genesis GENESIS = DevelopmentGenesis.get();

    @Test
    void shouldFundEachAccountOnceWhileNoBlockArrives() {
        FakeNode node = new NodeWithEmptyAccounts();
        SampleTraffic traffic =
                new SampleTraffic(new TestWatch(node).tick().directory(), () -> Optional.of(GENESIS), new Random(1));
        traffic.start();

        traffic.tick();
        traffic.tick();

        assertThat(traffic.info().problem()).isNull();
        assertThat(node.mine(TestNetwork.MINER))
                .extracting(it -> ((CoinTransaction) it).recipient())
                .containsExactlyInAnyOrder(
                        SampleAccount.BAKERY.publicKey(),
                        SampleAccount.BOOKSHOP.publicKey(),
                        SampleAccount.FLORIST.publicKey(),
                        SampleAccount.TEA_HOUSE.publicKey());
    }

    /** As on a real node, a waiting payment raises its sender's nonce, but not its recipient's balance. */
    private static final class NodeWithEmptyAccounts extends FakeNode {

        NodeWithEmptyAccounts() {
            super(1, TestChain.start(GENESIS), GENESIS);
        }

        @Override
        public AccountView account(String address) {
            int waiting = mempoolOf(address).transactions().size();
            return new AccountView(
                    address, 0, 0, 0, waiting, waiting, 0, GENESIS.networkHash().toHex());
        }
    }
}
