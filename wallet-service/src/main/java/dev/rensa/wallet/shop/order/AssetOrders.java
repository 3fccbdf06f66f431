package dev.rensa.wallet.shop.order;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.service.trace.TraceIds;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.WalletStore;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.payment.AssetDraft;
import dev.rensa.wallet.payment.AssetPreparer;
import dev.rensa.wallet.payment.PreparedTransfer;
import dev.rensa.wallet.payment.TransferSubmitter;
import dev.rensa.wallet.transfer.Acceptance;
import dev.rensa.wallet.transfer.Companion;
import dev.rensa.wallet.transfer.RequestNote;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.Transition;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Orders operations on assets for the shop, for example for a sale. The orders take the same path as the request of a
 * client, but cannot wait for an approval. Thread-safe.
 */
@Singleton
public final class AssetOrders {

    private final Assets assets;
    private final WalletStore wallets;
    private final AssetPreparer preparer;
    private final TransferSubmitter submitter;
    private final Map<AssetId, Boolean> refundable = new ConcurrentHashMap<>();

    public AssetOrders(Assets assets, WalletStore wallets, AssetPreparer preparer, TransferSubmitter submitter) {
        this.assets = assets;
        this.wallets = wallets;
        this.preparer = preparer;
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
        return submitter.accept(traced(prepare(from, operations, memo, idempotencyKey, actor)));
    }

    /** Accepts operations, and commits the companion's rows together with the transfer. */
    public Acceptance order(
            Account from,
            List<AssetOperation> operations,
            String memo,
            String idempotencyKey,
            String actor,
            Companion companion) {
        return order(prepare(from, operations, memo, idempotencyKey, actor), companion);
    }

    /** Accepts a prepared order, and commits the companion's rows together with the transfer. */
    public Acceptance order(PreparedTransfer prepared, Companion companion) {
        return submitter.accept(traced(new PreparedTransfer(prepared.request().with(companion), prepared.sender())));
    }

    /** An order that a request causes has its trace. One of a background job has none. */
    private static PreparedTransfer traced(PreparedTransfer prepared) {
        String trace = TraceIds.current();
        return trace == null ? prepared : prepared.noted(RequestNote.NONE.tracedBy(trace));
    }

    /**
     * Gives a forgotten transaction its transfer. The order gets a deadline that has passed, so the writer refuses it
     * unless it recognises the transaction. No policy applies, because nothing is paid.
     */
    public Acceptance recognise(PreparedTransfer paid, Companion companion) {
        TransferRequest request = paid.withDeadline(_ -> 1).request().with(companion);
        return submitter.acceptWithoutPolicy(new PreparedTransfer(request, paid.sender()));
    }

    /** Prepares issues that share one transaction without a deadline, and succeed separately. */
    public PreparedTransfer prepareLines(Account from, List<AssetOperation> issues, String key) {
        return preparer.lines(from, assets.definition(issues.getFirst().asset()), issues, key, Transition.WALLET)
                .withoutDeadline();
    }

    /** A refund as it is requested. The wallet chooses its lots. */
    public static Refund refund(
            AssetId asset, TransactionId sale, PublicKey shop, PublicKey recipient, long units, String memo) {
        return new Refund(asset, recipient, shop, sale, Placeholders.NO_LOT, units, memo);
    }

    /** Refuses if the network's rules have no refunds. */
    public void requireRefunds() {
        preparer.requireRules(OperationKind.REFUND);
    }

    /** Prepares operations whose refunds name their lots already. The refunds must be adjacent, and of one sale. */
    public PreparedTransfer prepareRefund(
            Account from, List<AssetOperation> plan, String memo, String key, String actor) {
        List<AssetOperation> requested = new ArrayList<>();
        long units = 0;
        for (AssetOperation operation : plan) {
            if (operation instanceof Refund it) {
                if (units > 0) {
                    requested.removeLast();
                }
                units += it.amount();
                requested.add(refund(it.asset(), it.sale(), it.shop(), it.recipient(), units, it.memo()));
            } else {
                requested.add(operation);
            }
        }
        AssetDefinition asset = assets.definition(plan.getFirst().asset());
        AssetDraft draft = new AssetDraft(requested, Map.of(asset.id(), asset), Map.of(), memo, null, null);
        // A refund that outlasted one of its lots would be signed again with a later last day.
        long lastMillis = plan.stream()
                .mapToLong(each -> each instanceof Refund it && !it.lastDay().isNever()
                        ? asset.startMillis(new Day(it.lastDay().number() + 1)) - 1
                        : Long.MAX_VALUE)
                .min()
                .orElseThrow();
        return preparer.transfer(from, draft, key, actor, list -> list.withPlan(plan))
                .withDeadline(deadline -> Math.min(deadline, lastMillis));
    }

    /** Whether this service can refund redemptions of an asset. */
    public boolean canRefund(AssetId asset) {
        int needed = RulesVersion.of(OperationKind.REFUND);
        boolean can = assets.rules(needed) >= needed && issuer(asset).isPresent();
        refundable.put(asset, can);
        return can;
    }

    /** The cached result of {@link #canRefund}. Only the first call for an asset needs a node. */
    public boolean couldRefund(AssetId asset) {
        return Optional.ofNullable(refundable.get(asset)).orElseGet(() -> canRefund(asset));
    }

    /** The account of an asset's present issuer, if this service has its key. */
    public Optional<Account> issuer(AssetId asset) {
        return assets.issuer(asset).flatMap(wallets::payingAccount);
    }

    /** Prepares one operation, and accepts nothing yet. The ledger need not have the asset. */
    public PreparedTransfer prepare(
            Account from, AssetDefinition asset, AssetOperation operation, String memo, String key, String actor) {
        AssetDraft draft =
                new AssetDraft(List.of(operation), Map.of(operation.asset(), asset), Map.of(), memo, null, null);
        return preparer.transfer(from, draft, key, actor);
    }

    /** Prepares several operations on assets that exist. */
    public PreparedTransfer prepare(
            Account from, List<AssetOperation> operations, String memo, String key, String actor) {
        Map<AssetId, AssetDefinition> definitions = new HashMap<>();
        operations.forEach(
                each -> each.assets().forEach(asset -> definitions.computeIfAbsent(asset, assets::definition)));
        return preparer.transfer(from, new AssetDraft(operations, definitions, Map.of(), memo, null, null), key, actor);
    }
}
