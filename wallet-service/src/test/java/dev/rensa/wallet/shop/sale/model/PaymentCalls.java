package dev.rensa.wallet.shop.sale.model;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Fees;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.AssetDraft;
import dev.rensa.wallet.payment.AssetPreparer;
import dev.rensa.wallet.payment.CoinDraft;
import dev.rensa.wallet.payment.CoinPreparer;
import dev.rensa.wallet.payment.Deadlines;
import dev.rensa.wallet.payment.PayoutSubmitter.PreparedPayout;
import dev.rensa.wallet.payment.PreparedTransfer;
import dev.rensa.wallet.payment.RefundPreparer;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.store.JdbcChainStore;
import dev.rensa.wallet.store.JdbcPayoutStore;
import dev.rensa.wallet.store.JdbcValidityStore;
import dev.rensa.wallet.store.JdbcWalletStore;
import dev.rensa.wallet.transfer.RequestNote;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.writer.WriterReplies;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The API's calls for transfers, payouts and imports, in one run of the wallet service. */
final class PaymentCalls {

    private static final String ACTOR = "local";

    private final WalletBench wallet;
    private final BlockHash network;
    private final CoinPreparer coins;
    private final AssetPreparer assets;

    PaymentCalls(WalletBench wallet, BlockHash network, Clock clock) {
        this.wallet = wallet;
        this.network = network;
        Nodes nodes = wallet.nodes();
        AccountViews accounts = new AccountViews(nodes, clock);
        Fees fees = new Fees(nodes, clock);
        Deadlines deadlines = new Deadlines(Duration.ofHours(1), Deadlines.DEFAULT_BLOCKS, clock);
        coins = new CoinPreparer(nodes, accounts, fees, deadlines);
        assets = new AssetPreparer(
                nodes,
                accounts,
                new Assets(nodes),
                new JdbcValidityStore(wallet.database()),
                new RefundPreparer(nodes, wallet.store(), new JdbcChainStore(wallet.database())),
                fees,
                deadlines);
    }

    void request(Payment payment, AssetDefinition points) {
        if (payment.isPayout()) {
            PreparedPayout payout = payout(payment, points);
            WriterReplies.await(wallet.engine().payouts().accept(payout.request(), payout.sender()));
        } else {
            PreparedTransfer transfer = transfer(payment, points);
            WriterReplies.await(wallet.engine().writer().accept(transfer.request(), transfer.sender()));
        }
    }

    /** The transfers that the wallet has under the payment's key. */
    List<Transfer> find(Payment payment) {
        WalletId id = account(payment).wallet();
        if (!payment.isPayout()) {
            return wallet.store().findByIdempotencyKeys(network, id, List.of(payment.key));
        }
        JdbcPayoutStore payouts = new JdbcPayoutStore(wallet.database());
        return payouts.findByIdempotencyKey(network, id, payment.key)
                .map(payout -> payouts.lines(payout.id(), 0, payout.lines()))
                .orElse(List.of());
    }

    /** Leaves out the search for further accounts, which derives a thousand keys. */
    void importWords(String label, Mnemonic words) {
        TestWallets.importMnemonic(wallet.wallets(), label, words);
        new ReceivedStore(wallet.database()).requestSearch(network);
    }

    private PreparedTransfer transfer(Payment payment, AssetDefinition points) {
        if (payment.kind == Payment.Kind.COINS) {
            return coins.transfer(account(payment), drafts(payment).getFirst(), payment.key, ACTOR);
        }
        AssetDraft draft =
                new AssetDraft(operations(payment, points), Map.of(points.id(), points), Map.of(), "", null, null);
        return assets.transfer(account(payment), draft, payment.key, ACTOR);
    }

    private PreparedPayout payout(Payment payment, AssetDefinition points) {
        if (payment.kind != Payment.Kind.COINS) {
            return assets.payout(account(payment), points, operations(payment, points), payment.key, ACTOR);
        }
        CoinPreparer.PayoutLines lines = coins.payout(account(payment));
        drafts(payment).forEach(line -> lines.add(line, RequestNote.NONE));
        return lines.prepare(payment.key, ACTOR);
    }

    private Account account(Payment payment) {
        return new JdbcWalletStore(wallet.database())
                .payingAccount(payment.payer)
                .orElseThrow();
    }

    private static List<CoinDraft> drafts(Payment payment) {
        return payment.lines.stream()
                .map(line -> new CoinDraft(
                        line.recipient(), Amount.ofMon(line.amount()), payment.key, null, null, null, null))
                .toList();
    }

    private static List<AssetOperation> operations(Payment payment, AssetDefinition points) {
        return payment.lines.stream()
                .<AssetOperation>map(line -> payment.kind == Payment.Kind.ISSUED_POINTS
                        ? new Issue(points.id(), line.recipient(), Day.NEVER, line.amount(), payment.key)
                        : new Send(points.id(), line.recipient(), Placeholders.NO_LOT, line.amount(), payment.key))
                .toList();
    }
}
