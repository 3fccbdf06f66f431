package dev.rensa.wallet.policy;

import dev.rensa.protocol.api.asset.OperationView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.HoldOperation;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A payment as a policy sees it.
 *
 * @param recipients those who receive coins or assets, shops, new issuers and guardians
 * @param cost coins and fee, in mon
 * @param assets those for which the policy needs an entry
 */
public record Spending(List<PublicKey> recipients, long cost, List<AssetSpending> assets) {

    /** A payment of coins. */
    public Spending(PublicKey recipient, Amount amount, Amount fee) {
        this(List.of(recipient), amount.plus(fee).mon(), List.of());
    }

    /** A fee that pays nobody. */
    public static Spending ofFee(Amount fee) {
        return new Spending(List.of(), fee.mon(), List.of());
    }

    /** Sums operations by asset. */
    public static Spending of(
            List<AssetOperation> operations, Function<AssetId, AssetDefinition> definitions, Amount fee) {
        Stream<AssetSpending> ofHolds = assetDebits(operations)
                .map(debit -> new AssetSpending(definitions.apply(debit.leg().asset()), -debit.amount(), false));
        List<PublicKey> recipients =
                operations.stream().flatMap(each -> recipientOf(each).stream()).toList();
        Stream<AssetSpending> assets = operations.stream()
                .filter(Spending::needsEntry)
                .map(each -> new AssetSpending(
                        definitions.apply(each.asset()),
                        each instanceof AssetOperation.Movement it ? it.amount() : 0,
                        each instanceof AssetOperation.HandOver || each instanceof AssetOperation.Appoint));
        long cost = cappedSum(AssetBody.coinsSpentBy(operations), fee.mon());
        return new Spending(recipients, cost, byAsset(Stream.concat(assets, ofHolds)));
    }

    /** The units of each asset that {@link #of} counts. It needs no definitions. */
    public static Map<AssetId, Long> unitsOf(List<AssetOperation> operations) {
        Map<AssetId, Long> units = new HashMap<>();
        for (AssetOperation operation : operations) {
            if (needsEntry(operation) && operation instanceof AssetOperation.Movement it) {
                units.merge(it.asset(), it.amount(), Spending::cappedSum);
            }
        }
        assetDebits(operations)
                .forEach(debit -> units.merge(debit.leg().asset(), -debit.amount(), Spending::cappedSum));
        return units;
    }

    /** The assets that operations on holds take from the sender. */
    private static Stream<HoldOperation.Change> assetDebits(List<AssetOperation> operations) {
        return operations.stream()
                .flatMap(each -> each instanceof HoldOperation it ? it.changes().stream() : Stream.empty())
                .filter(change -> change.amount() < 0 && !change.leg().isCoins());
    }

    /** A hold pays its payee, and a price pays the payer of its hold. */
    private static Optional<PublicKey> recipientOf(AssetOperation operation) {
        return switch (operation) {
            case HoldOperation.Place it -> Optional.of(it.terms().payee());
            case HoldOperation.Take it
            when it.terms().hasPrice() -> Optional.of(it.terms().payer());
            default -> OperationView.recipientOf(operation).filter(_ -> !paysNobody(operation));
        };
    }

    /** No key exists for the account of zero bytes. Like a revocation, a reclaim to it only takes points away. */
    private static boolean paysNobody(AssetOperation operation) {
        return operation instanceof AssetOperation.Reclaim it && it.recipient().equals(PublicKey.ZERO);
    }

    /**
     * Whether the policy must list the asset. A new asset cannot be listed yet, a freeze must work at once when a card is
     * lost, and certifying and clearing move nothing. Operations on holds count by what they take from the sender.
     */
    private static boolean needsEntry(AssetOperation operation) {
        return switch (operation.kind()) {
            case DEFINE, FREEZE, CERTIFY, CLEAR, HOLD, TAKE, RELEASE -> false;
            case ISSUE, TRANSFER, REDEEM, RECLAIM, ADMIT, UNFREEZE, HAND_OVER, REFUND, REVOKE, APPOINT -> true;
        };
    }

    /** The sums of several payments, without their recipients. */
    static Spending total(List<Spending> payments) {
        return new Spending(
                List.of(),
                payments.stream().mapToLong(Spending::cost).reduce(0, Spending::cappedSum),
                byAsset(payments.stream().flatMap(each -> each.assets().stream())));
    }

    static long cappedSum(long one, long other) {
        return one > Long.MAX_VALUE - other ? Long.MAX_VALUE : one + other;
    }

    private static List<AssetSpending> byAsset(Stream<AssetSpending> parts) {
        Map<AssetDefinition, AssetSpending> sums = new LinkedHashMap<>();
        parts.forEach(part -> sums.merge(part.definition(), part, AssetSpending::plus));
        return List.copyOf(sums.values());
    }
}
