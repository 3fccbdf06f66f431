package dev.rensa.wallet.payment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.node.Fees;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.NodesPolicy;
import dev.rensa.wallet.node.OwnNodes;
import dev.rensa.wallet.transfer.Order;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeadlinesTest {

    private final TestClock clock = new TestClock();

    @TempDir
    Path directory;

    @Test
    void shouldMeanATimeOnlyOnAQuorumNetworkAndOnlyIfNobodyNamedAHeight() {
        FakeChain chain = FakeChain.quorum();
        chain.mine(2);
        try (WalletBench bench = new WalletBench(directory, chain, List.of(new FakeNode("a", chain)))) {
            Wallet wallet = TestWallets.create(bench.wallets(), "till").wallet();
            Nodes mining = new Nodes(
                    () -> List.of(new FakeNode("b", FakeChain.development())),
                    new NodesPolicy(false, null, OwnNodes.FIRST, false),
                    clock);
            mining.refresh();

            assertThat(deadline(bench.nodes(), wallet, null)).containsExactly(54_002L, clock.millis() + 3_600_000);
            assertThat(deadline(bench.nodes(), wallet, 7L)).containsExactly(7L, 0L);
            assertThat(deadline(mining, wallet, null)).containsExactly(50L, 0L);
        }
    }

    private List<Long> deadline(Nodes nodes, Wallet wallet, Long validUntil) {
        Account from = wallet.accounts().getFirst();
        CoinDraft draft = new CoinDraft(from.key(), Amount.ofMon(5), "", null, null, validUntil, null);
        Deadlines deadlines = new Deadlines(Duration.ofHours(1), 50, clock);
        Order.Coins order =
                (Order.Coins) new CoinPreparer(nodes, new AccountViews(nodes, clock), new Fees(nodes, clock), deadlines)
                        .transfer(from, draft, null, "alice")
                        .request()
                        .order();
        return List.of(order.validUntil(), order.expiresAtMillis());
    }
}
