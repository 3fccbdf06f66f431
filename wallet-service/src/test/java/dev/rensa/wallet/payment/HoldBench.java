package dev.rensa.wallet.payment;

import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.Assets;
import java.time.Duration;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.wallet.node.Holds;
import dev.rensa.wallet.store.JdbcApprovalStore;
import dev.rensa.wallet.store.JdbcPolicyStore;
import dev.rensa.wallet.store.JdbcWalletStore;
import dev.rensa.protocol.transaction.Leg;
import java.util.List;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.policy.SpendingRules;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.Transition;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.store.WalletDatabase;
import static org.assertj.core.api.Assertions.assertThat;
import java.nio.file.Path;
/** One wallet service with the parts that place, end and release holds, without HTTP. */
final class HoldBench implements AutoCloseable {

    final WalletBench wallet;
    final LateHolds late;
    final TestClock clock = new TestClock();

    private final HoldOrders orders;
    private final TransferSubmitter submitter;

    HoldBench(TestDatabase database, Path directory, FakeChain chain) {
        wallet = new WalletBench(database, directory, chain, List.of(new FakeNode("own", chain)), store -> store, clock);
        Nodes nodes = wallet.nodes();
        Assets assets = new Assets(nodes);
        Holds holds = new Holds(nodes, assets);
        WalletDatabase rows = wallet.database();
        orders = new HoldOrders(nodes, holds, assets, BenchOrders.preparer(wallet, assets), wallet.store(), new JdbcApprovalStore(rows), BenchOrders.paidRequests(wallet));
        submitter = BenchOrders.transfers(wallet, new SpendingRules(new JdbcPolicyStore(rows), clock));
        late = new LateHolds(nodes, holds, orders, submitter, wallet.store(), new JdbcWalletStore(rows), new ReceivedStore(rows), wallet.progress());
    }

    Transfer place(Account payer, PublicKey payee, Leg held, Leg price, String key) {
        HoldTerms terms = new HoldTerms(payer.key(), payee, held, price, Duration.ofHours(1).toMillis(), Placeholders.NO_SALT, "");
        return order(payer, new HoldOperation.Place(terms), key);
    }

    Transfer takeAll(Account payee, Hash hold, String key) {
        HoldTerms terms = orders.termsFor(payee, hold, key);
        return order(payee, new HoldOperation.Take(terms, terms.held().amount()), key);
    }

    Transfer order(Account from, HoldOperation operation, String key) {
        return submitter.accept(orders.prepare(from, operation, null, key, Transition.CLIENT)).transfer();
    }

    /** Mines until a transfer has ended. */
    Transfer end(Transfer transfer) {
        wallet.runUntil(() -> !wallet.current(transfer).state().isOpen());
        return wallet.current(transfer);
    }

    /** The terms of a hold that is final. */
    HoldTerms placed(Transfer transfer) {
        Transfer ended = end(transfer);
        assertThat(ended.state()).isEqualTo(TransferState.FINAL);
        return ((HoldOperation) ended.paidOperations().getFirst()).terms();
    }

    @Override
    public void close() {
        wallet.close();
    }
}
