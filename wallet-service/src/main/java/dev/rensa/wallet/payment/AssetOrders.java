package dev.rensa.wallet.payment;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.asset.PlanningState;
import dev.rensa.wallet.asset.Redemption;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.WalletStore;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.transfer.Acceptance;
import dev.rensa.wallet.transfer.Companion;
import dev.rensa.wallet.transfer.Transfer;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Orders operations on assets for other parts of the wallet, such as a sale. They take the same path as the request of
 * a client, but cannot wait for an approval. Thread-safe.
 */
@Singleton
public final class AssetOrders {

    private final Assets assets;
    private final WalletStore wallets;
    private final AssetPreparer preparer;
    private final RefundPreparer refunds;
    private final TransferSubmitter submitter;

    AssetOrders(
            Assets assets,
            WalletStore wallets,
            AssetPreparer preparer,
            RefundPreparer refunds,
            TransferSubmitter submitter) {
        this.assets = assets;
        this.wallets = wallets;
        this.preparer = preparer;
        this.refunds = refunds;
        this.submitter = submitter;
    }

    /**
     * Accepts operations that succeed together or not at all. Never call it inside a transaction of the database,
     * because it waits for the writer's commit.
     *
     * @param operations on assets that exist, with {@link Placeholders} where the wallet decides
     */
    public Acceptance order(
            Account from, List<AssetOperation> operations, String memo, String idempotencyKey, String actor) {
        return submitter.accept(prepare(from, operations, memo, idempotencyKey, actor));
    }

    /** The same with rows that are committed together with the transfer. */
    public Acceptance order(
            Account from,
            List<AssetOperation> operations,
            String memo,
            String idempotencyKey,
            String actor,
            Companion companion) {
        return order(prepare(from, operations, memo, idempotencyKey, actor), companion);
    }

    /** The same for an order that is prepared already. */
    public Acceptance order(PreparedTransfer prepared, Companion companion) {
        return submitter.accept(new PreparedTransfer(prepared.request().with(companion), prepared.sender()));
    }

    /** A refund as it is requested. The wallet chooses its lots. */
    public static Refund refund(
            AssetId asset, TransactionId sale, PublicKey shop, PublicKey recipient, long units, String memo) {
        return new Refund(asset, recipient, shop, sale, Placeholders.NO_LOT, units, memo);
    }

    /** The lots that a refund of the issuer would return now, the earliest first. */
    public List<Refund> lotsOf(Refund refund) {
        preparer.requireRules(refund.kind());
        AssetDefinition asset = assets.definition(refund.asset());
        PlanningState state = assets.planningState(refund.recipient(), List.of(refund), false);
        PublicKey issuer = Optional.ofNullable(state.assets().get(asset.id()))
                .orElseThrow(
                        () -> new NodeUnavailableException("the best node does not know " + asset.symbol() + " yet"))
                .issuer();
        return Redemption.living(refunds.lotsOf(issuer, refund, asset, List.of()), asset.dayAt(state.timeMillis()));
    }

    /** What blocks have refunded of a final redemption. After this call its refunds need no old block. */
    public long refunded(AssetId asset, Transfer sale) {
        preparer.requireRules(OperationKind.REFUND);
        return refunds.refunded(assets.definition(asset), sale);
    }

    /** Whether this service can refund redemptions of an asset. */
    public boolean canRefund(AssetId asset) {
        int needed = RulesVersion.of(OperationKind.REFUND);
        return assets.rules(needed) >= needed && issuer(asset).isPresent();
    }

    /** The account of an asset's present issuer, if this service has its key. */
    public Optional<Account> issuer(AssetId asset) {
        return assets.issuer(asset)
                .flatMap(key -> wallets.payerOf(key).flatMap(wallets::find).stream()
                        .flatMap(wallet -> wallet.accounts().stream())
                        .filter(account -> account.key().equals(key))
                        .findFirst());
    }

    /** Reads the ledger for one operation, and accepts nothing yet. The ledger need not have its asset. */
    public PreparedTransfer prepare(
            Account from, AssetDefinition asset, AssetOperation operation, String memo, String key, String actor) {
        AssetDraft draft =
                new AssetDraft(List.of(operation), Map.of(operation.asset(), asset), Map.of(), memo, null, null);
        return preparer.transfer(from, draft, key, actor);
    }

    private PreparedTransfer prepare(
            Account from, List<AssetOperation> operations, String memo, String key, String actor) {
        Map<AssetId, AssetDefinition> definitions = new HashMap<>();
        operations.forEach(each -> definitions.computeIfAbsent(each.asset(), assets::definition));
        return preparer.transfer(from, new AssetDraft(operations, definitions, Map.of(), memo, null, null), key, actor);
    }
}
