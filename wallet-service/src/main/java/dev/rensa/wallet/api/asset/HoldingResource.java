package dev.rensa.wallet.api.asset;

import dev.rensa.protocol.api.NodeParameters;
import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.asset.OpenOperations;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.listing.PaymentLists;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Holds;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.policy.SpendingRules;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferStore;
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
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** What the accounts of a wallet have of each asset. */
@Path("/wallets/{id}/assets")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "assets")
public class HoldingResource {

    /** Accounts that are read at the same time. */
    private static final int MAX_AT_ONCE = 16;

    private final WalletLookup wallets;
    private final AssetLookup lookup;
    private final Assets assets;
    private final Holds holds;
    private final Nodes nodes;
    private final TransferStore transfers;
    private final PaymentLists payments;
    private final SpendingRules rules;

    HoldingResource(
            WalletLookup wallets,
            AssetLookup lookup,
            Assets assets,
            Holds holds,
            Nodes nodes,
            TransferStore transfers,
            PaymentLists payments,
            SpendingRules rules) {
        this.wallets = wallets;
        this.lookup = lookup;
        this.assets = assets;
        this.holds = holds;
        this.nodes = nodes;
        this.transfers = transfers;
        this.payments = payments;
        this.rules = rules;
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Operation(
            summary = "Lists the assets of a wallet's accounts with their lots",
            description = "Lots that have expired do not count.")
    @APIResponse(responseCode = "200", description = "The holdings")
    @APIResponse(responseCode = "404", description = "unknown-wallet, unknown-account or unknown-asset")
    @APIResponse(responseCode = "409", description = "no-assets")
    @RecoveryNeeds({})
    public AssetViews.HoldingList listHoldings(
            @PathParam("id") String id,
            @QueryParam("account") @WalletInputs.AccountIndex @Nullable Integer account,
            @QueryParam("asset") @NodeParameters.AssetName @Nullable String asset) {
        Wallet wallet = wallets.wallet(id);
        List<Account> accounts = account == null ? wallet.accounts() : List.of(WalletLookup.account(wallet, account));
        AssetId only = asset == null ? null : lookup.definition(asset).id();
        if (!assets.exist()) {
            return new AssetViews.HoldingList(List.of(), true);
        }
        List<Holds.Sums> reserved =
                holds.sums(accounts.stream().map(Account::key).toList());
        List<AssetViews.HoldingList> each = IntStream.range(0, accounts.size())
                .boxed()
                .gather(Gatherers.mapConcurrent(MAX_AT_ONCE, i -> holdings(accounts.get(i), only, reserved.get(i))))
                .toList();
        return new AssetViews.HoldingList(
                each.stream().flatMap(list -> list.assets().stream()).toList(),
                each.stream().allMatch(AssetViews.HoldingList::complete));
    }

    private AssetViews.HoldingList holdings(Account account, @Nullable AssetId only, Holds.Sums reserved) {
        LotsView all = assets.lots(account.key(), only);
        AssetHoldings held = AssetHoldings.of(
                all,
                () -> only == null ? preferred(account) : List.of(only),
                asset -> assets.lots(account.key(), asset));
        OpenOperations open = held.views().isEmpty() ? new OpenOperations() : open(account.key(), all.nextNonce());
        Map<AssetId, LotsView> views = new HashMap<>(held.views());
        // An asset stays in the list while all of it is held.
        reserved.sums().keySet().stream()
                .filter(asset -> !asset.isZero() && (only == null || only.equals(asset)))
                .limit(AssetHoldings.MAX_ASSETS)
                .forEach(asset -> views.computeIfAbsent(asset, _ -> assets.lots(account.key(), asset)));
        return new AssetViews.HoldingList(
                views.entrySet().stream()
                        .map(each -> holding(account, each.getKey(), each.getValue(), open, reserved.of(each.getKey())))
                        .sorted(Comparator.comparing(AssetViews.HoldingView::symbol))
                        .toList(),
                held.complete() && reserved.complete());
    }

    /** The assets that the wallet has chosen itself. */
    private List<AssetId> preferred(Account account) {
        return Stream.concat(
                        payments
                                .usedAssets(nodes.requireNetwork().hash(), account.wallet(), AssetHoldings.MAX_ASSETS)
                                .stream(),
                        rules.policy(account.wallet().value()).stream()
                                .flatMap(policy -> policy.assets().keySet().stream()))
                .toList();
    }

    private OpenOperations open(PublicKey sender, long nextNonce) {
        OpenOperations open = new OpenOperations();
        for (Transfer transfer : transfers.open(nodes.requireNetwork().hash(), sender)) {
            Long nonce = transfer.nonce();
            if (nonce == null || nonce >= nextNonce) {
                open.add(sender, transfer.paidOperations());
            }
        }
        return open;
    }

    private AssetViews.HoldingView holding(
            Account account, AssetId asset, LotsView view, OpenOperations open, long held) {
        String id = asset.toHex();
        List<LotsView.LotView> lots = view.lots().stream()
                .filter(lot -> !lot.expired() && lot.asset().equals(id))
                .toList();
        AssetDefinition definition = assets.definition(asset);
        LotsView.StandingView standing = Assets.standing(view, asset);
        long amount = lots.stream().mapToLong(LotsView.LotView::amount).sum();
        long free = lots.stream()
                .mapToLong(lot -> Math.max(0, lot.amount() - open.debit(Assets.key(account.key(), lot))))
                .sum();
        return new AssetViews.HoldingView(
                account.index(),
                asset.toHex(),
                definition.symbol(),
                definition.name(),
                definition.decimals(),
                amount,
                definition.toQuantity(amount),
                standing.frozen() ? 0 : free,
                standing.frozen(),
                standing.member(),
                lots.stream()
                        .map(lot -> new AssetViews.WalletLotView(
                                lot.lastDay(), lot.amount(), definition.toQuantity(lot.amount())))
                        .toList(),
                held,
                definition.toQuantity(held));
    }
}
