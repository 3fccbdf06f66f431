package dev.rensa.wallet.api.view;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.asset.AssetOrder;
import dev.rensa.wallet.asset.ReceivedAssets;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.NodeHealth;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedState;
import dev.rensa.wallet.transfer.DivergenceNotice;
import dev.rensa.wallet.transfer.Notice;
import dev.rensa.wallet.transfer.ReceivedNotice;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferNotice;
import dev.rensa.wallet.transfer.TransferState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Converts domain objects to response bodies. */
public final class Presenter {

    private final Nodes nodes;
    private final String fallbackPrefix;
    private final LongSupplier followedHeight;

    /**
     * Creates a presenter.
     *
     * @param followedHeight height up to which transfer states reflect the chain
     * @param fallbackPrefix prefix of addresses until a node has reported the network's
     */
    public Presenter(Nodes nodes, String fallbackPrefix, LongSupplier followedHeight) {
        this.nodes = nodes;
        this.fallbackPrefix = fallbackPrefix;
        this.followedHeight = followedHeight;
    }

    /** Height up to which the wallet has read the chain; null before its first poll. */
    public @Nullable Long followedHeight() {
        long height = followedHeight.getAsLong();
        return height < 0 ? null : height;
    }

    public String address(PublicKey key) {
        return new Address(prefix(), key).toString();
    }

    /** Prefix of the network's addresses. */
    public String prefix() {
        return nodes.network().map(Network::addressPrefix).orElse(fallbackPrefix);
    }

    public Views.WalletView wallet(Wallet wallet, @Nullable String mnemonic) {
        return wallet(wallet, mnemonic, List.of(), null);
    }

    /** A wallet with what a node says of each of its accounts, in their order. */
    public Views.WalletView wallet(Wallet wallet, List<AccountView> seen) {
        return wallet(wallet, null, seen, null);
    }

    /** The view has no balances if {@code seen} is empty. */
    private Views.WalletView wallet(
            Wallet wallet, @Nullable String mnemonic, List<AccountView> seen, @Nullable String balanceProblem) {
        List<Views.WalletAccountView> accounts = new ArrayList<>();
        for (Account account : wallet.accounts()) {
            accounts.add(account(account, wallet.watchOnly(), seen.isEmpty() ? null : seen.get(accounts.size())));
        }
        Long balance =
                seen.stream().map(AccountView::balance).reduce(Math::addExact).orElse(null);
        return new Views.WalletView(
                wallet.id().value(),
                wallet.label(),
                wallet.reference(),
                wallet.createdAtMillis(),
                wallet.watchOnly(),
                address(wallet.accounts().getFirst().key()),
                mnemonic,
                balance,
                balance == null ? null : Amount.ofMon(balance).toCoins(),
                seen.stream()
                        .map(AccountView::pendingBalance)
                        .reduce(Math::addExact)
                        .orElse(null),
                balanceProblem,
                accounts);
    }

    public Views.WalletView walletWithoutBalance(Wallet wallet, String problem) {
        return wallet(wallet, null, List.of(), problem);
    }

    public Views.WalletAccountView account(Account account, boolean watchOnly, @Nullable AccountView seen) {
        return new Views.WalletAccountView(
                account.index(),
                account.label(),
                address(account.key()),
                account.key().toHex(),
                watchOnly ? null : account.path(),
                account.createdAtMillis(),
                seen == null ? null : seen.balance(),
                seen == null ? null : Amount.ofMon(seen.balance()).toCoins(),
                seen == null ? null : seen.pendingBalance(),
                seen == null ? null : seen.nextNonce());
    }

    /** The transfer in its current state. */
    public Views.TransferView transfer(Transfer transfer, @Nullable List<TransferEvent> history) {
        return view(
                transfer,
                transfer.state(),
                history == null ? null : history.stream().map(Presenter::event).toList());
    }

    /** The transfer as it was accepted. A repeated request always gets this response. */
    public Views.TransferView accepted(Transfer transfer) {
        return view(transfer.asRequested(), TransferState.REQUESTED, null);
    }

    public ReceivedViews.ReceivedView received(ReceivedPayment payment) {
        PublicKey sender = payment.sender();
        boolean isReward = payment.kind() == ReceivedPayment.Kind.REWARD;
        return new ReceivedViews.ReceivedView(
                payment.id().toHex(),
                payment.kind().code(),
                payment.wallet().value(),
                payment.account(),
                payment.network().toHex(),
                address(payment.recipient()),
                sender == null ? null : address(sender),
                payment.amount().mon(),
                payment.amount().toCoins(),
                payment.memo(),
                payment.state().code(),
                payment.isOfFormerChain(),
                payment.height(),
                payment.block().toHex(),
                isReward ? null : payment.position(),
                payment.state() == ReceivedState.ORPHANED ? null : confirmations(payment.network(), payment.height()),
                payment.blockAtMillis(),
                transactionId(payment),
                operations(payment));
    }

    public EventViews.WalletEvent step(Notice notice) {
        return switch (notice) {
            case TransferNotice transfer -> step(transfer);
            case ReceivedNotice received -> step(received);
            case DivergenceNotice divergence -> EventViews.DivergenceView.of(divergence);
        };
    }

    private EventViews.ReceivedStepView step(ReceivedNotice notice) {
        ReceivedPayment payment = notice.payment();
        PublicKey sender = payment.sender();
        return new EventViews.ReceivedStepView(
                notice.sequence(),
                notice.type().code(),
                payment.id().toHex(),
                payment.kind().code(),
                payment.wallet().value(),
                payment.account(),
                payment.network().toHex(),
                sender == null ? null : address(sender),
                address(payment.recipient()),
                payment.amount().mon(),
                payment.amount().toCoins(),
                payment.memo(),
                payment.version(),
                payment.state().code(),
                notice.atMillis(),
                payment.height(),
                payment.block().toHex(),
                payment.blockAtMillis(),
                transactionId(payment),
                operations(payment));
    }

    private EventViews.TransferStepView step(TransferNotice notice) {
        TransferEvent event = notice.event();
        AssetOrder assets = notice.order().assets();
        OperationPresenter.Shown shown = assets == null
                ? null
                : new OperationPresenter(prefix(), notice.sender(), notice.sender())
                        .show(assets, assets.plan(), notice.obstacles());
        return new EventViews.TransferStepView(
                notice.sequence(),
                notice.type().code(),
                event.transfer().value(),
                notice.wallet().value(),
                notice.account(),
                notice.network().toHex(),
                address(notice.sender()),
                address(notice.order().recipient()),
                notice.order().amount().mon(),
                notice.order().amount().toCoins(),
                notice.order().fee().mon(),
                notice.order().memo(),
                notice.kind(),
                notice.idempotencyKey(),
                event.version(),
                event.state().code(),
                event.atMillis(),
                event.actor(),
                event.cause(),
                shown == null ? null : shown.operations(),
                shown == null ? null : shown.leftOut());
    }

    public Views.NodeHealthView node(NodeHealth health) {
        StatusView status = health.status();
        return new Views.NodeHealthView(
                health.url(),
                health.usable(),
                health.state().code(),
                health.reason(),
                status == null ? null : status.name(),
                status == null ? null : status.height(),
                status == null ? null : status.tip(),
                status == null ? null : status.work(),
                status == null ? null : status.mining().miner(),
                status == null ? null : health.seenAtMillis());
    }

    public Views.NetworkView network(Network network) {
        return new Views.NetworkView(
                network.name(),
                network.hash().toHex(),
                network.addressPrefix(),
                network.coinSymbol(),
                network.development(),
                network.minimumFee().mon());
    }

    private Views.TransferView view(Transfer transfer, TransferState state, @Nullable List<Views.EventView> history) {
        return view(
                transfer,
                new Outcome(
                        state,
                        transfer.reasonCode(),
                        transfer.reason(),
                        transfer.order().memo(),
                        operations(transfer)),
                history);
    }

    /** What differs between a transfer of assets and one line of it. */
    record Outcome(
            TransferState state,
            @Nullable String reasonCode,
            @Nullable String reason,
            String memo,
            OperationPresenter.@Nullable Shown shown) {}

    OperationPresenter.@Nullable Shown operations(Transfer transfer) {
        AssetOrder assets = transfer.order().assets();
        return assets == null
                ? null
                : new OperationPresenter(prefix(), transfer.sender(), transfer.sender())
                        .show(
                                assets,
                                transfer.paidOperations(),
                                transfer.signing().obstacles());
    }

    private @Nullable List<AssetViews.WalletOperationView> operations(ReceivedPayment payment) {
        ReceivedAssets assets = payment.assets();
        PublicKey sender = payment.sender();
        return assets == null || sender == null
                ? null
                : new OperationPresenter(prefix(), sender, payment.recipient())
                        .show(assets.operations(), assets::definition);
    }

    private static @Nullable String transactionId(ReceivedPayment payment) {
        ReceivedAssets assets = payment.assets();
        return assets == null ? null : assets.transaction().toHex();
    }

    Views.TransferView view(Transfer transfer, Outcome outcome, @Nullable List<Views.EventView> history) {
        OperationPresenter.Shown shown = outcome.shown();
        return new Views.TransferView(
                transfer.id().value(),
                transfer.wallet().value(),
                transfer.payer().account(),
                transfer.network().toHex(),
                address(transfer.sender()),
                address(transfer.order().recipient()),
                transfer.order().amount().mon(),
                transfer.order().amount().toCoins(),
                transfer.order().fee().mon(),
                transfer.transaction() == null
                        ? null
                        : transfer.transaction().fee().mon(),
                transfer.isBeingCancelled(),
                outcome.memo(),
                transfer.order().validUntil(),
                transfer.request().kind(),
                outcome.state().code(),
                transfer.isOfFormerChain(),
                transfer.request().idempotencyKey(),
                transfer.nonce(),
                transfer.transaction() == null
                        ? null
                        : transfer.transaction().id().toHex(),
                transfer.height(),
                transfer.block() == null ? null : transfer.block().toHex(),
                transfer.isOfFormerChain() ? null : confirmations(transfer.network(), transfer.height()),
                outcome.reasonCode(),
                outcome.reason(),
                transfer.request().createdAtMillis(),
                transfer.status().updatedAtMillis(),
                history,
                shown == null ? null : transfer.order().requireAssets().validUntilMillis(),
                transfer.order().expiresAtMillis() == 0
                        ? null
                        : transfer.order().expiresAtMillis(),
                shown == null ? null : shown.operations(),
                shown == null ? null : shown.leftOut());
    }

    private @Nullable Long confirmations(BlockHash network, @Nullable Long height) {
        boolean isPresent =
                nodes.network().map(present -> present.hash().equals(network)).orElse(false);
        return height == null || !isPresent ? null : Math.max(1, followedHeight.getAsLong() - height + 1);
    }

    private static Views.EventView event(TransferEvent event) {
        return new Views.EventView(
                event.version(), event.atMillis(), event.state().code(), event.actor(), event.cause());
    }
}
