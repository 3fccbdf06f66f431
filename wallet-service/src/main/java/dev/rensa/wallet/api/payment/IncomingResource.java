package dev.rensa.wallet.api.payment;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.TransactionView;
import dev.rensa.protocol.api.asset.OperationView;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Reclaim;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.wallet.api.asset.AssetViews;
import dev.rensa.wallet.api.asset.OperationPresenter;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.asset.ReceivedAssets;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.PendingTransactions;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.quarkus.vertx.http.Compressed;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Payments to a wallet that are not mined yet. They are read from a node and never stored. */
@Path("/wallets/{id}/incoming")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "received")
public class IncomingResource {

    private static final int MAX_LISTED = 100;

    private final WalletLookup lookup;
    private final PendingTransactions pending;
    private final Presenter presenter;

    private final AssetLookup assetLookup;
    private final Assets assets;

    IncomingResource(
            WalletLookup lookup,
            PendingTransactions pending,
            Presenter presenter,
            AssetLookup assetLookup,
            Assets assets) {
        this.assetLookup = assetLookup;
        this.assets = assets;
        this.lookup = lookup;
        this.pending = pending;
        this.presenter = presenter;
    }

    /** A pending payment. The received payment will have the same id. For coins that is the id of the transaction. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record IncomingView(
            String id,
            int account,
            String sender,
            String recipient,
            long amount,
            String coins,
            String memo,
            @Nullable List<AssetViews.WalletOperationView> operations) {}

    record IncomingList(List<IncomingView> incoming, boolean complete) {}

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Operation(
            summary = "Lists pending payments to a wallet, highest fee first",
            description =
                    "These payments are not mined, and the sender can still replace them. The list holds up to 100"
                            + " payments out of the first 5,000 transactions of the mempool. `complete` is false if there"
                            + " may be more.")
    @APIResponse(responseCode = "200", description = "The pending payments")
    @APIResponse(responseCode = "404", description = "unknown-wallet")
    @RecoveryNeeds({})
    public IncomingList listIncoming(
            @PathParam("id") String id, @QueryParam("asset") @AssetLookup.ListedAssets @Nullable String asset) {
        Wallet wallet = lookup.wallet(id);
        AssetChoice choice = assetLookup.choice(asset);
        PendingTransactions.Reading reading = pending.get();
        Map<String, Account> accounts = wallet.accounts().stream()
                .collect(Collectors.toMap(
                        account -> presenter.address(account.key()), Function.identity(), (first, _) -> first));
        List<IncomingView> incoming = reading.transactions().stream()
                .flatMap(transaction -> transaction.operations() == null
                        ? coins(transaction, accounts, choice)
                        : assets(transaction, accounts, choice))
                .limit(MAX_LISTED + 1)
                .toList();
        return incoming.size() > MAX_LISTED
                ? new IncomingList(incoming.subList(0, MAX_LISTED), false)
                : new IncomingList(incoming, reading.complete());
    }

    private static Stream<IncomingView> coins(
            TransactionView transaction, Map<String, Account> accounts, AssetChoice choice) {
        Account account = accounts.get(transaction.recipient());
        if (account == null || !choice.withCoins() || transaction.sender().equals(transaction.recipient())) {
            return Stream.empty();
        }
        return Stream.of(new IncomingView(
                transaction.id(),
                account.index(),
                transaction.sender(),
                transaction.recipient(),
                transaction.amount(),
                Amount.ofMon(transaction.amount()).toCoins(),
                transaction.memo(),
                null));
    }

    /** An asset that a waiting transaction defines is unknown to the nodes, so its operations are left out. */
    private Stream<IncomingView> assets(
            TransactionView transaction, Map<String, Account> accounts, AssetChoice choice) {
        List<OperationView> all = Objects.requireNonNull(transaction.operations());
        Map<String, List<AssetOperation>> paying = new LinkedHashMap<>();
        for (OperationView operation : all) {
            String recipient = operation.recipient();
            if (recipient != null
                    && accounts.containsKey(recipient)
                    && !recipient.equals(transaction.sender())
                    && choice.includes(AssetId.fromHex(operation.asset()))) {
                movement(operation)
                        .filter(it -> assets.find(it.asset()).isPresent())
                        .ifPresent(it -> paying.computeIfAbsent(recipient, _ -> new ArrayList<>())
                                .add(it));
            }
        }
        return paying.entrySet().stream()
                .map(paid -> view(transaction, Objects.requireNonNull(accounts.get(paid.getKey())), paid.getValue()));
    }

    private IncomingView view(TransactionView transaction, Account account, List<AssetOperation> operations) {
        return new IncomingView(
                ReceivedAssets.idOf(TransactionId.fromHex(transaction.id()), account.key())
                        .toHex(),
                account.index(),
                transaction.sender(),
                presenter.address(account.key()),
                0,
                Amount.ZERO.toCoins(),
                ShopMark.plainMemo(operations.getFirst()),
                new OperationPresenter(
                                presenter.prefix(), presenter.coinName(), key(transaction.sender()), account.key())
                        .show(operations, assets::definition));
    }

    private Optional<AssetOperation> movement(OperationView view) {
        Long amount = view.amount();
        if (amount == null) {
            return Optional.empty();
        }
        AssetId asset = AssetId.fromHex(view.asset());
        PublicKey to = key(view.recipient());
        Day lastDay = Day.of(view.lastDay() == null ? null : LocalDate.parse(view.lastDay()));
        return OperationKind.ofCode(view.kind()).map(kind -> switch (kind) {
            case ISSUE -> new Issue(asset, to, lastDay, amount, view.memo());
            case REDEEM -> new Redeem(asset, to, lastDay, amount, view.memo());
            case RECLAIM -> new Reclaim(asset, key(view.holder()), to, lastDay, amount, view.memo());
            case REFUND ->
                new Refund(
                        asset,
                        to,
                        key(view.shop()),
                        Optional.ofNullable(view.sale())
                                .map(TransactionId::fromHex)
                                .orElse(Refund.NO_SALE),
                        lastDay,
                        amount,
                        view.memo());
            default -> new Send(asset, to, lastDay, amount, view.memo());
        });
    }

    private PublicKey key(@Nullable String address) {
        return Address.parse(Objects.requireNonNull(address), presenter.prefix())
                .key();
    }
}
