package dev.rensa.wallet.payment;

import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Fees;
import dev.rensa.wallet.policy.SpendingRules;
import dev.rensa.wallet.shop.order.AssetOrders;
import dev.rensa.wallet.store.JdbcApprovalStore;
import dev.rensa.wallet.store.JdbcChainStore;
import dev.rensa.wallet.store.JdbcValidityStore;
import dev.rensa.wallet.store.JdbcWalletStore;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.transfer.writer.PaidRequests;
import java.time.Clock;
import java.time.Duration;

/** Connects the parts that order operations on assets, as the service does. */
public final class BenchOrders {

    private BenchOrders() {}

    public static AssetOrders of(WalletBench wallet, SpendingRules rules) {
        Assets assets = new Assets(wallet.nodes());
        return new AssetOrders(
                assets, new JdbcWalletStore(wallet.database()), preparer(wallet, assets), transfers(wallet, rules));
    }

    static AssetPreparer preparer(WalletBench wallet, Assets assets) {
        Clock clock = wallet.clock();
        WalletDatabase database = wallet.database();
        return new AssetPreparer(
                wallet.nodes(),
                new AccountViews(wallet.nodes(), clock),
                assets,
                new JdbcValidityStore(database),
                new RefundPreparer(wallet.nodes(), wallet.store(), new JdbcChainStore(database)),
                new Fees(wallet.nodes(), clock),
                new Deadlines(Duration.ofHours(1), Deadlines.DEFAULT_BLOCKS, clock));
    }

    static TransferSubmitter transfers(WalletBench wallet, SpendingRules rules) {
        return new TransferSubmitter(
                wallet.wallets(),
                wallet.engine().writer(),
                wallet.store(),
                rules,
                new ApprovalRequests(rules, new JdbcApprovalStore(wallet.database()), wallet.clock()),
                paidRequests(wallet));
    }

    static PayoutSubmitter payouts(WalletBench wallet, SpendingRules rules) {
        return new PayoutSubmitter(wallet.wallets(), wallet.engine().payouts(), rules, paidRequests(wallet));
    }

    static PaidRequests paidRequests(WalletBench wallet) {
        return new PaidRequests(wallet.engine().writer(), wallet.engine().phase());
    }
}
